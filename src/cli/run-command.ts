import type { Settings } from '../contract/api.ts'
import type { Preset } from '../contract/preset.ts'
import { Refusal } from '../contract/refusal.ts'
import { speak } from '../core/words/speak.ts'
import { phrase } from '../core/model/sentence.ts'
import { writeRunFile } from '../host/recording/run-file.ts'
import type { NodesStopped, RunOptions, RunProgress } from '../drivers/driver.ts'
import { runExperiment } from '../host/bench/run-experiment.ts'
import { runLines } from '../host/library/run-lines.ts'
import { budgetLine, runResult } from '../host/library/run-result.ts'
import { exitCodes } from './exit-code.ts'
import { chosenExperiment, type Experiment, type ExperimentChoices } from './experiment-source.ts'
import { warnOfChangedMeaning } from './experiment-warning.ts'
import { warnOfDifferentRun } from './link-warning.ts'
import { checkRunOut } from './out-file.ts'
import { PartialRun } from './partial-run.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

export interface RunCommand extends ExperimentChoices {
  readonly source: string
  readonly out?: string | undefined
  readonly json?: boolean | undefined
  readonly verbose?: boolean | undefined
  readonly language: Settings['language']
}

/** Runs an experiment and prints what became of it; the exit code is the answer. */
export async function runCommand(
  command: RunCommand,
  presets: readonly Preset[],
  terminal: Terminal,
  signal?: AbortSignal,
): Promise<number> {
  const experiment = chosenExperiment(command.source, presets, command)
  warnOfChangedMeaning(command, experiment, terminal)
  if (command.out !== undefined) checkRunOut(command.out)
  terminal.tell(`${budgetLine(experiment, command.language)}\n`)
  const { out, language } = command
  const partial = out !== undefined && experiment.driver === 'live' ? new PartialRun(out, experiment) : null
  try {
    return await runAndPrint(command, experiment, terminal, {
      onLiveEvents: (events) => partial?.append(events),
      ...(signal === undefined ? {} : { signal }),
    })
  } catch (error) {
    const kept = signal?.aborted === true ? (partial?.keep() ?? null) : null
    if (kept === null) throw error
    const notice = speak(phrase`stopped; the run so far is in ${kept}`, language)
    terminal.tell(`${terminal.isInteractive ? '\n' : ''}faultline: ${visibleLine(notice)}\n`)
    return exitCodes.stopped
  } finally {
    partial?.discard()
  }
}

async function runAndPrint(
  command: RunCommand,
  experiment: Experiment,
  terminal: Terminal,
  options: RunOptions,
): Promise<number> {
  let stopped: NodesStopped | null = null
  const run = await runExperiment(experiment, {
    onProgress: progressLine(terminal, experiment.durationSeconds),
    onNodesStopped: (nodes) => (stopped = nodes),
    ...options,
  })
  if (terminal.isInteractive) terminal.tell('\n')
  warnOfDifferentRun(command, run, terminal)
  const result = runResult(run, command.language)
  if (stopped !== null) tellStopped(stopped, result.answer, terminal)
  if (command.out !== undefined) {
    writeRunFile(command.out, run)
    terminal.tell(`run file: ${command.out}\n`)
  }
  if (command.json === true) printJson(terminal, result)
  else terminal.out(`${runLines(run, command.language, command).map(visibleLine).join('\n')}\n`)
  return exitCodes[result.answer]
}

/** A cluster without disks answers nothing, and of nothing every check is true: only a violation still counts. */
function tellStopped({ sentences, servedOn }: NodesStopped, answer: string, terminal: Terminal): void {
  if (!servedOn && answer !== 'illegal')
    throw new Refusal(phrase`${sentences.join(' ')} The run cannot be judged, nothing was kept.`)
  for (const sentence of sentences) terminal.tell(`faultline: ${sentence}\n`)
}

/** On a terminal one line that changes; in a log a line now and then. */
export function progressLine(terminal: Terminal, durationSeconds: number): (progress: RunProgress) => void {
  let toldMs = -Infinity
  let told = ''
  return ({ phase, nowUs, eventCount, check }) => {
    const nowMs = performance.now()
    const line =
      phase === 'running'
        ? `running ${(nowUs / 1_000_000).toFixed(1)} of ${durationSeconds} s, ${eventCount} events`
        : `judging ${eventCount} events${check === null ? '' : `: ${check}`}`
    const isNew = !line.startsWith(told.slice(0, 7))
    if (!isNew && nowMs - toldMs < (terminal.isInteractive ? 100 : 2_000)) return
    toldMs = nowMs
    terminal.tell(terminal.isInteractive ? `\r${line.padEnd(told.length)}` : `${line}\n`)
    told = line
  }
}
