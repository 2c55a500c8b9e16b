import type { TraceEvent } from '../../../core/trace/event.ts'

/** Events in their order, each once: a frame that makes up for missed ones comes after newer ones and tells known ones again. */
export function joined(known: readonly TraceEvent[], more: readonly TraceEvent[]): readonly TraceEvent[] {
  if ((known.at(-1)?.seq ?? 0) < more[0]!.seq) return [...known, ...more]
  const bySeq = new Map([...known, ...more].map((event) => [event.seq, event]))
  return [...bySeq.values()].sort((a, b) => a.seq - b.seq)
}
