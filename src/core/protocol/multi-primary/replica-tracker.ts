/** Reconstructs each replica's updates and its volatile and durable state from the trace, for the invariants. */
import { isCovered, type Dot } from '../../model/crdt/dot-store.ts'
import type { DurableWrite } from '../../model/durable.ts'
import type { NodeId } from '../../model/identity.ts'
import type { VersionVector } from '../../model/algorithms/version-vector.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import type { KeyReplica } from './merge.ts'
import type { Intent, MultiPrimaryNote } from './messages.ts'

/** An update, as announced by the node that made it. */
export interface TrackedUpdate {
  readonly node: NodeId
  readonly dot: Dot
  readonly key: string
  readonly intent: Intent
  readonly deps: VersionVector
  readonly event: number
  /** The number of times that node's disk had been wiped by then. */
  readonly wipes: number
}

interface Pending {
  readonly version: number
  readonly writes: readonly DurableWrite[]
}

/** A node's volatile and durable state, as reconstructed from its writes. */
interface TrackedNode {
  delivered: VersionVector
  replicas: Map<string, KeyReplica>
  durableDelivered: VersionVector
  durableReplicas: Map<string, KeyReplica>
  pending: Pending[]
  wipes: number
}

/** A key's newly written state on a node, and the state that it replaces. */
export interface ReplicaChange {
  readonly node: NodeId
  readonly key: string
  readonly before: KeyReplica | null
  readonly after: KeyReplica
  readonly event: number
  readonly version: number
}

/** Follows updates and disks through the trace, and reports what each write changes. */
export class ReplicaTracker {
  readonly updates = new Map<Dot, TrackedUpdate>()
  readonly nodes = new Map<NodeId, TrackedNode>()

  /** Returns the replica changes of a write event, or null for any other event. */
  observe(event: TraceEvent): readonly ReplicaChange[] | null {
    switch (event.kind) {
      case 'noted':
        this.#onNote(event)
        return null
      case 'wrote':
        return this.#onWrite(event)
      case 'synced': {
        const tracked = this.stateOf(event.node)
        for (const batch of tracked.pending) if (batch.version <= event.upTo) markDurable(tracked, batch)
        tracked.pending = tracked.pending.filter(({ version }) => version > event.upTo)
        return null
      }
      case 'crashed':
        this.#onCrash(event)
        return null
      case 'wiped':
        Object.assign(this.stateOf(event.node), emptyTrackedNode(this.stateOf(event.node).wipes + 1))
        return null
      default:
        return null
    }
  }

  stateOf(node: NodeId): TrackedNode {
    const existing = this.nodes.get(node)
    if (existing !== undefined) return existing
    const tracked = emptyTrackedNode(0)
    this.nodes.set(node, tracked)
    return tracked
  }

  #onNote({ node, note, seq }: EventOf<'noted'>): void {
    const fact = note as MultiPrimaryNote
    if (fact.kind !== 'updated' || this.updates.has(fact.dot)) return
    const { dot, key, intent, deps } = fact
    this.updates.set(dot, { node, dot, key, intent, deps, event: seq, wipes: this.stateOf(node).wipes })
  }

  #onWrite({ node, version, writes, seq }: EventOf<'wrote'>): ReplicaChange[] {
    const tracked = this.stateOf(node)
    tracked.pending.push({ version, writes })
    return writes.flatMap((write) => {
      if (write.kind !== 'put') return []
      if (write.table === 'vector') tracked.delivered = write.value as VersionVector
      if (write.table !== 'copies') return []
      const [key, after] = [String(write.key), asReplica(write.value)]
      const before = tracked.replicas.get(key) ?? null
      tracked.replicas.set(key, after)
      return [{ node, key, before, after, event: seq, version }]
    })
  }

  /** Updates that were not durable never left the node, so their dots may be reused. */
  #onCrash({ node, lost }: EventOf<'crashed'>): void {
    const tracked = this.stateOf(node)
    for (const batch of tracked.pending) if (!lost.includes(batch.version)) markDurable(tracked, batch)
    tracked.pending = []
    tracked.delivered = tracked.durableDelivered
    tracked.replicas = new Map(tracked.durableReplicas)
    for (const { dot, node: origin } of this.updates.values())
      if (origin === node && !isKnownSomewhere(this.nodes, dot)) this.updates.delete(dot)
  }
}

function emptyTrackedNode(wipes: number): TrackedNode {
  return {
    delivered: {},
    replicas: new Map(),
    durableDelivered: {},
    durableReplicas: new Map(),
    pending: [],
    wipes,
  }
}

function markDurable(tracked: TrackedNode, { writes }: Pending): void {
  for (const write of writes) {
    if (write.kind !== 'put') continue
    if (write.table === 'vector') tracked.durableDelivered = write.value as VersionVector
    if (write.table === 'copies') tracked.durableReplicas.set(String(write.key), asReplica(write.value))
  }
}

function asReplica(value: unknown): KeyReplica {
  return value as KeyReplica
}

function isKnownSomewhere(nodes: ReadonlyMap<NodeId, TrackedNode>, dot: Dot): boolean {
  return [...nodes.values()].some((tracked) => isCovered(tracked.delivered, dot))
}
