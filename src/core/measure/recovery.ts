/** The time that service took to return after each fault. */
import type { Disruption } from '../model/results/disruption.ts'
import { shortestOutageUs } from './availability/outages.ts'
import type { FaultReport, Measures, Recovery } from './measures.ts'

/** If service was normal for longer than this after an injection, the clock starts with the disruption. */
export const onsetUsMax = 1_000_000

type Run = Pick<Measures, 'faults' | 'disruptions' | 'startupMs' | 'series'>
/** `clockUs` is the time from which it counts, unless it continues an earlier period. */
type Period = Disruption & { readonly clockUs: number }

/** Whether the fault was there from before the measurement began until it ended. */
export function isBackground(
  { fromUs, untilUs }: FaultReport,
  { startupMs, series }: Omit<Run, 'faults' | 'disruptions'>,
): boolean {
  const lastWindowUs = (series.throughput.length - 1) * series.windowUs
  return fromUs <= (startupMs ?? 0) * 1000 && (untilUs ?? Infinity) >= lastWindowUs
}

/** One for each fault. A background condition and a fault without effect have no recovery time. */
export function recoveriesOf(run: Run): Recovery[] {
  const blamed = new Map<string, Period[]>()
  for (const period of periodsOf(run))
    for (const fault of period.faults) {
      if (!blamed.has(fault)) blamed.set(fault, [])
      blamed.get(fault)!.push(period)
    }
  return run.faults.map(({ fault, kind, fromUs: injectedUs }) => {
    const own = (blamed.get(fault) ?? []).map((item) => ({
      ...item,
      clockUs: Math.max(injectedUs, item.clockUs),
    }))
    const ms = longestMs(own)
    return { fault, kind, injectedUs, interrupted: ms !== null, recoveryMs: ms === Infinity ? null : ms }
  })
}

/**
 * The longest recovery from the faults together, whichever of them is blamed for which part of it. Null if none caused a
 * disruption; Infinity if one never ended.
 */
export function jointRecoveryMs(run: Run): number | null {
  return longestMs(periodsOf(run))
}

/** The disruptions that a fault other than a background condition caused, each from the start of its clock. */
function periodsOf(run: Run): Period[] {
  const events = run.faults.filter((report) => report.inert !== true && !isBackground(report, run))
  const injectionsUs = new Map(events.map(({ fault, fromUs }) => [fault, fromUs]))
  return run.disruptions.flatMap((disruption) => {
    const { fromUs, faults: blamed } = disruption
    const faults = blamed.filter((fault) => injectionsUs.has(fault))
    // The last of a disruption's faults before it is the one that set it off.
    const triggerUs = faults.reduce((latestUs, fault) => {
      const injectedUs = injectionsUs.get(fault)!
      return injectedUs <= fromUs ? Math.max(latestUs, injectedUs) : latestUs
    }, -Infinity)
    const clockUs = fromUs - triggerUs <= onsetUsMax ? triggerUs : fromUs
    return faults.length === 0 ? [] : { ...disruption, clockUs, faults }
  })
}

/** Periods, which are in order of start, are one if they follow each other closely and no request was on time between them. */
function longestMs(periods: readonly Period[]): number | null {
  if (periods.length === 0) return null
  if (periods.some(({ isOpen }) => isOpen)) return Infinity
  let [startUs, endUs, longestUs] = [0, -Infinity, 0]
  /** A clock stops when service recovers, so a later period with that clock counts from its own start. */
  const clocksUs = new Set<number>()
  for (const { fromUs, untilUs, clockUs, lastOnTimeUs = -Infinity } of periods) {
    const followsService = lastOnTimeUs >= endUs
    const ownUs = clocksUs.has(clockUs) && (followsService || clockUs < startUs) ? fromUs : clockUs
    clocksUs.add(clockUs)
    startUs = followsService || ownUs > endUs + shortestOutageUs ? ownUs : Math.min(startUs, ownUs)
    endUs = Math.max(endUs, untilUs)
    longestUs = Math.max(longestUs, endUs - startUs)
  }
  return longestUs / 1000
}
