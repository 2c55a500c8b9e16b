import type { Fault } from '../model/fault.ts'

/** A live run injects on time or slightly late, but the clock's resolution may round the time down. */
const toleranceUs = 1_000

/**
 * The scheduled faults that were never injected, because the run ended or was stopped before their time.
 *
 * @param injected The injected faults in order, including manual ones, with times in microseconds.
 */
export function unreachedFaults(
  schedule: readonly Fault[],
  injected: readonly { readonly kind: string; readonly fromUs: number }[],
): readonly Fault[] {
  const unmatched = [...injected]
  return [...schedule]
    .sort((a, b) => a.atMs - b.atMs)
    .filter((fault) => {
      // This kind is injected as crashes, and a seed may draw none.
      if (fault.kind === 'random-failures') return false
      // The run's label names it, with the reason.
      if (fault.missed !== undefined) return false
      const index = unmatched.findIndex(
        ({ kind, fromUs }) => kind === fault.kind && fromUs >= fault.atMs * 1000 - toleranceUs,
      )
      if (index === -1) return true
      unmatched.splice(index, 1)
      return false
    })
}

/** Whether a run of that length ends before the fault begins. All faults are healed at the end of a run. */
export function isAfterEnd(fault: Fault, durationSeconds: number): boolean {
  return fault.atMs >= durationSeconds * 1000
}
