/**
 * Explains a stale read. It follows the write that the read has missed through the trace, up to the read's answer. It
 * finds the holders (the nodes that had the write on disk), the answerers (the nodes whose state went into the answer),
 * and each answerer's absence: why it lacked the write.
 *
 * For example: "n1 and n2 had the write. n3 answered, and a partition had dropped the message that carried it there."
 */
import { briefAnswerText } from '../../model/results/brief-answer.ts'
import type { Response } from '../../model/envelope.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { Absence, MissedWrite } from '../../model/results/missed-write.ts'
import type { LoggedCommand } from '../../trace/applied-logs.ts'
import type { DropReason, EventOf, TraceEvent } from '../../trace/event.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { ReplicaListener, ReplicaModel } from '../../trace/replica-model.ts'
import type { FollowedWrite, StoredWrites, WriteListener } from '../../trace/stored-writes.ts'
import { UpToDateCurve } from '../curves/up-to-date-curve.ts'
import type { WrongRead } from './identify.ts'

/** The protocol's models of its nodes, which tell from the trace what each node has stored and has applied. */
export interface NodeModels {
  readonly nodes: readonly NodeId[]
  storedWrites(listener: WriteListener): StoredWrites
  replicas(listener: ReplicaListener): ReplicaModel
}

type Findings = Pick<MissedWrite, 'atUs' | 'entry' | 'holders' | 'answerers'>

export class MissedWriteFollower {
  readonly #wrongRead: WrongRead
  readonly #trail: WriteTrail
  readonly #answer: AnswerWatch

  constructor(wrongRead: WrongRead, models: NodeModels) {
    this.#wrongRead = wrongRead
    this.#trail = new WriteTrail(wrongRead.write, models)
    this.#answer = new AnswerWatch(wrongRead.read, this.#trail)
  }

  /** Takes every event from the run's start. Those from the read's completion on are ignored. */
  observe(event: TraceEvent): void {
    const [, completionSeq] = this.#wrongRead.read.events
    if (event.seq >= completionSeq!) return
    this.#trail.observe(event)
    this.#answer.observe(event)
  }

  /**
   * Null unless the trace shows that every node whose state went into the answer lacked the write. A node that had it
   * and still answered otherwise, as under last-writer-wins, needs another explanation.
   */
  get missedWrite(): MissedWrite | null {
    const { findings } = this.#answer
    if (findings === null) return null
    const { read, write, key, earlierRead } = this.#wrongRead
    const wasAcknowledged = write.outcome === 'ok' && write.returnUs! <= read.callUs
    return {
      ...findings,
      client: read.client,
      key,
      write: briefAnswerText(write.operation, null),
      ...(!wasAcknowledged && earlierRead !== null && { readBy: earlierRead.client }),
    }
  }
}

/** Finds the moment at which the read was answered, and the nodes that answered it. */
class AnswerWatch {
  readonly #read: HistoryOperation
  readonly #trail: WriteTrail
  #command: LoggedCommand | null = null
  /**
   * The findings when each response was sent, by message id. After a retry there may be several responses, and the last to
   * arrive completes the read.
   */
  readonly #responses = new Map<number, Findings | null>()
  #lastArrived: Findings | null = null
  /** In a protocol that answers from a quorum of replicas, the findings for each such quorum. */
  readonly #quorumReads: (Findings | null)[] = []

  constructor(read: HistoryOperation, trail: WriteTrail) {
    this.#read = read
    this.#trail = trail
  }

  observe(event: TraceEvent): void {
    if (isInvocationOf(this.#read, event)) this.#command = commandOf(event)
    if (this.#command === null) return
    if (event.kind === 'noted') {
      const quorum = this.#trail.quorumIn(event, this.#command)
      if (quorum !== null) this.#quorumReads.push(this.#trail.findings(quorum, event.timeUs))
    } else if (event.kind === 'sent' && isResultOf(this.#command, event))
      this.#responses.set(event.id, this.#trail.findings([event.from], event.timeUs))
    else if (event.kind === 'delivered' && this.#responses.has(event.id))
      this.#lastArrived = this.#responses.get(event.id)!
  }

  get findings(): Findings | null {
    if (this.#quorumReads.length === 0) return this.#lastArrived
    // The trace does not say which of several coordinators' results the client got.
    return this.#quorumReads.length === 1 ? this.#quorumReads[0]! : null
  }
}

/** A message that carries the write to a node. */
interface Carrier {
  readonly to: string
  fate: 'inFlight' | 'delivered' | DropReason
}

/** The disks that have the write, and the fates of the messages that carry it. */
class WriteTrail {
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
  readonly #carriers = new Map<number, Carrier>()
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

  /**
   * Who holds the write now, and why each of these answering nodes lacks it. Null if one of them has it, or if the trace
   * cannot tell.
   */
  findings(nodes: readonly NodeId[], atUs: number): Findings | null {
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
      if (this.#carries(event.message)) this.#carriers.set(event.id, { to: event.to, fate: 'inFlight' })
      return
    }
    const carrier = this.#carriers.get(event.id)
    // One copy of a duplicated message is enough.
    if (carrier === undefined || carrier.fate === 'delivered') return
    carrier.fate = event.kind === 'delivered' ? 'delivered' : event.reason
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
    const fates = [...this.#carriers.values()].filter(({ to }) => to === node).map(({ fate }) => fate)
    if (fates.includes('delivered')) return 'unstored'
    const firstDrop = fates.find((fate) => fate !== 'inFlight' && fate !== 'delivered')
    return firstDrop ?? (fates.length > 0 ? 'inFlight' : 'unsent')
  }
}

function isInvocationOf(operation: HistoryOperation, event: TraceEvent): event is EventOf<'invoked'> {
  const [invocationSeq] = operation.events
  return event.kind === 'invoked' && event.seq === invocationSeq
}

function commandOf({ client, op, operation }: EventOf<'invoked'>): LoggedCommand {
  return { client, seq: op, operation }
}

function isResultOf(read: LoggedCommand, { to, message }: EventOf<'sent'>): boolean {
  if (to !== read.client || message.type !== 'Response') return false
  const { seq, reply } = message as Response
  return seq === read.seq && reply.kind === 'done'
}
