import type { Dot, Siblings } from '../../model/algorithms/dotted-versions.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { KeyDigest } from '../../model/algorithms/merkle-tree.ts'
import { repairNotes, roleNotes, type NoteTableOf, type RepairNote, type RoleNote } from '../../model/note.ts'
import type { Operation, Reply } from '../../model/operation.ts'
import type { VersionVector } from '../../model/algorithms/version-vector.ts'

/** The reason for a Store message: a client's write, a read repair or a hinted handoff. */
export type StorePurpose = 'write' | 'repair' | 'handoff'

/**
 * `id` identifies the coordinator's pending operation; null if no response is awaited. `hintFor` is the intended
 * replica when a substitute receives the versions.
 */
export type DynamoMessage =
  /** A node that is not a replica of the key asks a replica to coordinate. */
  | {
      readonly type: 'Forward'
      readonly client: ClientId
      readonly seq: number
      readonly operation: Operation
    }
  /** The coordinator's reply to a forwarded request. */
  | { readonly type: 'Answer'; readonly client: ClientId; readonly seq: number; readonly reply: Reply }
  | {
      readonly type: 'Store'
      readonly id: string | null
      readonly key: string
      readonly versions: Siblings
      readonly hintFor: NodeId | null
      readonly purpose: StorePurpose
    }
  | {
      readonly type: 'Stored'
      readonly id: string | null
      readonly key: string
      readonly dots: readonly Dot[]
      readonly hintFor: NodeId | null
      readonly purpose: StorePurpose
    }
  | { readonly type: 'Get'; readonly id: string; readonly key: string }
  /** `lacks` is set if the sender's replica is damaged, and is the causal context of its lost versions. */
  | {
      readonly type: 'Got'
      readonly id: string
      readonly key: string
      readonly versions: Siblings
      readonly lacks?: VersionVector
    }
  /** Hashes of Merkle tree nodes over the keys that both replicate: the root first, then the differing subtrees. */
  | { readonly type: 'Tree'; readonly hashes: readonly (readonly [node: number, hash: string])[] }
  /** All keys of the leaves that differ. */
  | { readonly type: 'Leaves'; readonly leaves: readonly number[]; readonly digests: readonly KeyDigest[] }
  /** All versions of the keys that differ. With `isAnswer`, the other side's versions of the same keys. */
  | {
      readonly type: 'Exchange'
      readonly keys: readonly (readonly [key: string, versions: Siblings])[]
      readonly isAnswer: boolean
    }

export type MessageOf<T extends DynamoMessage['type']> = DynamoMessage & { readonly type: T }

/**
 * The notes recorded in the trace. `list` is the preference list that the coordinator used, `by` the nodes that
 * answered.
 */
export type DynamoNote =
  | RoleNote
  | RepairNote
  | { readonly kind: 'began'; readonly id: string; readonly key: string; readonly list: readonly NodeId[] }
  /** Enough replicas are durable, apart from the coordinator's own, for which the reply waits. */
  | {
      readonly kind: 'stored'
      readonly id: string
      readonly key: string
      readonly dot: Dot
      readonly by: readonly NodeId[]
    }
  | {
      readonly kind: 'read'
      readonly id: string
      readonly key: string
      readonly by: readonly NodeId[]
      readonly versions: Siblings
    }
  /** A write for the replica `owner` was sent to the substitute `at`. */
  | { readonly kind: 'hinted'; readonly key: string; readonly owner: NodeId; readonly at: NodeId }
  /** The replica `owner` acknowledged a hint, which the substitute then deleted. */
  | { readonly kind: 'handedOff'; readonly key: string; readonly owner: NodeId }
  /** Read repair sent the missing versions to these nodes. */
  | { readonly kind: 'repaired'; readonly key: string; readonly nodes: readonly NodeId[] }
  /** The node began to suspect the peer `about`, which did not respond in time. */
  | { readonly kind: 'doubted'; readonly about: NodeId }
  /** The node sent the peer the root of the Merkle tree over the keys that both replicate. */
  | { readonly kind: 'offered'; readonly peer: NodeId; readonly root: string }
  /** The peer offered the same root as this node has. */
  | { readonly kind: 'agreed'; readonly peer: NodeId; readonly root: string }
  /** Versions came from a peer whose tree differed; they are merged in. */
  | { readonly kind: 'exchanged'; readonly peer: NodeId; readonly keys: readonly string[] }
  /**
   * A repair failed: no node has the versions that the coordinator `actor` created from counter value `count` on.
   * `isLost` is true if such a version may have been acknowledged.
   */
  | {
      readonly kind: 'gaveUp'
      readonly key: string
      readonly actor: NodeId
      readonly count: number
      readonly isLost: boolean
    }

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  ...repairNotes,
  began: { id: 'text', key: 'text' },
  stored: { id: 'text', key: 'text' },
  read: { id: 'text', key: 'text' },
  hinted: { key: 'text', owner: 'text', at: 'text' },
  handedOff: { key: 'text', owner: 'text' },
  repaired: { key: 'text' },
  doubted: { about: 'text' },
  offered: { peer: 'text', root: 'text' },
  agreed: { peer: 'text', root: 'text' },
  exchanged: { peer: 'text' },
  gaveUp: { key: 'text', actor: 'text', count: 'number', isLost: 'flag' },
} satisfies NoteTableOf<DynamoNote>
