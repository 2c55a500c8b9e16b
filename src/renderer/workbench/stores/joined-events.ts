/** Merges lists of events. */
import type { TraceEvent } from '../../../core/trace/event.ts'

/** Keeps the order and removes duplicates: a catch-up frame arrives after newer frames and repeats known events. */
export function joined(known: readonly TraceEvent[], more: readonly TraceEvent[]): readonly TraceEvent[] {
  if ((known.at(-1)?.seq ?? 0) < more[0]!.seq) return [...known, ...more]
  const bySeq = new Map([...known, ...more].map((event) => [event.seq, event]))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
