import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { EventKind, TraceEvent } from '../../trace/event.ts'
import type { Trace } from '../../trace/trace.ts'
import { undecided } from '../../model/results/finding.ts'

/** Events that only a full recording holds. Any active node has fired a timer, written or sent. */
const fullKinds: readonly EventKind[] = ['sent', 'delivered', 'dropped', 'fired', 'wrote', 'synced']

/** True if the trace has no messages, timers or writes, so the nodes' internals cannot be checked. */
export function isLightRecording(trace: Trace): boolean {
  for (const event of trace) if (isFullRecordingEvent(event)) return false
  return true
}

export function isFullRecordingEvent({ kind }: TraceEvent): boolean {
  return fullKinds.includes(kind)
}

export function lightRecordingVerdict(check: string): Verdict {
  return { check, ...undecided('light-recording', 'check.light'), witness: noWitness }
}

/** A check that iterates over a trace reports its progress after this many events. */
export const eventsPerReport = 50_000
