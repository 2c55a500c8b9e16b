/** How a protocol tells which nodes have a write on disk: for the curve of up-to-date nodes, and for a `WriteTrail`. */
import type { Json } from '../base/json.ts'
import type { DurableWrite } from '../model/durable.ts'
import type { Note } from '../model/effect.ts'
import type { NodeId } from '../model/identity.ts'
import type { Message } from '../model/message.ts'
import type { LoggedCommand } from './applied-logs.ts'
import type { EventOf, TraceEvent } from './event.ts'

export interface WriteListener {
  /**
   * From now on the replicas should hold another write. `isOn` is asked again as the disks change. It is true for a
   * node that need not hold this write.
   */
  expect(isOn: (node: NodeId) => boolean): void
  /** The node's disk may lack a write that it had. */
  lost(node: NodeId): void
  membersChanged(): void
  /** The trace no longer determines what the disks hold. */
  undetermined(): void
}

/**
 * The fate of a write once the replicas have caught up. `kept`: they have it, or a write that was meant to replace
 * it. `gone`: they lack it. `discarded`: last-writer-wins has dropped it for a write whose writer had not seen it.
 */
export type Retention = 'kept' | 'gone' | 'discarded'

export interface Survivors {
  /** The latest leader, if its disk is intact. */
  readonly leader: NodeId | null
  /** False for a node that is gone for good, or cannot read its disk. */
  readonly survives: (node: NodeId) => boolean
}

/** A protocol's fold over a full recording. */
export interface StoredWrites {
  /** The nodes that should hold writes, whether running or not. Without this, a run has no curve of up-to-date nodes. */
  members?(): readonly NodeId[]
  observe?(event: EventOf<'noted' | 'wrote'>): void
  /** A change to the node's disk has become durable. A row that was found damaged arrives as its deletion. */
  stored?(node: NodeId, write: DurableWrite): void
  wiped?(node: NodeId): void
  /** A client was told that its write has succeeded. */
  acknowledged?(write: LoggedCommand, result: Json): void
  /** For an acknowledged write, by the disks as they are now. Null leaves it to the final reads. */
  retentionOf?(write: LoggedCommand, survivors: Survivors): Retention | null
  /** Follows one write from its invocation on, whether or not it is ever acknowledged. */
  follow?(write: LoggedCommand): FollowedWrite
  /** If the note says that this read has merged the states of several nodes, those nodes. */
  readQuorum?(note: Note, read: LoggedCommand): readonly NodeId[] | null
}

export interface FollowedWrite {
  /** Receives the later events, apart from those of messages. */
  observe?(event: TraceEvent): void
  /** Whether the node's disk has the write now. Without this, only a commit is reported. */
  isOn?(node: NodeId): boolean
  /** `displaced`: something else is committed in its place. Omitted by a protocol that commits nothing. */
  decision?(): 'committed' | 'displaced' | null
  /** Whether a message between nodes carries the write, alone or within a larger state. Without this, no wrong read is explained. */
  isIn?(message: Message): boolean
  /** Its index in the log; null if it has none, or several. */
  entry?(): number | null
}

/** A value for each node's disk. It is made when it is first needed, and again after `delete`. */
export class PerDisk<T> extends Map<NodeId, T> {
  readonly #create: () => T

  constructor(create: () => T) {
    super()
    this.#create = create
  }

  of(node: NodeId): T {
    return this.getOrInsertComputed(node, () => this.#create())
  }
}
