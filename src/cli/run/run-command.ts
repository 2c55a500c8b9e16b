import type { Settings } from '../../contract/api.ts'
import { isLivenessCheck } from '../../core/model/results/check-table.ts'
import { localLaunch, type Launch } from '../../contract/launch.ts'
import { UserError } from '../../contract/user-error.ts'
import { runAnswer } from '../../core/narrative/result/run-answer.ts'
import { sequenceLines } from '../../core/narrative/sequence/sequence-text.ts'
import { interventionResult } from '../../core/narrative/intervention-text.ts'
import { formatText } from '../../core/text/format.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { NodesStopped } from '../../drivers/driver.ts'
import { heapGuard } from '../../platform/node/heap-guard.ts'
import { restoredPath } from '../../platform/node/private-paths.ts'
import type { CheckedRun } from '../../host/recording/recorded-run.ts'
import { runExperiment, type RunOptions, type RunProgress } from '../../host/run/run-experiment.ts'
import { parseAxis } from '../../host/experiments/setting-text.ts'
import { runLines } from '../../host/run-store/run-lines.ts'
import { budgetLine, runResult } from '../../host/run-store/run-result.ts'
import { readPresetsFor } from '../../host/presets/presets.ts'
import { exitCodes } from '../exit-code.ts'
import { resolveExperiment, type Experiment, type ExperimentOverrides } from './experiment-source.ts'
import { warnOfAmbiguousFile, warnOfIneffectiveSettings } from '../output/experiment-warning.ts'
import { warnOfDifferentRun } from '../output/link-warning.ts'
import { reportSaved, warn, warnOfSkipped } from '../output/notice.ts'
import { checkRunOutputPath } from '../output/out-file.ts'
import { runAndSave } from '../inspect/saved-run.ts'
import { printJson, type Terminal } from '../output/terminal.ts'
import { escapeLine } from '../output/visible-text.ts'

export type TraceEvent = Parameters<NonNullable<RunOptions['onEvent']>>[0]

export interface RunCommand extends ExperimentOverrides, RunOutputFlags {
  /** Only a run of a real system needs none. */
  readonly source?: string | undefined
  readonly keepDatabases?: string | undefined
  readonly speed?: number | undefined
}

export interface RunOutputFlags {
  readonly out?: string | undefined
  readonly json?: boolean | undefined
  readonly verbose?: boolean | undefined
  readonly language: Settings['language']
}

/** The steps to a violation are listed only for a run of at most this many events, whose trace is kept in memory. */
const listedEventsMax = 20_000

/** Runs an experiment and prints its summary; the exit code is the verdict. `adapt` may send it to another cluster. */
export async function runCommand(
  command: RunCommand,
  terminal: Terminal,
  signal?: AbortSignal,
  adapt?: (experiment: Experiment) => { readonly experiment: Experiment; readonly launch: Launch } | null,
): Promise<number> {
  if (command.source === undefined) throw new UserError(textFor('adapter.nothingToRun'))
  const source = restoredPath(command.source)
  const presets = readPresetsFor(source, warnOfSkipped(terminal, command.language))
  const requested = await resolveExperiment(source, presets, {
    ...command,
    onNote: (note) => warn(terminal, note, command.language),
  })
  const { experiment, launch } = adapt?.(requested) ?? {
    experiment: requested,
    launch: localLaunch(requested),
  }
  warnOfAmbiguousFile({ ...command, source }, experiment, terminal)
  warnOfIneffectiveSettings(experiment, (command.set ?? []).map(parseAxis), command.language, terminal)
  return runAndPrint(experiment, { ...command, source, launch }, terminal, signal)
}

