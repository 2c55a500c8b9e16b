import type { Note } from './effect.ts'
import type { NodeId } from './identity.ts'

/** The one fact that every protocol tells in the same shape: a node took a role. Light recordings keep it. */
export interface RoleNote extends Note {
  readonly kind: 'role'
  /** Key of the role's word. */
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
 * A node cannot go on with something until it hears from others: a transaction in doubt, for example.
 * `unblocked` ends it for the same `about`. Measures and labs read these; a protocol may note more in its own words.
 */
export interface BlockedNote extends Note {
  readonly kind: 'blocked' | 'unblocked'
  /** What it is about: a transaction id. */
  readonly about: string
  /** With `unblocked`, where the protocol knows it: for how long, from before `blocked` was said. */
  readonly forUs?: number
}

export function isBlockedNote(note: Note): note is BlockedNote {
  return note.kind === 'blocked' || note.kind === 'unblocked'
}

/** A node refused an operator command about `node`. Light recordings keep it. */
export interface RefusalNote extends Note {
  readonly kind: 'changeRefused' | 'refused'
  readonly node: NodeId
  readonly reason: string
}

export function isRefusalNote(note: Note): note is RefusalNote {
  return (
    (note.kind === 'changeRefused' || note.kind === 'refused') &&
    'node' in note &&
    typeof note.node === 'string' &&
    'reason' in note &&
    typeof note.reason === 'string'
  )
}

/** The plain fields of every kind of note that a system writes: whoever asks a trace for notes is held against them. */
export interface NoteTable {
  readonly [kind: string]: { readonly [field: string]: 'number' | 'text' | 'flag' }
}

/** The table that belongs to a union of notes: all its kinds, and of each all the fields that are no lists or objects. */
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

/** The part of the table that every system has. */
export const roleNotes = {
  role: { role: 'text', leads: 'flag', epoch: 'number' },
} satisfies NoteTableOf<RoleNote>

/** A node has found that many damaged rows at its start, and fetches them from others; `whole`: it has them all. */
export type RepairNote = { readonly kind: 'repairing'; readonly rows: number } | { readonly kind: 'whole' }

export function isRepairNote(note: Note): note is RepairNote {
  return note.kind === 'repairing' || note.kind === 'whole'
}

/** The part of the table that every system has which repairs. */
export const repairNotes = { repairing: { rows: 'number' }, whole: {} } satisfies NoteTableOf<RepairNote>
