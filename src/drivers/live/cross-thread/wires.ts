/** A thread's message channels to the rest of the cluster. */
import { receiveMessageOnPort } from 'node:worker_threads'
import { type Address, type NodeId, isClient } from '../../../core/model/identity.ts'
import type { Message } from '../../../core/model/message.ts'
import type { AddressBook } from './address-book.ts'
import {
  packBatch,
  unpackBatch,
  type SingleMessage,
  type InFlightMessage,
  type MessageBatch,
} from './message-batch.ts'
import { Ports } from './ports.ts'
import type { Recorder } from './recorder.ts'
import type { SharedState } from './shared-state.ts'
import type { Wire } from './thread-message.ts'

/** A received message. `stale`: sent by an incarnation that has ended; `returned`: the receiver was down. */
export interface Arrival {
  readonly id: number
  readonly from: Address
  readonly to: Address
  readonly message: Message
  readonly outcome: 'delivered' | 'stale' | 'returned'
  /** The node that a Byzantine sender impersonated. */
  readonly as?: NodeId | undefined
  /** Whether the delivery event must include the message's content, because it was altered or duplicated in transit. */
  readonly repeatsContent?: true | undefined
  readonly isReplacement?: true | undefined
}

export interface Outgoing {
  /** The thread's send order. */
  readonly order: number
  readonly from: Address
  readonly to: Address
  readonly text: string
  readonly as?: NodeId
}

interface TracedMessage {
  readonly message: Outgoing
  readonly id: number
  readonly isRefused: boolean
}

export interface WiresSetup {
  /** New message ids are above this one. */
  readonly lastId?: number | undefined
  readonly thread: number
  readonly incarnation: number
  readonly addressBook: AddressBook
  readonly shared: SharedState
  readonly recorder: Recorder
  /** True once this thread has been killed and must not post. */
  readonly isKilled: () => boolean
  /** Called when `collect` has something to return. */
  readonly wake: () => void
}

/** The key of the switch's port. */
export const switchThread = -1

/**
 * A direct port to every other thread, and one to the switch for links affected by rules. Messages are buffered until
 * `flush`, which posts one batch per destination thread.
 */
export class Wires {
  readonly #setup: WiresSetup
  readonly #ports: Ports
  readonly #outbox: Outgoing[][]
  readonly #messageCounts: number[]
  #inbox: InFlightMessage[] = []
  #toSelf: Arrival[] = []
  /** Messages to skip, because an intervention took them over during a pause. */
  readonly #skippedIds = new Set<number>()
  #order = 0
  /** The events that the current flush must record. */
  #traced: TracedMessage[] = []

  constructor(setup: WiresSetup) {
    this.#setup = setup
    this.#ports = new Ports(setup.shared)
    const { threadCount } = setup.addressBook
    this.#outbox = Array.from({ length: threadCount }, () => [])
    // Each incarnation starts from a count that no earlier one has reached.
    this.#messageCounts = Array.from({ length: threadCount }, () => (setup.incarnation - 1) * 2 ** 26)
  }

  connect(wire: Wire): void {
    this.#ports.connect(wire)
    wire.port.on('message', (inFlight: InFlightMessage) => {
      this.#inbox.push(inFlight)
      this.#setup.wake()
    })
  }

  /** Buffers a message for the next flush. Messages to unknown addresses are discarded. */
  send(from: Address, to: Address, message: Message, as: NodeId | null = null): void {
    const thread = this.#setup.addressBook.threadOf(to)
    if (thread !== undefined) this.#outbox[thread]!.push(this.#outgoing(from, to, message, as))
  }

  /** Whether the next flush has something to post. */
  get hasMessages(): boolean {
    return this.#outbox.some((messages) => messages.length > 0)
  }