/** Runs a valid experiment, saves it if asked and prints the result. Returns the exit code. */
export async function runAndPrint(
  experiment: Experiment,
  command: RunOutputFlags &
    Partial<RunCommand> &
    Pick<RunOptions, 'launch' | 'onEvent' | 'output'> & { readonly onChecked?: (run: CheckedRun) => void },
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const { launch, onEvent, speed } = command
  if (command.out !== undefined) checkRunOutputPath(command.out)
  if (launch === undefined && command.verbose === true)
    terminal.err(`${budgetLine(experiment, command.language)}\n`)
  let aborted: CatalogueText | null = null
  let stopped: NodesStopped | null = null
  const trace: TraceEvent[] = []
  const isHeapFull = heapGuard()
  let hasFilledHeap = false
  const run = await runAndSave(command, terminal, signal, (output) =>
    runExperiment(experiment, {
      output: output ?? command.output,
      signal,
      launch,
      speed,
      onSlept: (sleptUs) =>
        warn(terminal, textFor('run.slept', { seconds: Math.ceil(sleptUs / 1_000_000) }), command.language),
      onEvent(event) {
        if (trace.length < listedEventsMax) trace.push(event)
        onEvent?.(event)
      },
      databasesFolder: command.keepDatabases,
      onAborted: (reason) => (aborted = reason),
      onProgress: progressLine(terminal, experiment.durationSeconds, command.language),
      onNodesStopped: (nodes) => (stopped = nodes),
      shouldFinish: () => (hasFilledHeap ||= isHeapFull()),
      beforeSave(record) {
        if (stopped !== null) reportStopped(stopped, runAnswer(record), terminal)
        return record
      },
    }),
  )
  if (command.keepDatabases !== undefined) reportSaved(terminal, command.keepDatabases, command.language)
  if (run === null) return exitCodes.stopped
  command.onChecked?.(run)
  if (aborted !== null) {
    // Printed directly, because the reason includes the process's last output lines and a `UserError` is limited to one
    // line.
    terminal.err(`faultline: ${formatText(aborted, command.language)}\n`)
    return exitCodes.badInput
  }
  const { durationSeconds } = run.record.experiment
  const isShortened = durationSeconds < experiment.durationSeconds
  if (isShortened && hasFilledHeap)
    warn(
      terminal,
      textFor('cli.historyFilledMemory', {
        elapsedSeconds: durationSeconds.toFixed(1),
        plannedSeconds: experiment.durationSeconds,
      }),
      command.language,
    )
  // The fields of a message are not declared, so a misspelled one shows only here.
  for (const report of run.record.measures.interventions ?? [])
    if (report.action.kind === 'intercept' && report.matches === 0)
      warn(terminal, interventionResult(report, experiment.protocol), command.language)
  if (command.source !== undefined)
    await warnOfDifferentRun({ ...command, source: command.source }, run.record, terminal)
  const result = runResult(run, command.language)
  if (command.json === true)
    printJson(terminal, { ...result, ...(isShortened && { endedEarlyAtSeconds: durationSeconds }) })
  else {
    const hasDetails = command.verbose === true || experiment.protocol === 'maelstrom'
    const isListed = hasDetails && result.answer === 'illegal' && trace.length === run.eventCount
    const steps = isListed ? await violationLines(run, trace, command.language) : []
    terminal.out(`${[...runLines(run, command.language, command), ...steps].map(escapeLine).join('\n')}\n`)
  }
  return exitCodes[isShortened && result.answer === 'ok' ? 'unknown' : result.answer]
}

/** The steps to the violation, if they fit on a page without shrinking. */
async function violationLines(
  { record }: CheckedRun,
  trace: readonly TraceEvent[],
  language: Language,
): Promise<string[]> {
  const { sequenceWithStates } = await import('../../host/replay/run-sequence.ts')
  const sequence = await sequenceWithStates({ record, trace })
  if (sequence === null || (sequence.omittedCount > 0 && !isLivenessCheck(sequence.check))) return []
  return ['', formatText(textFor('sequence.title'), language), ...sequenceLines(sequence, language)]
}

/**
 * Reports the nodes that disk failures stopped. If the whole cluster stopped, every check passes vacuously, so the run
 * is an error unless it has a violation.
 */
function reportStopped({ sentences, keptServing }: NodesStopped, answer: string, terminal: Terminal): void {
  if (!keptServing && answer !== 'illegal')
    throw new UserError(textFor('cli.runUncheckable', { reason: sentences.join(' ') }))
  if (terminal.isInteractive) terminal.err('\n')
  for (const sentence of sentences) terminal.err(`faultline: ${sentence}\n`)
}

/** Rewrites one line on a terminal; prints a line every two seconds to a log. */
export function progressLine(
  terminal: Terminal,
  durationSeconds: number,
  language: Language,
): (progress: RunProgress) => void {
  let reportedMs = -Infinity
  let lastText = ''
  let reportedPhase: RunProgress['phase'] | null = null
  return ({ phase, nowUs, eventCount, check }) => {
    const nowMs = performance.now()
    if (phase === reportedPhase && nowMs - reportedMs < (terminal.isInteractive ? 100 : 2_000)) return
    const seconds = nowUs / 1_000_000
    const running =
      seconds <= durationSeconds
        ? textFor('cli.runningProgress', { seconds: seconds.toFixed(1), durationSeconds, eventCount })
        : textFor('cli.finishingProgress', {
            seconds: (seconds - durationSeconds).toFixed(1),
            durationSeconds,
            eventCount,
          })
    const progress = phase === 'running' ? running : textFor('cli.checkingProgress', { eventCount })
    const line = formatText(progress, language) + (check === null ? '' : `: ${check}`)
    reportedMs = nowMs
    reportedPhase = phase
    terminal.err(terminal.isInteractive ? `\r${line.padEnd(lastText.length)}` : `${line}\n`)
    lastText = line
  }
}
