/** The types of a recorded run, and its summary for the library. */
import type { RunSummary } from '../../contract/run.ts'
import type { RunParent } from '../../core/branch/branch.ts'
import type { ManualRecord } from '../../core/branch/undo.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { ShrunkFrom } from '../../core/debug/shrink/shrink.ts'
import { injectedBugOf } from '../../core/model/intervention.ts'
import type { Measures } from '../../core/measure/measures.ts'
import type { Verdict } from '../../core/model/verdict.ts'
import { documentLabels, overallTone } from '../../core/report/document.ts'
import type { ChosenMoment, RunAbout } from '../../core/report/run-about.ts'
import { inAllLanguages, type Language } from '../../core/text/language.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import type { HistoryOperation } from '../../core/trace/history.ts'
import type { Trace } from '../../core/trace/trace.ts'
import { formatText } from '../../core/text/format.ts'
import { formatHeadline } from '../../core/narrative/result/result-text.ts'
import { runAnswer } from '../../core/narrative/result/run-answer.ts'
import { timeLostOf } from '../../core/narrative/time-lost.ts'
import { resultOf } from '../../core/narrative/run-summary.ts'
import { sandboxMoves } from '../../core/report/result/sandbox-moves.ts'
import { wasSandbox } from '../../core/workload/workload.ts'
import { originOf } from './run-origin.ts'
import type { MoveRow } from '../../core/trace/move-row.ts'

/** A run's metadata at its start. */
export interface RunHead {
  readonly id: string
  readonly experiment: Experiment
  readonly appVersion: string
  /** ISO 8601, UTC. */
  readonly recordedAt: string
  /**
   * The `buildId` of the Faultline build that recorded the run. In older files it is missing or has eight digits, and
   * matches no build.
   */
  readonly protocolVersion?: string
  /** The hardware of a live run; older files lack it. */
  readonly machine?: string
  /** Present in a branch. */
  readonly parent?: RunParent
  readonly manual?: ManualRecord
  /** In the order of their ids. */
  readonly moveRows?: readonly MoveRow[] | undefined
  /** The name that the user has given it. The experiment keeps its own, by which presets and labs know their runs. */
  readonly givenName?: string | undefined
  /** The user's description of the run, if any. */
  readonly about?: RunAbout
  /** In order of time. Present if the user has added any to the report. */
  readonly chosenMoments?: readonly ChosenMoment[]
}

/** Everything in a run file except the events. */
export interface RunRecord extends RunHead {
  readonly moveRows: readonly MoveRow[]
  readonly fingerprint: string
  readonly durationUs: number
  readonly verdicts: readonly Verdict[]
  readonly measures: Measures
  readonly notes: string
  /** Present if the run was stopped: the length with which it was started. */
  readonly plannedSeconds?: number | undefined
  /** Present in the result of shrinking. */
  readonly shrunk?: ShrunkFrom
}

/** A record as it is written. Without rows, they are inferred when the file is opened. */
export type EndedRun = RunHead & Omit<RunRecord, 'moveRows'>

/** The part of a headless run that stays in memory. */
export interface CheckedRun {
  readonly record: RunRecord
  readonly eventCount: number
  /** At least the events that the run's summary needs. */
  readonly summaryEvents: readonly TraceEvent[]
  readonly history: readonly HistoryOperation[]
}

/** A run with its trace, in memory or in a file. */
export interface TracedRun extends RunRecord {
  readonly events: Trace
}

/** A run with its whole trace in memory. */
export interface RecordedRun extends TracedRun {
  readonly events: readonly TraceEvent[]
}

/**
 * Builds a run's entry in the list of runs. `majorEvents` must include the trace's `story` lane, which holds the
 * cluster-level events.
 */
export function summaryOf(run: RunRecord, eventCount: number, majorEvents: Iterable<TraceEvent>): RunSummary {
  const { experiment, measures, verdicts } = run
  const { ok, fail, info } = measures.operations
  const { availability, longestOutageMs } = measures
  const answer = runAnswer(run)
  const decisive = verdicts.find((verdict) => verdict.answer === answer)
  const formatFinding = (language: Language): string =>
    decisive === undefined ? '' : formatText(decisive.sentence, language)
  const narratedEvents = [...majorEvents]
  const moves =
    wasSandbox(experiment) &&
    sandboxMoves({ experiment, moveRows: run.moveRows, faults: measures.faults, narratedEvents })
  const result = resultOf({ ...run, narratedEvents, endUs: run.durationUs })
  const origin = originOf(run, ok + fail + info)
  return {
    id: run.id,
    name: experiment.name,
    ...(run.givenName !== undefined && { givenName: run.givenName }),
    protocol: experiment.protocol,
    mutant: injectedBugOf(experiment),
    driver: experiment.driver,
    seed: experiment.seed,
    recordedAt: run.recordedAt,
    durationUs: run.durationUs,
    workloadUs: Math.min(run.durationUs, Math.round(1_000_000 * experiment.durationSeconds)),
    eventCount,
    operationCount: ok + fail + info,
    ...timeLostOf(measures),
    availability,
    deadlineMs: measures.deadlineMs,
    consistency: measures.consistency,
    answer,
    data: result.data.state,
    dataText: inAllLanguages((language) => formatText(result.data.lead, language, { fullStop: false })),
    outageUs: Math.round(1000 * longestOutageMs),
    headline: inAllLanguages((language) => formatHeadline(result, language)),
    sentence: inAllLanguages(formatFinding),
    ...(overallTone(verdicts) === 'unpromised' ? { promised: false } : {}),
    ...(moves && {
      moves: inAllLanguages((language) => moves.map((move) => formatText(move, language)).join(' · ')),
    }),
    ...(origin && { origin }),
    labels: documentLabels(run).map(({ kind, details }) => {
      const text = (language: Language): string =>
        details.map((detail) => formatText(detail, language)).join(' ')
      return { kind, text: inAllLanguages(text) }
    }),
  }
}

export function runNameOf({ givenName, experiment }: Pick<RunHead, 'givenName' | 'experiment'>): string {
  return givenName ?? experiment.name
}

/** The number of events that a continued run begins with; 0 for any other run. */
export function prefixLengthOf({ parent }: RunHead): number {
  return parent?.segments?.at(-1)?.untilSeq ?? 0
}
