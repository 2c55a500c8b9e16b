import type { Verdict } from '../model/verdict.ts'

/**
 * Renames a stale read of a register to a lost write if the run proves that the missed write is lost. The history
 * alone cannot tell the two apart once the register has been overwritten.
 * `lostWrites` gives the `seq` of their invocations.
 */
export function withLostWrite(verdict: Verdict, lostWrites: () => ReadonlySet<number>): Verdict {
  const { sentence, witness } = verdict
  if (sentence.key !== 'linearizable.stale-read') return verdict
  // The operations of this counterexample do not overlap, and the last two are the missed write and the read.
  const write = witness.events.toSorted((a, b) => a - b).at(-4)
  if (write === undefined || !lostWrites().has(write)) return verdict
  return { ...verdict, sentence: { ...sentence, key: 'linearizable.lost-write' } }
}
