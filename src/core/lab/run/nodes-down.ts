/** Measures how many nodes of a run were down at once. */
import type { FaultSpan } from './run-data.ts'

/** A period in which the same number of nodes was down. */
export interface DownPeriod {
  readonly count: number
  readonly ms: number
  readonly fromUs: number
}

export function isOutage({ kind }: FaultSpan): boolean {
  return kind === 'crash' || kind === 'wipe'
}

/** The periods in which nodes were down: those with the most nodes first, and of these the longest. */
export function downPeriods(faults: readonly FaultSpan[]): DownPeriod[] {
  const outages = faults.filter(isOutage)
  const times = [...new Set(outages.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs]))].sort(
    (a, b) => a - b,
  )
  const periods: DownPeriod[] = []
  let period = { count: 0, fromUs: 0 }
  for (const timeUs of times) {
    const active = outages.filter(({ fromUs, untilUs }) => fromUs <= timeUs && timeUs < untilUs)
    const count = new Set(active.flatMap(({ targets }) => targets)).size
    if (count === period.count) continue
    if (period.count > 0) periods.push({ ...period, ms: Math.round((timeUs - period.fromUs) / 1000) })
    period = { count, fromUs: timeUs }
  }
  return periods.sort((a, b) => b.count - a.count || b.ms - a.ms)
}
