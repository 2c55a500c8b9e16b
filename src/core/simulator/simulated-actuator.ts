import type { Actuator } from '../fault/actuator.ts'
import type { Network } from '../fault/network.ts'
import type { NodeStatus } from '../fault/selector.ts'
import type { NodeId } from '../model/identity.ts'
import { isBackupNow } from '../protocol/_parts/roles.ts'
import type { RoleDeclaration } from '../protocol/contract.ts'
import type { EventQueue } from './event-queue.ts'
import type { InFlightMessage } from './scheduled-event.ts'
import type { SimulatedNode } from './simulated-node.ts'

export interface ActuatorSetup {
  readonly nodes: ReadonlyMap<NodeId, SimulatedNode>
  readonly roles: () => readonly RoleDeclaration[]
  readonly network: Network<InFlightMessage>
  readonly eventQueue: EventQueue
  /** Resets the clients' connections to a node. */
  readonly reset: (node: NodeId) => void
  /** From now on, a node that throws on an input stops instead of failing the run. */
  readonly markTampered: () => void
}

/** The actuator through which faults act on a simulated cluster. */
export function simulatedActuator({
  nodes,
  roles,
  network,
  eventQueue,
  reset,
  markTampered,
}: ActuatorSetup): Actuator {
  const node = (id: NodeId): SimulatedNode => nodes.get(id)!
  return {
    cluster: () => [...nodes.values()].map((simulatedNode) => new LazyStatus(simulatedNode, roles())),
    crash: (id, wipe, onLostWrites, losesSync) => {
      onLostWrites(node(id).crash(wipe, null, losesSync))
      reset(id)
    },
    restart: (id) => node(id).start(),
    pause: (id) => node(id).pause(),
    resume: (id) => node(id).resume(),
    administer: (id, command) => node(id).administer(command),
    makeByzantine: (id, kinds) => {
      markTampered()
      node(id).makeByzantine(kinds)
    },
    byzantineCounts: (id) => node(id).byzantineCounts,
    setClock: (id, change) => node(id).setClock(change),
    slow: (id, stepUs) => node(id).slow(stepUs),
    setDiskFaults: (id, change) => node(id).setDiskFaults(change),
    damageDisk: (id, damage) => node(id).damageDisk(damage),
    addLatentDamage: (id, damage) => node(id).addLatentDamage(damage),
    addRule: (id, rule) => network.add(id, rule),
    removeRule: (id, onCounts) => {
      onCounts(network.remove(id))
      for (const inFlight of network.flush()) eventQueue.after(0, { kind: 'arrive', inFlight })
    },
    scheduleTurn: (fault, atUs) => eventQueue.after(atUs - eventQueue.nowUs, { kind: 'turn', fault }),
  }
}

/** Few faults ask who leads, and a view is expensive to build. Read the role before the node changes. */
class LazyStatus implements NodeStatus {
  readonly node: NodeId
  readonly up: boolean
  readonly #source: SimulatedNode
  readonly #roles: readonly RoleDeclaration[]
  #view: ReturnType<SimulatedNode['view']> = null

  constructor(source: SimulatedNode, roles: readonly RoleDeclaration[]) {
    this.node = source.id
    this.up = source.isUp
    this.#source = source
    this.#roles = roles
  }

  get leads(): boolean {
    return (this.#view ??= this.#source.view())?.leads ?? false
  }

  get epoch(): number {
    return (this.#view ??= this.#source.view())?.epoch ?? 0
  }

  get isBackup(): boolean {
    const view = (this.#view ??= this.#source.view())
    return view !== null && isBackupNow(this.#roles, this.node, view)
  }
}
