/**
 * Reads a trace with all its messages, and keeps what has last happened on each link and disk. It does not depend on a
 * deadline, so a checkpoint can hold it for every later reader.
 */
import type { Address, NodeId } from '../../model/identity.ts'
import type { Message } from '../../model/message.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'

/** A message on a link, with the time at which it was sent or, once dropped, lost. */
export interface Passage {
  readonly message: Message
  timeUs: number
  /** The syncs that have kept its live receiver from reading it since then. */
  syncs: { readonly endUs: number; readonly tookUs: number }[]
}

/** One direction between two addresses. */
export interface Link {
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
  lastDelivery: { readonly atUs: number; readonly sent: Passage } | null
  /** Unlike `lastDelivery`, it includes the messages whose sender has crashed since. */
  lastHeardUs?: number
}

interface Disk {
  /** Oldest first. */
  unsynced: EventOf<'wrote'>[]
  lastSyncTookUs: number
}

/** Plain data, which later events change. */
export interface SavedPassages {
  /** The active Byzantine and slow-node faults, by id. No other event tells them from a fault of its links. */
  readonly nodeFaults: Map<string, EventOf<'injected'>>
  readonly links: Map<Address, Map<Address, Link>>
  readonly disks: Map<NodeId, Disk>
  /**
   * True in a live run, where a node's thread reads no message during a sync. Only a live run's syncs state their
   * duration, which is how this is known.
   */
  syncsBlock: boolean
}

export class PassageLog {
  readonly saved: SavedPassages

  constructor(saved?: SavedPassages) {
    this.saved = saved ?? { nodeFaults: new Map(), links: new Map(), disks: new Map(), syncsBlock: false }
  }

  observe(event: TraceEvent): void {
    const { kind } = event
    if (kind === 'sent') {
      const sent = { message: event.message, timeUs: event.timeUs, syncs: [] }
      this.link(event.from, event.to).inFlight.set(event.id, sent)
    } else if (kind === 'delivered' || kind === 'dropped') this.#onMessageEnd(event)
    else if (kind === 'wrote') this.disk(event.node).unsynced.push(event)
    else if (kind === 'synced') this.#onSynced(event)
    else if (kind === 'crashed' || kind === 'started') this.#onCrashOrStart(event)
    else if (kind === 'resumed') this.#onResumed(event)
    else if (kind === 'injected') this.#onInjected(event)
    else if (kind === 'healed') this.saved.nodeFaults.delete(event.fault)
  }

  #onMessageEnd(event: EventOf<'delivered' | 'dropped'>): void {
    const link = this.link(event.from, event.to)
    if (event.kind === 'delivered') link.lastHeardUs = event.timeUs
    const sent = link.inFlight.get(event.id)
    if (sent === undefined) return
    link.inFlight.delete(event.id)
    link.lastLoss = null
    link.wasLastStopped = false
    if (event.kind === 'delivered') link.lastDelivery = { atUs: event.timeUs, sent }
    if (event.kind === 'delivered' && link.dropped.size + link.stopped.size === 0) return
    const key = `${sent.message.type} ${txidOf(sent.message)}`
    link.dropped.delete(key)
    link.stopped.delete(key)
    if (event.kind === 'delivered') return
    const drop = { message: sent.message, timeUs: event.timeUs, syncs: [] }
    const isLoss = event.reason === 'loss' || event.reason === 'hand'
    link[isLoss ? 'dropped' : 'stopped'].set(key, drop)
    if (isLoss) link.lastLoss = drop
    else Object.assign(link, { wasLastStopped: true, lastStopUs: event.timeUs })
  }

  #onSynced({ node, upTo, timeUs, tookUs }: EventOf<'synced'>): void {
    const disk = this.disk(node)
    disk.lastSyncTookUs = timeUs - (disk.unsynced[0]?.timeUs ?? timeUs)
    disk.unsynced = disk.unsynced.filter(({ version }) => version > upTo)
    this.saved.syncsBlock = tookUs !== undefined
    if (!this.saved.syncsBlock) return
    const sync = { endUs: timeUs, tookUs: disk.lastSyncTookUs }
    for (const links of this.saved.links.values())
      for (const sent of links.get(node)?.inFlight.values() ?? []) sent.syncs.push(sync)
  }

  /** Forgets the node's writes and its messages in flight, for which a live run may never record an end. */
  #onCrashOrStart({ node }: EventOf<'crashed' | 'started'>): void {
    this.saved.disks.delete(node)
    for (const link of this.#linksOf(node)) link.inFlight.clear()
  }

  /** Restarts the clocks of the node's messages and writes, so that its pause is not mistaken for a slow link or disk. */
  #onResumed({ node, timeUs }: EventOf<'resumed'>): void {
    for (const link of this.#linksOf(node))
      for (const sent of link.inFlight.values()) Object.assign(sent, { timeUs, syncs: [] })
    const disk = this.disk(node)
    disk.unsynced = disk.unsynced.map((write) => ({ ...write, timeUs }))
  }

  #onInjected(event: EventOf<'injected'>): void {
    if (event.faultKind === 'byzantine' || event.faultKind === 'slow-node')
      this.saved.nodeFaults.set(event.fault, event)
  }

  #linksOf(node: NodeId): Link[] {
    return [...this.saved.links].flatMap(([from, links]) =>
      from === node ? [...links.values()] : (links.get(node) ?? []),
    )
  }

  link(from: Address, to: Address): Link {
    const links = this.saved.links.getOrInsertComputed(from, () => new Map())
    return links.getOrInsertComputed(to, unusedLink)
  }

  disk(node: NodeId): Disk {
    return this.saved.disks.getOrInsertComputed(node, () => ({ unsynced: [], lastSyncTookUs: 0 }))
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

export function txidOf(message: Message): string | null {
  return 'txid' in message && typeof message.txid === 'string' ? message.txid : null
}
