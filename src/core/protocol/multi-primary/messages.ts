import type { Json } from '../../base/json.ts'
import type { Dot } from '../../model/crdt/dot-store.ts'
import type { Stamp } from '../../model/crdt/lww-register.ts'
import type { PnCounter } from '../../model/crdt/pn-counter.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { roleNotes, type NoteTableOf, type RoleNote } from '../../model/note.ts'
import type { VersionVector } from '../../model/algorithms/version-vector.ts'
import type { KeyReplica } from './merge.ts'
import { nodeOf } from './membership.ts'

/**
 * The id under which a node counts its updates, such as `n2@0`: the node and the time at which its disk was
 * initialized. A node that loses its disk also loses its counter, so it continues under a new id.
 */
export type Actor = string

/** An update's effect on one key. Each kind belongs to one replicated data type. */
export type Change =
  /** Last writer wins. `history`: the updates that led to this value, itself included. */
  | { readonly kind: 'write'; readonly value: Json; readonly stamp: Stamp; readonly history: VersionVector }
  /** Adds a sibling version, which replaces the versions that `covers` includes. */
  | { readonly kind: 'version'; readonly value: Json; readonly covers: VersionVector }
  /** The actor's own totals after the increment. */
  | { readonly kind: 'count'; readonly totals: PnCounter }
  | { readonly kind: 'add'; readonly element: Json }
  | { readonly kind: 'remove'; readonly dots: readonly Dot[] }

/** One update, identified by `actor` and `counter`. `deps` are its causal dependencies. */
export interface Update {
  readonly actor: Actor
  readonly counter: number
  readonly deps: VersionVector
  readonly key: string
  readonly change: Change
}

export type MultiPrimaryMessage =
  /** Sent once to every peer when the update is durable. Gossip repairs any loss. */
  | { readonly type: 'Update'; readonly update: Update }
  /** The sender's version vector. A Digest with `isAnswer` is not answered with another Digest. */
  | { readonly type: 'Digest'; readonly vector: VersionVector; readonly isAnswer: boolean }
  /**
   * Sent to a peer whose version vector is `base`. `copies` holds each key replica that has newer updates; together
   * they contain all updates in `vector`.
   */
  | {
      readonly type: 'State'
      readonly base: VersionVector
      readonly vector: VersionVector
      readonly copies: readonly { readonly key: string; readonly copy: KeyReplica }[]
    }

/**
 * An update in the client's terms, independent of the protocol. The checkers rebuild replicas from intents. For a
 * write, `over` is the update that it overwrites.
 */
export type Intent =
  | { readonly kind: 'write'; readonly value: Json; readonly stamp: Stamp; readonly over: Dot | null }
  | { readonly kind: 'version'; readonly value: Json; readonly covers: VersionVector }
  | { readonly kind: 'count'; readonly by: number }
  | { readonly kind: 'add'; readonly element: Json }
  | { readonly kind: 'remove'; readonly dots: readonly Dot[] }

/** The notes recorded in the trace. */
export type MultiPrimaryNote =
  | RoleNote
  | { readonly kind: 'restored'; readonly actor: Actor; readonly keys: number; readonly isNew: boolean }
  | {
      readonly kind: 'updated'
      readonly dot: Dot
      readonly key: string
      readonly client: ClientId
      readonly seq: number
      readonly deps: VersionVector
      readonly intent: Intent
    }
  /** An acknowledged update of this node was overwritten by a writer that had not read it. */
  | {
      readonly kind: 'overwritten'
      readonly key: string
      readonly dot: Dot
      readonly value: Json
      readonly by: Dot
      readonly byValue: Json
      /** False if the overwritten update was written after the winner, but has an earlier timestamp. */
      readonly isConcurrent: boolean
    }
  /** Concurrent versions are now kept as siblings. */
  | { readonly kind: 'siblings'; readonly key: string; readonly values: readonly Json[] }
  | { readonly kind: 'caught-up'; readonly from: NodeId; readonly updates: number }

export type NoteOf<K extends MultiPrimaryNote['kind']> = MultiPrimaryNote & { readonly kind: K }

/** A dot for display: the node and the counter, without the disk's creation time. */
export function dotText(dot: Dot): string {
  const [actor, counter] = dot.split('#')
  return `${nodeOf(actor!)}#${counter}`
}

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  restored: { actor: 'text', keys: 'number', isNew: 'flag' },
  updated: { dot: 'text', key: 'text', client: 'text', seq: 'number' },
  overwritten: { key: 'text', dot: 'text', by: 'text', isConcurrent: 'flag' },
  siblings: { key: 'text' },
  'caught-up': { from: 'text', updates: 'number' },
} satisfies NoteTableOf<MultiPrimaryNote>
