/** The event windows from which the summary of a long run is built. */
import type { Outage } from '../core/measure/account/outages.ts'
import type { EventKind, TraceEvent } from '../core/trace/event.ts'
import type { EventWindow, WindowQuery } from './run.ts'

/** Node lifecycle and fault events, which are few in any run. */
const lifecycleKinds: readonly EventKind[] = [
  'started',
  'crashed',
  'wiped',
  'damaged',
  'refused',
  'paused',
  'resumed',
  'supervised',
  'injected',
  'healed',
  'intervened',
]

/**
 * The windows of events that a summary needs, however long the run: all lifecycle and fault events, and all notes
 * around the longest outage.
 */
export function summaryWindowQueries(outages: readonly Outage[]): readonly WindowQuery[] {
  const [longest] = [...outages].sort((a, b) => b.untilUs - b.fromUs - (a.untilUs - a.fromUs))
  const query: WindowQuery = {
    fromUs: 0,
    untilUs: Number.MAX_SAFE_INTEGER,
    countMax: 10_000,
    nearUs: longest?.fromUs ?? 0,
    lanes: ['story'],
    kinds: null,
    node: null,
  }
  return [{ ...query, kinds: lifecycleKinds }, query]
}

/** Merges the events of several windows, in order and without duplicates. */
export function mergeWindows(windows: readonly EventWindow[]): readonly TraceEvent[] {
  const bySeq = new Map(windows.flatMap(({ events }) => events.map((event) => [event.seq, event])))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
