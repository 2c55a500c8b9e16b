/** Merges lists of events. */
import type { TraceEvent } from '../../../../core/trace/event.ts'

/** Keeps the order and removes duplicates: a catch-up frame arrives after newer frames and repeats known events. */
export function mergeEvents(
  existing: readonly TraceEvent[],
  added: readonly TraceEvent[],
): readonly TraceEvent[] {
  if ((existing.at(-1)?.seq ?? 0) < added[0]!.seq) return [...existing, ...added]
  const bySeq = new Map([...existing, ...added].map((event) => [event.seq, event]))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
