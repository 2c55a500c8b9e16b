import { existsSync } from 'node:fs'
import type { Settings } from '../contract/api.ts'
import { branchGuard } from '../contract/guard/branch-guard.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { reasonOf, Refusal } from '../contract/refusal.ts'
import { writtenBytesMax } from '../contract/written-text.ts'
import { phrase } from '../core/model/sentence.ts'
import { noteBranch } from '../host/debug/branch-notes.ts'
import { branchRun } from '../host/debug/branch.ts'
import { openRunFile } from '../host/recording/run-file.ts'
import { runLines } from '../host/library/run-lines.ts'
import { runResult } from '../host/library/run-result.ts'
import { parseJson, readWrittenText } from '../host/written-json.ts'
import { languageOption, runArgument, verboseOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { seconds } from './option-values.ts'
import { checkOther, checkRunOut } from './out-file.ts'
import { progressLine } from './run-command.ts'
import { libraryPath, runPath } from './run-source.ts'
import { runAndSave } from './saved-run.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface BranchCommand {
  readonly run: string
  /** Seconds since the run's start. */
  readonly at: number
  /** A JSON file with the change. */
  readonly with: string
  readonly out: string
  readonly json?: boolean | undefined
  readonly verbose?: boolean | undefined
  readonly language: Settings['language']
}

export function addBranch({ program, terminal, signal, end }: Bar): void {
  program
    .command('branch')
    .description('Continue a recorded run from one time with a change, as a new run.')
    .argument('<run>', runArgument)
    .requiredOption('--at <seconds>', 'time since the start of the run', seconds)
    .requiredOption('--with <change.json>', 'a file with the change, see below')
    .requiredOption('--out <file>', 'save the run to this file (.faultline)')
    .option('--json', 'print JSON: the output of `run`, and parent')
    .addOption(verboseOption())
    .addOption(languageOption())
    .action(async (run: string, options: Omit<BranchCommand, 'run'>) =>
      end(await branchCommand({ run, ...options }, terminal, signal)),
    )
}

/** Runs a branch and prints its summary; the exit code is the verdict, as for `run`. */
async function branchCommand(
  command: BranchCommand,
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { run, at, out, language } = command
  const change = readChange(command.with)
  const path = runPath(run)
  checkRunOut(out)
  checkOther(out, path)
  const file = openRunFile(path, 'trusting')
  try {
    const onProgress = progressLine(terminal, file.record.experiment.durationSeconds, language)
    const branch = await runAndSave(command, terminal, signal, (output) =>
      branchRun(file, Math.round(at * 1_000_000), change, { output, onProgress, signal }),
    )
    if (branch === null) return exitCodes.stopped
    noteBranch(branch.record, path, libraryPath)
    const result = runResult(branch, language)
    if (command.json === true) printJson(terminal, { ...result, parent: branch.record.parent })
    else terminal.out(`${runLines(branch, language, command).map(visibleLine).join('\n')}\n`)
    return exitCodes[result.answer]
  } finally {
    file.close()
  }
}

function readChange(path: string): ReturnType<typeof guarded<typeof branchGuard>> {
  if (!existsSync(path)) throw new Refusal(phrase`${path}: there is no such file.`)
  try {
    return guarded(branchGuard, parseJson(readWrittenText(path, writtenBytesMax.experiment)))
  } catch (error) {
    throw new Refusal(phrase`${path}: ${reasonOf(error)}`)
  }
}