  /** Posts all buffered messages, and returns those addressed to nodes that are down. */
  flush(): Outgoing[] {
    const { addressBook, shared } = this.#setup
    const refused: Outgoing[] = []
    const posts: (() => void)[] = []
    // Start with the clients' thread, which has the highest number: each post takes time, and a client is waiting.
    for (let thread = this.#outbox.length - 1; thread >= 0; thread--) {
      const messages = this.#outbox[thread]!
      if (messages.length === 0) continue
      this.#outbox[thread] = []
      if (thread !== addressBook.clientThread && !shared.isUp(thread)) {
        // A request on a slow or cut link must pass the switch before the client can learn that the node is down.
        const relayed = messages.filter(
          ({ from, to }) => isClient(from) && !shared.isClear(addressBook.linkOf(from, to)),
        )
        for (const message of messages.filter((candidate) => !relayed.includes(candidate))) {
          this.#refuse(thread, message)
          refused.push(message)
        }
        if (relayed.length > 0) this.#route(thread, relayed, posts)
      } else this.#route(thread, messages, posts)
    }
    this.#traceAll()
    if (posts.length === 0) return refused
    // Publish before posting, so that the trace has the send before any reply, even if this thread dies in between.
    this.#setup.recorder.publish()
    for (const post of posts) if (!this.#setup.isKilled()) post()
    return refused
  }

  /** Whether `collect` has something to return. */
  hasArrivals(): boolean {
    this.#drainPorts()
    return this.#toSelf.length > 0 || this.#inbox.length > 0
  }

  /**
   * All received messages, in order per channel. A step gets only those that `hasArrivals` has seen, because a later one
   * may have been sent in that step.
   */
  collect(): Arrival[] {
    const arrivals = this.#toSelf
    this.#toSelf = []
    if (!this.#setup.shared.halt.isStepping) this.#drainPorts()
    for (const inFlight of this.#inbox) this.#decode(inFlight, arrivals)
    this.#inbox = []
    if (this.#skippedIds.size === 0) return arrivals
    return arrivals.filter(({ id, isReplacement }) => isReplacement === true || !this.#skippedIds.delete(id))
  }

  close(): void {
    this.#ports.close()
  }

  #drainPorts(): void {
    for (const port of this.#ports.all) {
      for (
        let received = receiveMessageOnPort(port);
        received !== undefined;
        received = receiveMessageOnPort(port)
      )
        this.#inbox.push(received.message as InFlightMessage)
    }
  }

  #refuse(thread: number, message: Outgoing): void {
    this.#emit(message, this.#nextId(thread), true)
  }

  #emit(message: Outgoing, id: number, isRefused = false): void {
    if (this.#setup.recorder.isFull) this.#traced.push({ message, id, isRefused })
  }

  /** Messages are posted by destination thread, but recorded in the order in which the node sent them. */
  #traceAll(): void {
    const { recorder } = this.#setup
    this.#traced.sort((a, b) => a.message.order - b.message.order)
    for (const { message, id, isRefused } of this.#traced) {
      const { from, to, text, as } = message
      recorder.sent(id, from, to, text, as)
      if (isRefused) recorder.dropped(id, from, to, 'down')
    }
    this.#traced = []
  }

  #outgoing(from: Address, to: Address, message: Message, as: NodeId | null): Outgoing {
    const plain = { order: ++this.#order, from, to, text: JSON.stringify(message) }
    return as === null ? plain : { ...plain, as }
  }

  /** Routes each message directly or through the switch, and records it. */
  #route(thread: number, messages: readonly Outgoing[], posts: (() => void)[]): void {
    const { addressBook, shared, incarnation } = this.#setup
    const isClientWire =
      thread === addressBook.clientThread || this.#setup.thread === addressBook.clientThread
    const allClear = shared.isAllClear
    const isClear = ({ from, to }: Outgoing | SingleMessage): boolean =>
      allClear || shared.isClear(addressBook.linkOf(from, to))
    if (thread === this.#setup.thread && messages.every(isClear)) {
      this.#sendToSelf(thread, messages, posts)
      return
    }
    // Forged messages travel on their own, because a batch has one sender.
    const plain = messages.some(({ as }) => as !== undefined)
      ? messages.filter(({ as }) => as === undefined)
      : messages
    // All messages between two nodes use one link, so one read of its flag is enough.
    const isLinkClear = plain[0] !== undefined && isClear(plain[0])
    const direct = isClientWire && !allClear ? plain.filter(isClear) : isLinkClear ? plain : []
    const others =
      direct.length === messages.length ? [] : messages.filter((message) => !direct.includes(message))
    if (direct.length > 0) {
      const id = this.#nextId(thread, direct.length)
      direct.forEach((message, i) => this.#emit(message, id + i * this.#idStep))
      const batch = this.#batch(thread, id, direct, isClientWire)
      posts.push(() => this.#ports.post(thread, batch))
    }
    if (others.length === 0) return
    const singles = others.map((message): SingleMessage => {
      const id = this.#nextId(thread)
      this.#emit(message, id)
      return { ...message, id, incarnation }
    })
    // A single message on a clear link is a forged one, and goes directly.
    this.#postSingles(thread, singles.filter(isClear), posts)
    this.#postSingles(
      switchThread,
      singles.filter((single) => !isClear(single)),
      posts,
    )
  }

  #postSingles(thread: number, singles: readonly SingleMessage[], posts: (() => void)[]): void {
    if (singles.length === 0) return
    const inFlight: InFlightMessage = { kind: 'messages', messages: singles }
    posts.push(() => this.#ports.post(thread, inFlight))
  }

  #batch(thread: number, id: number, messages: readonly Outgoing[], isClientWire: boolean): MessageBatch {
    const toClients = thread === this.#setup.addressBook.clientThread
    const clients = isClientWire ? messages.map(({ from, to }) => (toClients ? to : from)) : []
    const texts = messages.map(({ text }) => text)
    return packBatch([this.#setup.thread, this.#setup.incarnation, id, clients], texts)
  }

  #sendToSelf(thread: number, messages: readonly Outgoing[], posts: (() => void)[]): void {
    for (const message of messages) {
      const { from, to, text } = message
      const id = this.#nextId(thread)
      this.#emit(message, id)
      posts.push(() => {
        this.#toSelf.push({ id, from, to, message: JSON.parse(text) as Message, outcome: 'delivered' })
        this.#setup.wake()
      })
    }
  }

  get #idStep(): number {
    return this.#setup.addressBook.threadCount ** 2
  }

  /** Ids are unique in the run: each pair of threads has its own residue class and counter. */
  #nextId(thread: number, count = 1): number {
    const { addressBook } = this.#setup
    const previousCount = this.#messageCounts[thread]!
    this.#messageCounts[thread] = previousCount + count
    const firstId = (this.#setup.lastId ?? 0) + 1
    return previousCount * this.#idStep + this.#setup.thread * addressBook.threadCount + thread + firstId
  }

  #decode(inFlight: InFlightMessage, arrivals: Arrival[]): void {
    if (typeof inFlight === 'string') {
      this.#unpack(inFlight, arrivals)
      return
    }
    if (inFlight.kind === 'skip') {
      this.#skippedIds.add(inFlight.id)
      return
    }
    for (const { id, from, to, incarnation, text, as, repeatsContent, isReplacement } of inFlight.messages) {
      const outcome = inFlight.kind === 'returned' ? 'returned' : this.#outcome(from, incarnation)
      arrivals.push({
        id,
        from,
        to,
        message: JSON.parse(text) as Message,
        outcome,
        as,
        repeatsContent,
        isReplacement,
      })
    }
  }

  #unpack(batch: MessageBatch, arrivals: Arrival[]): void {
    const { addressBook, thread } = this.#setup
    const [[sender, incarnation, firstId, clients], messages] = unpackBatch(batch)
    const localNode = thread === addressBook.clientThread ? null : addressBook.nodeOf(thread)
    const senderNode = sender === addressBook.clientThread ? null : addressBook.nodeOf(sender)
    const outcome = senderNode === null ? 'delivered' : this.#outcome(senderNode, incarnation)
    for (let i = 0; i < messages.length; i++) {
      const client = clients[i] ?? ''
      const id = firstId + i * this.#idStep
      arrivals.push({
        id,
        from: senderNode ?? client,
        to: localNode ?? client,
        message: messages[i]!,
        outcome,
      })
    }
  }

  #outcome(from: Address, incarnation: number): 'delivered' | 'stale' {
    const { addressBook, shared } = this.#setup
    const number = addressBook.numberOf(from)
    const isNode = number !== undefined && number < addressBook.nodes.length
    return isNode && shared.incarnation(number) !== incarnation ? 'stale' : 'delivered'
  }
}
