/** Finds the missed requests that this computer's stalls can account for. */
import type { Disruption } from '../../model/results/disruption.ts'
import { excuses, waitsDuring, type ProcessorWaits } from '../../trace/processor-waits.ts'
import { lengthUs, overlapUs, type Span } from '../availability/spans.ts'

/** A time in which a request, a client or all clients waited. A request that is still waiting has not failed. */
export type Waiting = Span & { readonly hasFailed: boolean }

/** Returns null if the stalls account for none of the requests. */
export function processorWaitEvidence(
  misses: readonly Waiting[],
  waits: ProcessorWaits,
  deadlineUs: number,
): { readonly requests: number; readonly longestUs: number } | null {
  const excused = waits.length === 0 ? [] : misses.filter((miss) => isLateByStalls(miss, waits, deadlineUs))
  if (excused.length === 0) return null
  const met = excused.flatMap((miss) => waitsDuring(waits, miss))
  return { requests: excused.length, longestUs: met.reduce((max, wait) => Math.max(max, lengthUs(wait)), 0) }
}

/** A wait is not excused if a fault blocked the request meanwhile, since it would have been late without the stalls. */
export function excuseOf(
  waits: ProcessorWaits,
  disruptions: readonly Disruption[],
  deadlineUs: number,
): (waiting: Waiting) => boolean {
  const explained = disruptions.filter(({ cause, faults }) => cause !== 'unexplained' && faults.length > 0)
  return (waiting) =>
    isLateByStalls(waiting, waits, deadlineUs) && !explained.some((item) => overlapUs(item, waiting) > 0)
}

function isLateByStalls(waiting: Waiting, waits: ProcessorWaits, deadlineUs: number): boolean {
  // A request that failed within the deadline did not fail by waiting.
  if (waiting.hasFailed && lengthUs(waiting) <= deadlineUs) return false
  return excuses(waits, waiting, lengthUs(waiting) - (waiting.hasFailed ? 0 : deadlineUs))
}
