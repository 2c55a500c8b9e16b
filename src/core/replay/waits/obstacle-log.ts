/**
 * Reads a trace with all its messages, and tells what keeps one node from answering another's question. The cluster's state
 * says who is up and linked, and this log adds the losses and delays of single messages and writes.
 *
 * For example, leader n1 awaits n2's acknowledgement. If n2 has crashed, `whyUnreachable` gives `down`. If n2 is up and its
 * acknowledgement was dropped, `lossOrDelay` gives `message-loss`.
 */
import type { CurrentCluster } from '../../measure/disruption/current-cluster.ts'
import type { Address, NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { ChainSource, Obstacle } from '../../model/results/wait-chain.ts'
import type { WaitSource, WaitSubject } from '../../model/wait.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'

/** From a request's start until now. Losses and delays that were over before it began do not explain that request. */
export interface WaitPeriod {
  readonly sinceUs: number
  readonly nowUs: number
}

/** The answer that a wait needs from another node. */
export type Awaited = Extract<WaitSource, { readonly kind: 'node' }>

/** One node, or a client, asks another for an answer. */
export interface Inquiry {
  readonly asker: Address
  readonly awaited: Awaited
  readonly period: WaitPeriod
  /** The asked node's state shows that the question has arrived. */
  readonly hasQuestion: boolean
}

/** An inquiry with the links that its question and its answer take. */
interface Exchange extends Inquiry {
  /** From the asker to the asked node. `back` is the other direction. */
  readonly there: Link
  readonly back: Link
  readonly isQuestion: (passage: Passage) => boolean
  readonly isAnswer: (passage: Passage) => boolean
  /** Neither the asked node's state nor an answer in flight shows that the question has arrived. */
  readonly mayLackQuestion: boolean
}

/** A message on a link, with the time at which it was sent or, once dropped, lost. */
interface Passage {
  readonly message: Message
  timeUs: number
}

/** One direction between two addresses. */
interface Link {
  /** By id, oldest first. */
  readonly inFlight: Map<number, Passage>
  /** For each message type and transaction, the last such message if it was lost. A later delivery removes the entry. */
  readonly dropped: Map<string, Passage>
  /** The same for the messages that a partition or a crash dropped. */
  readonly stopped: Map<string, Passage>
  /** A partition or a crash dropped its last message. */
  wasLastStopped: boolean
  /** When a partition or a crash last dropped one of its messages. */
  lastStopUs: number
  /** Its last message, if it was lost. */
  lastLoss: Passage | null
  lastDelivery: { readonly atUs: number; readonly tookUs: number } | null
  /** Unlike `lastDelivery`, it includes the messages whose sender has crashed since. */
  lastHeardUs?: number
}

interface Disk {
  /** Oldest first. */
  unsynced: EventOf<'wrote'>[]
  lastSyncTookUs: number
}

export class ObstacleLog {
  readonly #slowUs: number
  readonly #cluster: CurrentCluster
  /** The active Byzantine and slow-node faults, by id. No other event tells them from a fault of its links. */
  readonly #nodeFaults = new Map<string, EventOf<'injected'>>()
  readonly #links = new Map<Address, Map<Address, Link>>()
  readonly #disks = new Map<NodeId, Disk>()
  /**
   * True in a live run, where a node's thread reads no message during a sync. Only a live run's syncs state their
   * duration, which is how this is known.
   */
  #syncsBlock = false

  /** A message or a write that takes longer than `slowUs` is slow. The caller feeds the cluster. */
  constructor(slowUs: number, cluster: CurrentCluster) {
    this.#cluster = cluster
    this.#slowUs = slowUs
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'sent') {
      const sent = { message: event.message, timeUs: event.timeUs }
      this.#link(event.from, event.to).inFlight.set(event.id, sent)
    } else if (event.kind === 'delivered' || event.kind === 'dropped') this.#onMessageEnd(event)
    else if (event.kind === 'wrote') this.#disk(event.node).unsynced.push(event)
    else if (event.kind === 'synced') this.#onSynced(event)
    else if (event.kind === 'crashed' || event.kind === 'started') this.#onCrashOrStart(event)
    else if (event.kind === 'resumed') this.#onResumed(event)
    else if (event.kind === 'injected') this.#onInjected(event)
    else if (event.kind === 'healed') this.#nodeFaults.delete(event.fault)
  }

  /** Whether the node runs its protocol, so that its state says what it will do. */
  isWorking(node: NodeId): boolean {
    return !this.#cluster.state.stopped.has(node) && !this.#hasFault(node, 'byzantine')
  }

  /** The obstacle that keeps anything that `node` may send from reaching `asker`. */
  whyUnreachable(asker: Address, node: NodeId): Obstacle | null {
    if (this.#cluster.state.stopped.has(node)) return this.#cluster.isDown(node) ? 'down' : 'paused'
    if (this.#hasFault(node, 'byzantine')) return 'byzantine'
    return this.#cluster.isCut(asker, node) ? 'partition' : null
  }

  /** The cause of the loss or delay of the answer of a reachable node. Its `obstacle` is null if the trace shows none. */
  lossOrDelay(inquiry: Inquiry): ChainSource {
    const exchange = this.#exchangeOf(inquiry)
    const { node } = inquiry.awaited
    if (isAnswerLost(exchange) || isQuestionLost(exchange)) return { node, obstacle: 'message-loss' }
    return this.#blockingSync(exchange) ?? this.#delay(exchange) ?? { node, obstacle: null }
  }

  /** Whether a partition or a crash dropped the question or its answer during the request, and no such message has followed. */
  wasStopped(inquiry: Inquiry): boolean {
    const exchange = this.#exchangeOf(inquiry)
    const wasDropped = (link: Link, matters: (passage: Passage) => boolean): boolean =>
      !hasInFlight(link, matters) &&
      [...link.stopped.values()].some((one) => matters(one) && isCurrent(one, exchange))
    const { asker, awaited, period, there, back, isQuestion, isAnswer, mayLackQuestion } = exchange
    // A wait can be older than the request, as when a probe was dropped just before it. And a later message of the same type
    // was not the question, if neither node has anything left to do.
    const isIdle = [asker, awaited.node].every((node) => this.#disk(node).unsynced.length === 0)
    const isForgotten =
      there.inFlight.size === 0 && (there.wasLastStopped || (isIdle && there.lastStopUs >= period.sinceUs))
    return wasDropped(back, isAnswer) || (mayLackQuestion && (isForgotten || wasDropped(there, isQuestion)))
  }

  /** When the last message from `from` reached `to`, if the log has seen one. */
  lastHeardUs(from: NodeId, to: NodeId): number | undefined {
    return this.#link(from, to).lastHeardUs
  }

  /** Whether a message that may be the question or its answer is in flight. */
  isUnderWay(asker: Address, awaited: Awaited): boolean {
    return (
      hasInFlight(this.#link(asker, awaited.node), ({ message }) => mayConcern(message, awaited.about)) ||
      hasInFlight(this.#link(awaited.node, asker), ({ message }) => mayAnswer(message, awaited))
    )
  }

  /** Whether the node has a write that is not durable yet, and either that write or its last sync has taken too long. */
  hasSlowDisk(node: NodeId, { nowUs }: WaitPeriod): boolean {
    const { unsynced, lastSyncTookUs } = this.#disk(node)
    return unsynced.length > 0 && Math.max(lastSyncTookUs, nowUs - unsynced[0]!.timeUs) > this.#slowUs
  }

  /**
   * A wait names the types of its answer, but not of its question. Any message to the node may therefore be the question,
   * unless it is about another transaction.
   */
  #exchangeOf(inquiry: Inquiry): Exchange {
    const { asker, awaited, hasQuestion } = inquiry
    const there = this.#link(asker, awaited.node)
    const back = this.#link(awaited.node, asker)
    const isQuestion = ({ message }: Passage): boolean => mayConcern(message, awaited.about)
    const isAnswer = ({ message }: Passage): boolean => mayAnswer(message, awaited)
    const mayLackQuestion = !hasQuestion && !hasInFlight(back, isAnswer)
    return { ...inquiry, there, back, isQuestion, isAnswer, mayLackQuestion }
  }

  /** The live node whose slow sync keeps it from reading the question or the answer. */
  #blockingSync(exchange: Exchange): ChainSource | null {
    const { asker, awaited, period, there, back, isQuestion, isAnswer, mayLackQuestion } = exchange
    if (mayLackQuestion && this.#isBlockedInSync(awaited.node, period) && hasInFlight(there, isQuestion))
      return { node: awaited.node, obstacle: 'slow-disk' }
    if (this.#isBlockedInSync(asker, period) && hasInFlight(back, isAnswer))
      return { node: asker, obstacle: 'slow-disk' }
    return null
  }

  /** A slow message is put down to its receiver if that is a slow node, and otherwise to the link. */
  #delay(exchange: Exchange): ChainSource | null {
    const { asker, awaited, period, there, back, isQuestion, isAnswer, hasQuestion, mayLackQuestion } =
      exchange
    const { node } = awaited
    // A slow delivery in the past explains nothing if the node has the question by now and is itself waiting.
    const wasSlow = (link: Link): boolean => !hasQuestion && this.#wasSlow(link, period)
    const isSlowThere = wasSlow(there) || (mayLackQuestion && this.#isOverdue(there, isQuestion, period))
    const isSlowBack = wasSlow(back) || this.#isOverdue(back, isAnswer, period)
    if (!isSlowThere && !isSlowBack) return null
    const receiver = isSlowThere ? node : asker
    if (this.#hasFault(receiver, 'slow-node')) return { node: receiver, obstacle: 'slow-node' }
    const thereUs = there.lastDelivery?.tookUs ?? 0
    const backUs = back.lastDelivery?.tookUs ?? 0
    const wereBothSlow = Math.min(thereUs, backUs) > this.#slowUs
    return { node, obstacle: 'slow-link', ...(wereBothSlow && { roundTripUs: thereUs + backUs }) }
  }

  #isBlockedInSync(node: Address, period: WaitPeriod): boolean {
    return this.#syncsBlock && this.hasSlowDisk(node, period)
  }

  #isOverdue({ inFlight }: Link, matters: (sent: Passage) => boolean, { nowUs }: WaitPeriod): boolean {
    const oldest = [...inFlight.values()].find(matters)
    return oldest !== undefined && nowUs - oldest.timeUs > this.#slowUs
  }

  #wasSlow({ lastDelivery }: Link, { sinceUs }: WaitPeriod): boolean {
    return lastDelivery !== null && lastDelivery.atUs >= sinceUs && lastDelivery.tookUs > this.#slowUs
  }

  #hasFault(node: Address, kind: 'byzantine' | 'slow-node'): boolean {
    for (const { faultKind, targets } of this.#nodeFaults.values())
      if (faultKind === kind && targets.includes(node)) return true
    return false
  }

  #onMessageEnd(event: EventOf<'delivered' | 'dropped'>): void {
    const link = this.#link(event.from, event.to)
    if (event.kind === 'delivered') link.lastHeardUs = event.timeUs
    const sent = link.inFlight.get(event.id)
    if (sent === undefined) return
    link.inFlight.delete(event.id)
    link.lastLoss = null
    link.wasLastStopped = false
    const key = `${sent.message.type} ${txidOf(sent.message)}`
    link.dropped.delete(key)
    link.stopped.delete(key)
    if (event.kind === 'dropped') {
      const drop = { message: sent.message, timeUs: event.timeUs }
      const isLoss = event.reason === 'loss' || event.reason === 'hand'
      link[isLoss ? 'dropped' : 'stopped'].set(key, drop)
      if (isLoss) link.lastLoss = drop
      else Object.assign(link, { wasLastStopped: true, lastStopUs: event.timeUs })
      return
    }
    link.lastDelivery = { atUs: event.timeUs, tookUs: event.timeUs - sent.timeUs }
  }

  #onSynced({ node, upTo, timeUs, tookUs }: EventOf<'synced'>): void {
    const disk = this.#disk(node)
    disk.lastSyncTookUs = timeUs - (disk.unsynced[0]?.timeUs ?? timeUs)
    disk.unsynced = disk.unsynced.filter(({ version }) => version > upTo)
    this.#syncsBlock = tookUs !== undefined
    if (!this.#syncsBlock || disk.lastSyncTookUs <= this.#slowUs) return
    // The time that a message has waited for this sync is not that of its link.
    for (const links of this.#links.values())
      for (const sent of links.get(node)?.inFlight.values() ?? [])
        sent.timeUs = Math.min(timeUs, sent.timeUs + disk.lastSyncTookUs)
  }

  /** Forgets the node's writes and its messages in flight, for which a live run may never record an end. */
  #onCrashOrStart({ node }: EventOf<'crashed' | 'started'>): void {
    this.#disks.delete(node)
    for (const link of this.#linksOf(node)) link.inFlight.clear()
  }

  /** Restarts the clocks of the node's messages and writes, so that its pause is not mistaken for a slow link or disk. */
  #onResumed({ node, timeUs }: EventOf<'resumed'>): void {
    for (const link of this.#linksOf(node)) for (const sent of link.inFlight.values()) sent.timeUs = timeUs
    const disk = this.#disk(node)
    disk.unsynced = disk.unsynced.map((write) => ({ ...write, timeUs }))
  }

  #onInjected(event: EventOf<'injected'>): void {
    if (event.faultKind === 'byzantine' || event.faultKind === 'slow-node')
      this.#nodeFaults.set(event.fault, event)
  }

  #linksOf(node: NodeId): Link[] {
    return [...this.#links].flatMap(([from, links]) =>
      from === node ? [...links.values()] : (links.get(node) ?? []),
    )
  }

  #link(from: Address, to: Address): Link {
    if (!this.#links.has(from)) this.#links.set(from, new Map())
    const links = this.#links.get(from)!
    if (!links.has(to)) links.set(to, unusedLink())
    return links.get(to)!
  }

  #disk(node: NodeId): Disk {
    if (!this.#disks.has(node)) this.#disks.set(node, { unsynced: [], lastSyncTookUs: 0 })
    return this.#disks.get(node)!
  }
}

function unusedLink(): Link {
  return {
    inFlight: new Map(),
    dropped: new Map(),
    stopped: new Map(),
    wasLastStopped: false,
    lastStopUs: -Infinity,
    lastLoss: null,
    lastDelivery: null,
  }
}

function hasInFlight({ inFlight }: Link, matters: (sent: Passage) => boolean): boolean {
  return [...inFlight.values()].some(matters)
}

function isAnswerLost(exchange: Exchange): boolean {
  const { back, period, isAnswer } = exchange
  // An answer that was lost before the request began still counts while the link goes on losing messages, because the
  // asker may ask again only once it hears from that node.
  const isStillLosing = back.lastLoss !== null && back.lastLoss.timeUs >= period.sinceUs
  return [...back.dropped.values()].some(
    (loss) => isAnswer(loss) && (isCurrent(loss, exchange) || isStillLosing),
  )
}

function isQuestionLost(exchange: Exchange): boolean {
  const { there, isQuestion, mayLackQuestion } = exchange
  if (!mayLackQuestion) return false
  // A wait can be older than the request, as when a candidate's question was lost just before it.
  const wasLastSent = (loss: Passage): boolean => loss === there.lastLoss && there.inFlight.size === 0
  return [...there.dropped.values()].some(
    (loss) => isQuestion(loss) && (isCurrent(loss, exchange) || wasLastSent(loss)),
  )
}

/** Whether the message was lost during the request, or belongs to the awaited transaction. */
function isCurrent({ message, timeUs }: Passage, { awaited, period }: Inquiry): boolean {
  return timeUs >= period.sinceUs || isOfTransaction(message, awaited.about)
}

export function mayAnswer(message: Message, { messages, about }: Awaited): boolean {
  return messages.includes(message.type) && mayConcern(message, about)
}

/** False if the message and the subject name different transactions. */
export function mayConcern(message: Message, about: WaitSubject): boolean {
  return about.kind !== 'transaction' || txidOf(message) === null || isOfTransaction(message, about)
}

function isOfTransaction(message: Message, about: WaitSubject): boolean {
  return about.kind === 'transaction' && txidOf(message) === about.txid
}

function txidOf(message: Message): string | null {
  return 'txid' in message && typeof message.txid === 'string' ? message.txid : null
}
