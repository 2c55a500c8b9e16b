import type { DiskFaultState } from '../../disk/disk-fault-state.ts'
import type { FaultKind } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Scene } from './kind-of-fault.ts'

/** Makes that true of a node's disk for as long as any fault of the kind lasts there. */
export function ailing(
  kind: FaultKind,
  what: Exclude<keyof DiskFaultState, 'syncDelayUs'>,
): (node: NodeId, scene: Scene) => void {
  return (node, { actuator, lasting }) => actuator.ailDisk(node, { [what]: lasting(kind, node).length > 0 })
}
