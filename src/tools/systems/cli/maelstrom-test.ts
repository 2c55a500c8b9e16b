/** Runs `faultline maelstrom test`. */
import { statSync } from 'node:fs'
import { sep } from 'node:path'
import type { MaelstromLaunch } from '../../../contract/launch.ts'
import { UserError } from '../../../contract/user-error.ts'
import { formatText } from '../../../core/text/format.ts'
import { maelstromKinds, maelstromSettings } from '../../../core/model/external/maelstrom-settings.ts'
import { isTransactional } from '../../../core/model/operation.ts'
import { isStderrNote } from '../../../core/model/external/process-note.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { idleNemeses, maelstromExperiment, type MaelstromOptions } from '../host/maelstrom-experiment.ts'
import { isProgramFound, programLaunch } from '../host/program-launch.ts'
import { exitCodes } from '../../../cli/exit-code.ts'
import { loadExperiment, type Experiment } from '../../../cli/run/experiment-source.ts'
import { TestFolder, type RunEvent } from './maelstrom-store.ts'
import { warn } from '../../../cli/output/notice.ts'
import { runAndPrint, type RunOutputFlags } from '../../../cli/run/run-command.ts'
import type { Terminal } from '../../../cli/output/terminal.ts'
import { escapeLine } from '../../../cli/output/visible-text.ts'

export interface MaelstromFlags extends MaelstromOptions, RunOutputFlags {
  readonly bin: string
  readonly experiment?: string
  readonly node?: readonly string[]
  readonly testCount: number
  /** The store folder, or false for `--no-store`. */
  readonly store: string | false
  readonly logStderr?: boolean
  readonly logNetSend?: boolean
  readonly logNetRecv?: boolean
}

/** Runs the test `--test-count` times and, like Maelstrom, stops at the first test that does not pass. */
export async function maelstromTest(
  rawFlags: MaelstromFlags,
  args: readonly string[],
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const names = [...(rawFlags.node ?? []), ...(rawFlags.nodes ?? [])]
  const flags = names.length === 0 ? rawFlags : { ...rawFlags, nodes: names }
  const { bin, testCount, seed, language } = flags
  if (bin === '') throw new UserError(problemAt('--bin', textFor('process.emptyProgram')))
  if (flags.store === '') throw new UserError(problemAt('--store', textFor('cli.emptyFolderName')))
  const program = { bin: isFile(bin) && !/[\\/]/.test(bin) ? `.${sep}${bin}` : bin, args }
  const saved = flags.experiment === undefined ? null : await savedExperiment(flags.experiment)
  // With --json, only the JSON document of the last test is printed.
  let document = ''
  const output =
    flags.json === true ? { ...terminal, out: (text: string) => void (document = text) } : terminal
  let code: number = exitCodes.ok
  for (let index = 0; index < testCount && code === exitCodes.ok; index++) {
    const settings =
      saved ?? maelstromExperiment({ ...flags, ...(seed !== undefined && { seed: seed + index }) })
    if (index === 0) for (const warning of warningsOf(flags)) warn(terminal, warning, language)
    if (testCount > 1)
      terminal.err(
        `${formatText(textFor('maelstrom.testProgress', { index: index + 1, total: testCount }), language)}\n`,
      )
    document = ''
    code = await runOnce(programLaunch(settings, program), flags, output, signal)
  }
  if (document !== '') terminal.out(document)
  return code
}

async function runOnce(
  { experiment, launch }: ReturnType<typeof programLaunch>,
  flags: MaelstromFlags,
  terminal: Terminal,
  signal: AbortSignal | undefined,
): Promise<number> {
  const { out, json, verbose, language, store } = flags
  const log = (line: string): void =>
    terminal.err(terminal.isInteractive ? `\n${escapeLine(line)}` : `${line}\n`)
  const logged = { send: flags.logNetSend === true, recv: flags.logNetRecv === true }
  const onWire: MaelstromLaunch['onWire'] = (direction, message) => {
    if (logged[direction]) log(`${direction} ${JSON.stringify(message)}`)
  }
  const { workload } = maelstromSettings(experiment)!
  // A mistyped program name must not create a store or replace its latest test. The run reports the error.
  const folder =
    store === false || !(await isProgramFound(launch))
      ? null
      : TestFolder.create(store, workload, (problem) => warn(terminal, problem, language))
  const onEvent = (event: RunEvent): void => {
    folder?.observe(event)
    if (flags.logStderr === true && event.kind === 'noted' && isStderrNote(event.note))
      log(`${event.node}: ${event.note.line}`)
  }
  try {
    return await runAndPrint(
      experiment,
      {
        out: out ?? folder?.runPath,
        json,
        verbose,
        language,
        launch: logged.send || logged.recv ? { ...launch, onWire } : launch,
        onEvent,
        onChecked: (run) => folder?.saveResults(run, out),
      },
      terminal,
      signal,
    )
  } finally {
    const path = folder?.close() ?? null
    if (path !== null)
      terminal.err(`${escapeLine(formatText(textFor('maelstrom.resultsPath', { path }), language))}\n`)
  }
}

function warningsOf(flags: MaelstromFlags): CatalogueText[] {
  return [
    ...(hasUnusedModel(flags)
      ? [
          problemAt(
            '--consistency-models',
            textFor('maelstrom.onlyForTransactions', { workload: flags.workload }),
          ),
        ]
      : []),
    ...idleNemeses(flags).map((nemesis) =>
      problemAt('--nemesis', textFor('maelstrom.nemesisLeftOut', { nemesis })),
    ),
  ]
}

/**
 * Whether `--consistency-models` names a model that the workload ignores. `lin-kv` is always checked for
 * linearizability.
 */
function hasUnusedModel({ workload, consistencyModels = [] }: MaelstromOptions): boolean {
  if (isTransactional(maelstromKinds[workload])) return false
  return consistencyModels.some((model) => workload !== 'lin-kv' || model.toLowerCase() !== 'linearizable')
}

/**
 * Used to resolve `--bin`: as in Maelstrom, a bare name refers to a file in the working directory if one exists, and to
 * PATH otherwise.
 */
function isFile(path: string): boolean {
  try {
    return statSync(path).isFile()
  } catch {
    return false
  }
}

async function savedExperiment(source: string): Promise<Experiment> {
  const experiment = await loadExperiment(source, [])
  if (experiment.protocol === 'maelstrom') return experiment
  throw new UserError(
    problemAt(source, textFor('maelstrom.wrongProtocol', { protocol: experiment.protocol })),
  )
}
