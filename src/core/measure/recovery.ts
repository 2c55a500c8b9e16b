/** The time that service took to return after each fault. */
import type { Disruption } from '../model/disruption.ts'
import { shortestOutageUs } from './availability/outages.ts'
import { union } from './availability/spans.ts'
import type { FaultReport, Measures, Recovery } from './measures.ts'

/** If service was normal for longer than this after an injection, the clock starts with the disruption. */
const onsetUsMax = 1_000_000

type Run = Pick<Measures, 'faults' | 'disruptions' | 'startupMs' | 'series'>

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
  const blamed = new Map<string, Disruption[]>()
  for (const disruption of run.disruptions)
    for (const fault of disruption.faults) {
      if (!blamed.has(fault)) blamed.set(fault, [])
      blamed.get(fault)!.push(disruption)
    }
  const events = run.faults.filter((report) => report.inert !== true && !isBackground(report, run))
  const injectionsUs = new Map(events.map(({ fault, fromUs }) => [fault, fromUs]))
  /** The last of a disruption's faults before it is the one that set it off. */
  const clockStartUs = ({ fromUs, faults }: Disruption): number => {
    const triggerUs = faults.reduce((latestUs, fault) => {
      const injectedUs = injectionsUs.get(fault) ?? Infinity
      return injectedUs <= fromUs ? Math.max(latestUs, injectedUs) : latestUs
    }, -Infinity)
    return fromUs - triggerUs <= onsetUsMax ? triggerUs : fromUs
  }
  const startsUs = new Map(run.disruptions.map((disruption) => [disruption, clockStartUs(disruption)]))
  return run.faults.map(({ fault, kind, fromUs: injectedUs }) => {
    const own = injectionsUs.has(fault) ? (blamed.get(fault) ?? []) : []
    // Disruptions that follow each other closely are one period.
    const periods = union(
      own.map((item) => ({
        fromUs: Math.max(injectedUs, startsUs.get(item)!),
        untilUs: item.untilUs + shortestOutageUs,
      })),
    )
    const longestUs = periods.reduce(
      (max, item) => Math.max(max, item.untilUs - shortestOutageUs - item.fromUs),
      0,
    )
    const isOver = own.length > 0 && !own.some(({ isOpen }) => isOpen)
    return {
      fault,
      kind,
      injectedUs,
      interrupted: own.length > 0,
      recoveryMs: isOver ? longestUs / 1000 : null,
    }
  })
}
