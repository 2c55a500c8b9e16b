/** Moments of a trace, and the parts of a run that was continued. */
import { type DriverKind, driverCapabilities } from '../experiment/experiment.ts'
import type { TraceEvent } from '../trace/event.ts'

/** A moment of a run: after its events up to and including `atUs`, but none after the event `seq`. */
export interface RunMoment {
  readonly atUs: number
  /** Separates the moves of one pause, which share a time. */
  readonly seq?: number | undefined
}

type Position = Pick<TraceEvent, 'seq' | 'timeUs'>

export function isBefore(event: Position, { atUs, seq = Infinity }: RunMoment): boolean {
  return event.timeUs <= atUs && event.seq <= seq
}

/** A part of a run that an ancestor has recorded. It begins where the previous one ends. */
export interface RunSegment {
  readonly driver: DriverKind
  readonly untilUs: number
  /** Its last event. The branches of releases up to 0.6.0 lack it, and end before the first event at `untilUs`. */
  readonly untilSeq?: number
}

/** The drivers of a run: those of its segments, and then its own. */
export interface SegmentedRun {
  readonly driver: DriverKind
  readonly segments?: readonly RunSegment[]
}

function reaches({ untilSeq, untilUs }: RunSegment, { seq, timeUs }: Position): boolean {
  return untilSeq === undefined ? timeUs < untilUs : seq <= untilSeq
}

export function driverAt(run: SegmentedRun, event: Position): DriverKind {
  return (run.segments?.find((segment) => reaches(segment, event)) ?? run).driver
}

/** The segments of a run that is cut after the event `last`. The one with that event lasts until `end`. */
export function segmentsUpTo(
  run: SegmentedRun,
  last: Position,
  end: Omit<RunSegment, 'driver'>,
): RunSegment[] {
  if (last.seq === 0) return []
  const earlier = (run.segments ?? []).filter((segment) => !reaches(segment, last))
  return joined([...earlier, { driver: driverAt(run, last), ...end }])
}

/** The spans of time that ran in virtual time, or else those that did not. */
export function driverSpans(
  segments: readonly RunSegment[],
  hasVirtualTime: boolean,
): { fromUs: number; untilUs: number }[] {
  return joined(segments).flatMap(({ driver, untilUs }, i, all) =>
    driverCapabilities[driver].hasVirtualTime === hasVirtualTime
      ? { fromUs: all[i - 1]?.untilUs ?? 0, untilUs }
      : [],
  )
}

function joined(segments: readonly RunSegment[]): RunSegment[] {
  return segments.filter(({ driver }, i) => driver !== segments[i + 1]?.driver)
}
