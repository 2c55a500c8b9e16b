import type { NodeId } from '../model/identity.ts'
import { sidesOf } from '../trace/injection.ts'
import type { FaultReport, Measures } from './measures.ts'

/** Whether another node began to lead while a fault kept the leader from it. */
export function hasFailover({
  faults,
  leaders,
  episodes = [],
}: Pick<Measures, 'faults' | 'leaders' | 'episodes'>): boolean {
  if (episodes.some(({ failovers }) => failovers > 0)) return true
  return faults.some((fault) => {
    const isOnLeader = 'action' in fault && 'target' in fault.action && fault.action.target === 'leader'
    const incumbent = isOnLeader
      ? fault.targets[0]
      : leaders.findLast(({ timeUs }) => timeUs <= fault.fromUs)?.node
    const during = leaders.filter(
      ({ timeUs }) => timeUs > fault.fromUs && timeUs < (fault.untilUs ?? Infinity),
    )
    return (
      fault.inert !== true &&
      incumbent !== undefined &&
      during.some(({ node }) => node !== incumbent && separates(fault, incumbent, node))
    )
  })
}

function separates(fault: FaultReport, incumbent: NodeId, successor: NodeId): boolean {
  const sides = sidesOf(fault)
  if (sides.length > 0) return !sides.some((side) => side.includes(incumbent) && side.includes(successor))
  // A ring, or a fault on named links, has no targets.
  const { targets } = fault
  return targets.length === 0 || (targets.includes(incumbent) && !targets.includes(successor))
}
