/** Compares the traces and metrics of two runs. */
import type { RunDivergence } from '../../contract/run.ts'
import type { Language } from '../../core/text/language.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { Measures } from '../../core/measure/measures.ts'
import { divergenceText, incomparableText } from '../../core/narrative/divergence-text.ts'
import { findProtocolInfo } from '../../core/protocol/protocol-info-of.ts'
import type { ReplayDifference } from '../../core/replay/difference.ts'
import { TraceComparison } from '../../core/replay/trace-comparison.ts'
import { formatText, formatKey } from '../../core/text/format.ts'
import { comparedFigures, deadlinesNote } from '../../core/report/compared-figures.ts'
import { documentLabels } from '../../core/report/document.ts'
import { figureText } from '../../core/report/metric-figures.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import { differenceJson, type DifferenceJson } from '../replay/replay.ts'
import { figuresOf } from './run-result.ts'
import { withDeadline } from '../recording/remeasure.ts'
import type { RunFile } from '../recording/run-file.ts'
import type { ReplayOptions } from '../replay/replayed-run.ts'

/** The figures of `run`, with the mean and maximum latency and a few more. */
type ComparedMeasures = Omit<ReturnType<typeof figuresOf>, 'latencyMs'> &
  Pick<Measures, 'latencyMs' | 'messagesPerOperation' | 'attemptsPerOperation' | 'leaderChanges'>

export interface ComparedRun extends ComparedMeasures {
  readonly id: string
  readonly name: string
  /** The name that the user has given the run. */
  readonly givenName: string | null
  readonly fingerprint: string
  /** The run's own deadline; `deadlineMs` differs if one was given for both. */
  readonly ownDeadlineMs: number
  readonly answers: { readonly [check: string]: string }
}

export interface RunComparison {
  readonly equal: boolean
  readonly firstDifference: DifferenceJson | null
  readonly runs: readonly [ComparedRun, ComparedRun]
}

/** Events between two checks for cancellation. */
const yieldEvery = 20_000

type Options = Pick<ReplayOptions, 'onProgress' | 'signal'>

/**
 * Finds the first event in which two runs differ, and compares their metrics. Returns the result as data, and as a
 * heading, a note and rows of text.
 */
export async function compareRuns(
  first: RunFile,
  second: RunFile,
  language: Language,
  options: Options & { readonly deadlineMs?: number | undefined } = {},
): Promise<{
  readonly result: RunComparison
  readonly heading: CatalogueText
  readonly note: CatalogueText | null
  readonly rows: string[][]
  /** For each run of a real system, the faults that it did not test. */
  readonly untested: readonly (CatalogueText | undefined)[]
}> {
  const difference = await firstDifference(first, second, options)
  const deadlinesMs = [first.record.measures.deadlineMs, second.record.measures.deadlineMs] as const
  const { deadlineMs } = options
  const [a, b] = [withDeadline(first, deadlineMs), withDeadline(second, deadlineMs)]
  return {
    result: {
      equal: difference === null,
      firstDifference: difference === null ? null : differenceJson(difference, language),
      runs: [comparedRun(a, deadlinesMs[0]), comparedRun(b, deadlinesMs[1])],
    },
    heading: headingOf(difference, first, second, language),
    note: deadlinesNote(a.record.measures, b.record.measures),
    untested: [first, second].map(
      ({ record }) => documentLabels(record).find(({ kind }) => kind === 'untested')?.details[0],
    ),
    rows: comparedFigures(a.record.measures, b.record.measures).map(({ id, figures }) => [
      formatKey(`metric.name.${id}`, language).toLowerCase(),
      ...figures.map((figure) => formatText(figureText(figure), language)),
    ]),
  }
}

function headingOf(
  difference: ReplayDifference | null,
  first: RunFile,
  second: RunFile,
  language: Language,
): CatalogueText {
  if (difference === null) return textFor('compare.same')
  const [a, b] = [first.record.experiment, second.record.experiment]
  const incomparable = incomparableText(a.protocol, b.protocol)
  if (incomparable !== null) return incomparable
  const protocols = [findProtocolInfo(a), findProtocolInfo(b)]
  return divergenceText(divergenceAt(difference, first, second), protocols, language)
}

/** The first differing event of each run; null if the traces are equal. */
export async function runDivergenceOf(first: RunFile, second: RunFile): Promise<RunDivergence | null> {
  const difference = await firstDifference(first, second)
  return difference === null ? null : divergenceAt(difference, first, second)
}

function divergenceAt(
  { seq, timeUs, sentence }: ReplayDifference,
  first: RunFile,
  second: RunFile,
): RunDivergence {
  const eventOf = (file: RunFile): TraceEvent | null => file.events(seq - 1, 1)[0] ?? null
  const events = [eventOf(first), eventOf(second)] as const
  return { atUs: Math.min(timeUs, ...events.map((event) => event?.timeUs ?? timeUs)), events, sentence }
}

async function firstDifference(
  first: RunFile,
  second: RunFile,
  { onProgress, signal }: Options = {},
): Promise<ReplayDifference | null> {
  const comparison = new TraceComparison(first.trace, 'apart')
  for (const event of second.trace) {
    comparison.observe(event)
    if (comparison.difference !== null) break
    if (event.seq % yieldEvery !== 0) continue
    onProgress?.(event.seq, second.trace.length)
    await yieldOrAbort(signal)
  }
  return comparison.end()
}

function comparedRun({ record }: RunFile, ownDeadlineMs: number): ComparedRun {
  const { id, experiment, fingerprint, verdicts, measures } = record
  const { latencyMs, messagesPerOperation, attemptsPerOperation, leaderChanges } = measures
  return {
    id,
    name: experiment.name,
    givenName: record.givenName ?? null,
    fingerprint,
    answers: Object.fromEntries(verdicts.map(({ check, answer }) => [check, answer])),
    ...figuresOf(measures),
    latencyMs,
    ownDeadlineMs,
    messagesPerOperation,
    attemptsPerOperation,
    leaderChanges,
  }
}
