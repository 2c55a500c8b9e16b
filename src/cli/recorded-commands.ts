import type { Settings } from '../contract/api.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { speak } from '../core/words/speak.ts'
import { usualDataFolder } from '../ground/node/folders.ts'
import { branchesOf, type BranchNote } from '../host/moments/branch-notes.ts'
import { replay } from '../host/moments/replay.ts'
import { compareRuns, type ComparedRun } from '../host/moments/run-comparison.ts'
import { openRunFile, type RunFile } from '../host/recording/run-file.ts'
import { momentLines, runMoment } from '../host/moments/run-moment.ts'
import { otherVersion } from '../host/moments/run-version.ts'
import { eventProgress } from './event-progress.ts'
import { exitCodes } from './exit-code.ts'
import { runPath } from './run-source.ts'
import { printJson, type Terminal } from './terminal.ts'
import { visibleLine } from './visible-text.ts'

interface Recorded {
  readonly json?: boolean | undefined
  readonly language: Settings['language']
  readonly signal?: AbortSignal | undefined
}

export interface ReplayCommand extends Recorded {
  readonly run: string
  readonly times: number
  /** Report a difference even if another build recorded the run. */
  readonly anyway?: boolean | undefined
}

/** Carries a recorded run out again; the exit code says whether it came out the same. */
export async function replayCommand(command: ReplayCommand, terminal: Terminal): Promise<number> {
  const { run, times, anyway, language, signal } = command
  if (!Number.isInteger(times) || times < 1)
    throw new Refusal(phrase`--times: ${times} is out of range, expected a whole number from 1 on.`)
  return withRun(run, async (file) => {
    const result = await replay(file, times, language, {
      onProgress: eventProgress(terminal, 'replaying'),
      signal,
    })
    const versions = otherVersion(file.record)
    if (versions !== null && result.firstDifference !== null && anyway !== true)
      throw new Refusal(
        phrase`${versions} The replay differs from event ${result.firstDifference.event} on; --anyway shows the difference.`,
      )
    if (versions !== null) terminal.tell(`faultline: ${visibleLine(speak(versions, language))}\n`)
    if (command.json === true) printJson(terminal, result)
    else if (result.firstDifference === null)
      terminal.out(`equal: ${times} ${times === 1 ? 'time' : 'times'}, fingerprint ${result.fingerprint}\n`)
    else terminal.out(`different: ${visibleLine(result.firstDifference.sentence)}\n`)
    return result.equal ? exitCodes.ok : exitCodes.illegal
  })
}

export interface MomentCommand extends Recorded {
  readonly run: string
  /** Seconds since the run's start. */
  readonly at: number
}

/** Prints what every node held at one moment of a run. */
export async function momentCommand(command: MomentCommand, terminal: Terminal): Promise<number> {
  const path = runPath(command.run)
  return withRun(command.run, async (file) => {
    const place = { path, labFolder: usualDataFolder() }
    const onProgress = eventProgress(terminal, 'stepping')
    const atUs = Math.round(command.at * 1_000_000)
    const moment = await runMoment(file, atUs, place, { onProgress, signal: command.signal })
    if (command.json === true) printJson(terminal, moment)
    else terminal.out(`${momentLines(moment, command.language).map(visibleLine).join('\n')}\n`)
    return exitCodes.ok
  })
}

/** Prints the branches of a run, each below the one that it was branched off. */
export async function branchesCommand(
  command: Recorded & { readonly run: string },
  terminal: Terminal,
): Promise<number> {
  return withRun(command.run, async (file) => {
    const branches = branchesOf(file)
    if (command.json === true) printJson(terminal, { run: file.record.id, branches })
    else if (branches.length === 0) terminal.out('This run has no branches.\n')
    else terminal.out(`${treeLines(branches, file.record.id, '').map(visibleLine).join('\n')}\n`)
    return exitCodes.ok
  })
}

function treeLines(branches: readonly BranchNote[], of: string, indent: string): string[] {
  return branches
    .filter((branch) => branch.of === of)
    .flatMap(({ id, name, atUs, answer, change }) => [
      `${indent}at ${atUs / 1_000_000} s  ${answer}  ${id}  ${name}: ${JSON.stringify(change)}`,
      ...treeLines(branches, id, `${indent}  `),
    ])
}

export interface CompareCommand extends Recorded {
  readonly runs: readonly [string, string]
}

/** The first event in which two runs differ, and their measures side by side. */
export async function compareCommand(command: CompareCommand, terminal: Terminal): Promise<number> {
  const [first, second] = command.runs
  const options = { onProgress: eventProgress(terminal, 'comparing'), signal: command.signal }
  const result = await withRun(first, (left) =>
    withRun(second, (right) => compareRuns(left, right, command.language, options)),
  )
  if (command.json === true) printJson(terminal, result)
  else {
    const { firstDifference, runs } = result
    const rows = rowsOf(runs[0]).map(([title, value], i) => [title, value, rowsOf(runs[1])[i]![1]] as const)
    const widths = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]!.length)))
    terminal.out(
      `${firstDifference === null ? 'The two runs are the same.' : visibleLine(firstDifference.sentence)}\n`,
    )
    for (const [title, left, right] of rows)
      terminal.out(
        `${title.padEnd(widths[0]!)}  ${visibleLine(left).padEnd(widths[1]!)}  ${visibleLine(right)}\n`,
      )
  }
  return exitCodes.ok
}

function rowsOf(run: ComparedRun): (readonly [string, string])[] {
  const { operations, latencyMs } = run
  return [
    ['run', run.name],
    ['operations ok', String(operations.ok)],
    ['operations failed', String(operations.fail)],
    ['operations unknown', String(operations.info)],
    ['throughput', `${run.throughputPerSecond.toFixed(1)}/s`],
    [
      'availability',
      run.availability === null ? 'not measurable' : `${(run.availability * 100).toFixed(1)} %`,
    ],
    ['deadline', `${run.deadlineMs} ms`],
    ['latency p50', latencyMs === null ? '-' : `${latencyMs.p50.toFixed(2)} ms`],
    ['latency p99', latencyMs === null ? '-' : `${latencyMs.p99.toFixed(2)} ms`],
    ['messages per operation', run.messagesPerOperation?.toFixed(1) ?? '-'],
    ['leader changes', String(run.leaderChanges)],
    [
      'checks violated',
      Object.keys(run.answers)
        .filter((check) => run.answers[check] === 'illegal')
        .join(' ') || '-',
    ],
  ]
}

async function withRun<T>(run: string, work: (file: RunFile) => Promise<T>): Promise<T> {
  const file = openRunFile(runPath(run), 'trusting')
  try {
    return await work(file)
  } finally {
    file.close()
  }
}
