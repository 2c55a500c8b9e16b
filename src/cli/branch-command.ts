import { readFileSync } from 'node:fs'
import type { Settings } from '../contract/api.ts'
import { branchGuard } from '../contract/guard/branch-guard.ts'
import { guarded } from '../contract/guard/guarded.ts'
import { reasonOf, Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { noteBranch } from '../host/moments/branch-notes.ts'
import { branchRun } from '../host/moments/branch-run.ts'
import { openRunFile, writeRunFile } from '../host/recording/run-file.ts'
import { runLines } from '../host/library/run-lines.ts'
import { runResult } from '../host/library/run-result.ts'
import { languageOption, numeric, verboseOption, type Bar } from './command-bar.ts'
import { exitCodes } from './exit-code.ts'
import { checkOther, checkRunOut } from './out-file.ts'
import { progressLine } from './run-command.ts'
import { libraryPath, runPath } from './run-source.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface BranchCommand {
  readonly run: string
  /** Seconds since the run's start. */
  readonly at: number
  /** A JSON file with what is to be otherwise. */
  readonly with: string
  readonly out: string
  readonly json?: boolean | undefined
  readonly verbose?: boolean | undefined
  readonly language: Settings['language']
}

const changeHelp = `
CHANGE.json has any of these; what is absent stays as it was. Times count in milliseconds from the run's start, and where
a time may be left out, the moment of the branch is meant.
  faults      takes the place of all faults that have not begun by then; []: nothing more happens
              [{"kind": "crash", "target": "n2", "atMs": 3000, "untilMs": 4000}]
  config      settings of the protocol that all nodes follow from then on: {"heartbeatMs": 40}
  mutant      the planted mistake that all nodes make from then on; null switches it off
  operations  what clients ask besides their own: [{"client": "c1", "operation": {"f": "write", "key": "x", "value": 7}}]
  messages    what becomes of one message on its way ("message": its number, see the command moment) or of those to come
              ("next": type, from, to, members, skip, count; count null: all of them):
              [{"message": 812, "how": {"kind": "drop"}},
               {"atMs": 2500, "next": {"type": "AppendEntries", "to": "n3"}, "how": {"kind": "delay", "byMs": 40}}]
              how: hold, deliver, drop, delay (byMs), double (afterMs), edit (members: the ones that are to be others)
  timers      that nodes have set and that go off: [{"node": "n2", "timer": "election"}]`

export function addBranch({ program, terminal, signal, end }: Bar): void {
  program
    .command('branch')
    .description(
      'Go on from a moment of a recorded run with something changed. Exit code: 0 all checks ok, 2 a violation, 3 unknown, 1 bad input.',
    )
    .argument('<run>', 'a run file, or the id of a run in the library')
    .requiredOption('--at <seconds>', "the moment, since the run's start", numeric)
    .requiredOption('--with <change.json>', 'what is to be otherwise from then on, see below')
    .requiredOption('--out <file>', 'write the new run to this run file (.faultline)')
    .option('--json', 'print one JSON document: that of the command run, and parent')
    .addOption(verboseOption())
    .addOption(languageOption())
    .addHelpText('after', changeHelp)
    .action(async (run: string, options: Omit<BranchCommand, 'run'>) =>
      end(await branchCommand({ run, ...options }, terminal, signal)),
    )
}

/** Branches a recorded run off and prints what became of it; the exit code is the answer, as for `run`. */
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
    const branch = await branchRun(file, Math.round(at * 1_000_000), change, {
      onProgress: progressLine(terminal, file.record.experiment.durationSeconds),
      ...(signal === undefined ? {} : { signal }),
    })
    if (terminal.isInteractive) terminal.tell('\n')
    writeRunFile(out, branch)
    noteBranch(branch, path, libraryPath)
    terminal.tell(`run file: ${out}\n`)
    const result = runResult(branch, language)
    if (command.json === true) printJson(terminal, { ...result, parent: branch.parent })
    else terminal.out(`${runLines(branch, language, command).map(visibleLine).join('\n')}\n`)
    return exitCodes[result.answer]
  } finally {
    file.close()
  }
}

function readChange(path: string): ReturnType<typeof guarded<typeof branchGuard>> {
  try {
    return guarded(branchGuard, JSON.parse(readFileSync(path, 'utf8')))
  } catch (error) {
    const isThere = (error as NodeJS.ErrnoException).code !== 'ENOENT'
    throw new Refusal(phrase`${path}: ${isThere ? reasonOf(error) : phrase`there is no such file.`}`)
  }
}
