import type { Opening } from '../model/operation.ts'
import type { WorkloadSettings } from './workload.ts'

/** A rate so low that the workload issues no operation in the longest run, which leaves scheduled ones and final reads. */
export const idleRatePerSecond = 0.0001

/** Thinking time of each client, in whole microseconds. */
export function thinkingTime(settings: Pick<WorkloadSettings, 'ratePerSecond' | 'clients'>): {
  from: number
  to: number
} {
  const { ratePerSecond, clients } = settings
  const meanUs = ratePerSecond === null ? 0 : Math.round((clients * 1_000_000) / ratePerSecond)
  return { from: Math.floor(meanUs / 2), to: Math.ceil(meanUs * 1.5) }
}

/** The range of a client's pause once it has issued `count` operations. */
export function pauseAfter(
  count: number,
  {
    thinkUs: { from, to },
    opening,
  }: { thinkUs: { from: number; to: number }; opening?: Opening | undefined },
): { fromUs: number; toUs: number } {
  const isOff = from >= thinkingTime({ ratePerSecond: idleRatePerSecond, clients: 1 }).from
  if (opening === 'race' && count === 0) return { fromUs: 2 * from, toUs: 2 * from }
  return opening !== undefined && count === 1 && !isOff ? { fromUs: 0, toUs: 0 } : { fromUs: from, toUs: to }
}
