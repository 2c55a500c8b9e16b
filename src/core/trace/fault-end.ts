/** The end of a fault as a chart draws it. */
import type { NodeId } from '../model/identity.ts'
import type { TraceEvent } from './event.ts'

interface FaultPeriod {
  readonly kind: string
  readonly targets: readonly NodeId[]
  readonly fromUs: number
  readonly untilUs: number | null
}

/** Returns a function that gives a fault's end. A crash is over once the supervisor has restarted all its nodes. */
export function faultEnds(events: readonly TraceEvent[]): (fault: FaultPeriod) => number | null {
  const restarts = events.flatMap((event) =>
    event.kind === 'supervised' && event.decision === 'restart' ? event : [],
  )
  return ({ kind, targets, fromUs, untilUs }) => {
    if (kind !== 'crash' || targets.length === 0) return untilUs
    const restartUs = (target: NodeId): number =>
      restarts.find(({ node, timeUs }) => node === target && timeUs > fromUs)?.timeUs ?? Infinity
    const lastUs = Math.max(...targets.map(restartUs))
    return lastUs < (untilUs ?? Infinity) ? lastUs : untilUs
  }
}
