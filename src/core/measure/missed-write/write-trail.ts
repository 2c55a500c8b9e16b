/** Follows one write through a trace: which disks have it, and what became of the messages that carried it. */
import type { NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { Absence, MissedWrite } from '../../model/results/missed-write.ts'
import type { LoggedCommand } from '../../trace/applied-logs.ts'
import type { DropReason, EventOf, TraceEvent } from '../../trace/event.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { ReplicaListener, ReplicaModel } from '../../trace/replica-model.ts'
import type { FollowedWrite, StoredWrites, WriteListener } from '../../trace/stored-writes.ts'
import { UpToDateCurve } from '../curves/up-to-date-curve.ts'

/** The protocol's models of its nodes, which tell from the trace what each node has stored and has applied. */
export interface NodeModels {
  readonly nodes: readonly NodeId[]
  storedWrites(listener: WriteListener): StoredWrites
  replicas(listener: ReplicaListener): ReplicaModel
}

/** Where the write was at one moment, and why each node that answered the read lacked it. */
export type WriteLocation = Pick<MissedWrite, 'atUs' | 'entry' | 'holders' | 'answerers'>

/** A message that carries the write to a node. */
interface WriteMessage {
  readonly to: string
  fate: 'inFlight' | 'delivered' | DropReason
}

export class WriteTrail {
  readonly #write: HistoryOperation
  readonly #nodes: readonly NodeId[]
  readonly #replicas: ReplicaModel
  /** Reads the disk events into `#stored`. It also knows whether the trace still determines what is on the disks. */
  readonly #disks: UpToDateCurve
  /** The protocol's model of the disks. `#disks` has it created in the constructor, and listens to it. */
  #stored!: StoredWrites
  /** Null until the write is invoked, or if the protocol cannot follow it. `model` recognises it on disks and in messages. */
  #followed: { readonly command: LoggedCommand; readonly model: FollowedWrite } | null = null
  /** By message id. */
  readonly #messages = new Map<number, WriteMessage>()
  readonly #everHeld = new Set<NodeId>()

  constructor(write: HistoryOperation, models: NodeModels) {
    this.#write = write
    this.#nodes = models.nodes
    this.#replicas = models.replicas({ versionChanged() {}, membersChanged() {} })
    this.#disks = new UpToDateCurve({
      storedWrites: (listener) => (this.#stored = models.storedWrites(listener)),
      toleratesLies: false,
    })
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'sent' || event.kind === 'delivered' || event.kind === 'dropped')
      return this.#onMessage(event)
    if (isInvocationOf(this.#write, event)) this.#follow(commandOf(event))
    this.#replicas.observe(event)
    this.#disks.observe(event)
    const model = this.#followed?.model
    model?.observe?.(event)
    if ((event.kind === 'synced' || event.kind === 'crashed') && model?.isOn(event.node))
      this.#everHeld.add(event.node)
  }

  /** The nodes from which the read is answered, if this note names them. */
  quorumIn(event: EventOf<'noted'>, read: LoggedCommand): readonly NodeId[] | null {
    return this.#stored.readQuorum?.(event.note, read) ?? null
  }

  /** Null if one of these answering nodes has the write, or if the trace cannot tell. */
  location(nodes: readonly NodeId[], atUs: number): WriteLocation | null {
    if (this.#followed === null) return null
    const { model } = this.#followed
    const answerers = nodes.flatMap((node) => {
      const absence = this.#absenceOn(node)
      return absence === null ? [] : { node, absence }
    })
    const holders = this.#nodes.filter((node) => model.isOn(node))
    const isKnown = this.#disks.isDetermined && this.#replicas.isReliable?.() !== false
    const allLackIt = answerers.length === nodes.length
    if (!isKnown || !allLackIt) return null
    const entry = model.entry?.() ?? null
    return { atUs, holders, answerers, ...(entry !== null && { entry }) }
  }

  #follow(command: LoggedCommand): void {
    const model = this.#stored.follow?.(command)
    if (model !== undefined) this.#followed = { command, model }
  }

  #onMessage(event: EventOf<'sent' | 'delivered' | 'dropped'>): void {
    if (event.kind === 'sent') {
      if (this.#carries(event.message)) this.#messages.set(event.id, { to: event.to, fate: 'inFlight' })
      return
    }
    const sent = this.#messages.get(event.id)
    // One copy of a duplicated message is enough.
    if (sent === undefined || sent.fate === 'delivered') return
    sent.fate = event.kind === 'delivered' ? 'delivered' : event.reason
  }

  #carries(message: Message): boolean {
    return this.#followed?.model.isIn(message) === true
  }

  /**
   * Why the node lacks the write, by how far the write got: stored but not applied, stored and removed again, delivered
   * but not stored, dropped on the way, still in flight, or never sent. Null if the node has it.
   */
  #absenceOn(node: NodeId): Absence | null {
    const { command, model } = this.#followed!
    // Undefined if the protocol's model cannot tell. The disk alone then decides.
    const isApplied = this.#replicas.hasApplied?.(node, command)
    if (isApplied === true) return null
    if (model.isOn(node)) return isApplied === false ? 'unapplied' : null
    if (this.#everHeld.has(node)) return 'removed'
    const fates = [...this.#messages.values()].filter(({ to }) => to === node).map(({ fate }) => fate)
    if (fates.includes('delivered')) return 'unstored'
    const firstDrop = fates.find((fate) => fate !== 'inFlight' && fate !== 'delivered')
    return firstDrop ?? (fates.length > 0 ? 'inFlight' : 'unsent')
  }
}

export function isInvocationOf(operation: HistoryOperation, event: TraceEvent): event is EventOf<'invoked'> {
  const [invocationSeq] = operation.events
  return event.kind === 'invoked' && event.seq === invocationSeq
}

export function commandOf({ client, op, operation }: EventOf<'invoked'>): LoggedCommand {
  return { client, seq: op, operation }
}
