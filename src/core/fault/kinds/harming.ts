import type { Harm, RowHarm } from '../../disk/medium.ts'
import type { FaultAction } from '../../model/fault.ts'
import type { NodeId } from '../../model/identity.ts'
import type { FaultEffect } from '../../trace/fault-effect.ts'
import type { ActiveFault, FaultField, Scene } from './kind-of-fault.ts'

/** `later`: the node goes on, and nobody knows until it restarts or its disk is scrubbed. Absent: it restarts at once. */
export type Discovery = 'at-once' | 'later'

export const discovery: FaultField = {
  kind: 'choice',
  name: 'found',
  choices: ['at-once', 'later'],
  usual: 'at-once',
  otherwise: null,
  words: 'fault.found',
}

/** The node goes down, that is done to its disk, and it comes back at once, unless another fault keeps it down. */
export function cutPower(active: ActiveFault<FaultAction>, node: NodeId, scene: Scene, harm?: Harm): void {
  scene.actuator.crash(node, false, (writes) => (active.writesLost += writes))
  if (harm !== undefined) scene.actuator.harmDisk(node, harm)
  scene.release(node)
}

/** A running node reads nothing from its disk: so it loses power with the harm, unless that is to lie hidden. */
export function harmRows(
  active: ActiveFault<FaultAction & { readonly found?: Discovery }>,
  node: NodeId,
  scene: Scene,
  harm: RowHarm,
): void {
  if (active.fault.found === 'later') scene.actuator.hideHarm(node, harm)
  else cutPower(active, node, scene, harm)
}

/** What became of it the trace tells when the disk is read. */
export function disksHarmed({ targets }: ActiveFault<FaultAction>): Partial<FaultEffect> {
  return { disksHarmed: targets.length }
}

/** One of them, by a number from 0 to below 1. */
export function picked<T>(items: readonly T[], luck: number): T | undefined {
  return items[Math.floor(luck * items.length)]
}
