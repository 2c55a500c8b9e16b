import type { Verdict } from '../../model/verdict.ts'
import { findingOf } from '../../model/finding.ts'

/**
 * Labels a register anomaly as a stale read or a lost write, consistently with the run's metrics. The metrics know more
 * than the history: which reads are final, and whether the replicas rolled back a write that was later overwritten.
 * `lostWrites` returns the `seq` of the lost writes' invocations.
 */
export function withLostWrite(verdict: Verdict, lostWrites: () => ReadonlySet<number>): Verdict {
  const { sentence, witness } = verdict
  if (verdict.check !== 'linearizable' || (verdict.kind !== 'stale-read' && verdict.kind !== 'lost-write'))
    return verdict
  // The operations of this counterexample do not overlap, and the last two are the missed write and the read. Each has
  // two events, so the write's invocation is fourth from the end.
  const write = witness.events.toSorted((a, b) => a - b).at(-4)
  if (write === undefined) return verdict
  const kind = lostWrites().has(write) ? 'lost-write' : 'stale-read'
  return { ...verdict, ...findingOf(kind, `linearizable.${kind}`, sentence.values) }
}
