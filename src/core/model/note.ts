import type { Note } from './effect.ts'
import type { ClientId, NodeId } from './identity.ts'

/** A role change, which every protocol notes in this shape. Light recordings keep it. */
export interface RoleNote extends Note {
  readonly kind: 'role'
  /** The role's catalogue key. */
  readonly role: string
  /** True when the node now believes that it leads (leader, distinguished proposer, coordinator). */
  readonly leads: boolean
  /** Term or ballot number; 0 where the protocol has none. */
  readonly epoch: number
}

export function isRoleNote(note: Note): note is RoleNote {
  return note.kind === 'role'
}

/**
 * A node is blocked until it hears from others, for example on an in-doubt transaction. `unblocked` with the same
 * `about` ends that. Metrics and labs read these notes; a protocol may add its own.
 */
export interface BlockedNote extends Note {
  readonly kind: 'blocked' | 'unblocked'
  /** The subject, such as a transaction id. */
  readonly about: string
  /** With `unblocked`, the total wait if the protocol knows it, including the time before `blocked` was noted. */
  readonly forUs?: number
}

export function isBlockedNote(note: Note): note is BlockedNote {
  return note.kind === 'blocked' || note.kind === 'unblocked'
}

/**
 * The notes of a protocol for atomic commitment that the bank's checker reads. `began`: a transaction serves the
 * client's operation with the number `seq`. `decided`: a node has reached a decision on it.
 */
export type TransactionNote = { readonly txid: string } & (
  | { readonly kind: 'began'; readonly client: ClientId; readonly seq: number }
  | { readonly kind: 'decided'; readonly decision: 'commit' | 'abort' }
)

export function isTransactionNote(note: Note): note is TransactionNote {
  return (note.kind === 'began' || note.kind === 'decided') && 'txid' in note
}

/** All owners have reported a rebalancing, which moved `moved` of their `keys`. */
interface RebalancedNote extends Note {
  readonly kind: 'measured'
  readonly keys: number
  readonly moved: number
}

export function isRebalancedNote(note: Note): note is RebalancedNote {
  return note.kind === 'measured' && 'keys' in note && 'moved' in note
}

/** A node has adopted a set of voters. `outgoing` is empty except during a joint change. */
interface VotersNote extends Note {
  readonly kind: 'configured'
  readonly configuration: { readonly voters: readonly NodeId[]; readonly outgoing: readonly NodeId[] }
}

export function isVotersNote(note: Note): note is VotersNote {
  if (note.kind !== 'configured') return false
  const { configuration } = note as Partial<VotersNote>
  return [configuration?.voters, configuration?.outgoing].every((list) => Array.isArray(list))
}

/** A node refused an operator command about `node`. Light recordings keep it. */
export interface CommandRejectedNote extends Note {
  readonly kind: 'changeRefused' | 'refused'
  readonly node: NodeId
  readonly reason: string
}

export function isCommandRejectedNote(note: Note): note is CommandRejectedNote {
  return (
    (note.kind === 'changeRefused' || note.kind === 'refused') &&
    'node' in note &&
    typeof note.node === 'string' &&
    'reason' in note &&
    typeof note.reason === 'string'
  )
}

/** The scalar fields of each kind of note that a protocol writes. Trace queries are validated against it. */
export interface NoteTable {
  readonly [kind: string]: { readonly [field: string]: 'number' | 'text' | 'flag' }
}

/** The table for a union of notes: each kind with its scalar fields. */
export type NoteTableOf<N extends Note> = {
  readonly [K in N['kind']]: PlainFields<NoteOfKind<N, K>>
}

type NoteOfKind<N extends Note, K> = N extends { readonly kind: infer Kinds }
  ? K extends Kinds
    ? N
    : never
  : never

type PlainFields<N> = {
  readonly [
    F in keyof N as F extends 'kind' ? never : [PlainType<N[F]>] extends [never] ? never : F
  ]-?: PlainType<N[F]>
}

type PlainType<T> = [NonNullable<T>] extends [number]
  ? 'number'
  : [NonNullable<T>] extends [string]
    ? 'text'
    : [NonNullable<T>] extends [boolean]
      ? 'flag'
      : never

/** The notes that every protocol has. */
export const roleNotes = {
  role: { role: 'text', leads: 'flag', epoch: 'number' },
} satisfies NoteTableOf<RoleNote>

/**
 * `repairing`: the node found this many damaged rows at startup and fetches them from peers. `whole`: the repair is
 * complete.
 */
export type RepairNote = { readonly kind: 'repairing'; readonly rows: number } | { readonly kind: 'whole' }

/** The outcome for a key's fragment, in a protocol that repairs keys one by one. */
type FragmentNote = { readonly kind: 'corrupt' | 'rebuilt' | 'unrecoverable'; readonly key: string }

export function isFragmentNote(note: Note): note is FragmentNote {
  return note.kind === 'corrupt' || note.kind === 'rebuilt' || note.kind === 'unrecoverable'
}

/** The notes with which a node gives up entries of its log. */
export const discardNotes: readonly string[] = ['truncated', 'discarded']

export function isDiscardNote(note: Note): boolean {
  return discardNotes.includes(note.kind)
}

export function isRepairNote(note: Note): note is RepairNote {
  return note.kind === 'repairing' || note.kind === 'whole'
}

/** The notes of every protocol that repairs its disk. */
export const repairNotes = { repairing: { rows: 'number' }, whole: {} } satisfies NoteTableOf<RepairNote>
