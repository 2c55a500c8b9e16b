/** The times at which faults stopped acting. */
import { findFaultKind, isInstant } from '../fault/kinds/index.ts'
import type { NodeId } from '../model/identity.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import type { FaultReport } from './measures.ts'

/**
 * Replaces each fault's time of healing by the time at which it stopped acting. A command or a damaged row takes no
 * time, a rolling restart ends with its last node, and a crash ends when the supervisor has restarted all its nodes.
 * A fault that stopped a node lasts until the node is back, which in a live run is some time after the healing.
 */
export function withRealEnds(faults: readonly FaultReport[], events: readonly TraceEvent[]): FaultReport[] {
  const restarts = events.flatMap((event) =>
    event.kind === 'supervised' && event.decision === 'restart' ? event : [],
  )
  const changes = new Map<NodeId, StatusChange[]>()
  for (const event of events)
    if (event.kind === 'crashed' || event.kind === 'refused' || event.kind === 'started')
      changes.getOrInsert(event.node, []).push(event)
  const ownEndUs = (report: FaultReport): number => {
    const { kind, targets, fromUs } = report
    if (isInstant(kind)) return fromUs
    const definition = findFaultKind(kind)
    if (definition?.keepsDown !== true || targets.length === 0) return Infinity
    const turns = 'action' in report ? definition.turns?.(report.action) : undefined
    if (turns !== undefined) {
      const lastUs = fromUs + Math.round(1000 * (targets.length * (turns.forMs + turns.gapMs) - turns.gapMs))
      return report.untilUs !== null || lastUs <= (events.at(-1)?.timeUs ?? 0) ? lastUs : Infinity
    }
    const restartUs = (target: string): number =>
      restarts.find(({ node, timeUs }) => node === target && timeUs > fromUs)?.timeUs ?? Infinity
    return Math.max(...targets.map(restartUs))
  }
  return faults.map((report) => {
    const untilUs = ownEndUs(report)
    if (untilUs < (report.untilUs ?? Infinity)) return { ...report, untilUs }
    const backUs = lateReturnUs(report, faults, changes)
    return backUs === null ? report : { ...report, untilUs: backUs }
  })
}

type StatusChange = EventOf<'crashed' | 'refused' | 'started'>

/** The start of the last node that was still down when the fault was healed; null if that needed no time. */
function lateReturnUs(
  report: FaultReport,
  faults: readonly FaultReport[],
  changes: ReadonlyMap<NodeId, readonly StatusChange[]>,
): number | null {
  const { fromUs, untilUs, targets } = report
  const stopsNodes = ({ kind }: FaultReport): boolean =>
    kind !== 'pause' && findFaultKind(kind)?.unavailability === 'temporary'
  if (untilUs === null || !stopsNodes(report)) return null
  const startsUs = targets.flatMap((node) => {
    const own = changes.get(node) ?? []
    const next = own.findIndex(({ timeUs }) => timeUs >= untilUs)
    const [before, start] = [own[next - 1], own[next]]
    if (before === undefined || before.kind === 'started' || before.timeUs < fromUs) return []
    if (start?.kind !== 'started' || start.timeUs === untilUs) return []
    const keepsItDown = (other: FaultReport): boolean =>
      other.targets.includes(node) &&
      other.fromUs < start.timeUs &&
      (other.untilUs ?? Infinity) > untilUs &&
      stopsNodes(other)
    return faults.some(keepsItDown) ? [] : start.timeUs
  })
  return startsUs.length === 0 ? null : Math.max(...startsUs)
}
