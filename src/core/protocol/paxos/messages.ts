import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import { roleNotes, type NoteTableOf, type RoleNote } from '../../model/note.ts'

/** An accepted proposal. */
export type Vote = { readonly ballot: Ballot; readonly value: Json }

export function sameVote(a: Vote, b: Vote): boolean {
  return compareBallots(a.ballot, b.ballot) === 0 && sameValue(a.value, b.value)
}

export function sameValue(a: Json, b: Json): boolean {
  return canonicalJson(a) === canonicalJson(b)
}

export type Decided = { readonly key: string; readonly value: Json }

/** `key` names the decree. Each decree is a separate Paxos instance. */
export type PaxosMessage =
  | { readonly type: 'Prepare'; readonly key: string; readonly ballot: Ballot }
  /** `vote`: the acceptor's vote with the highest ballot so far. */
  | { readonly type: 'Promise'; readonly key: string; readonly ballot: Ballot; readonly vote: Vote | null }
  | { readonly type: 'Accept'; readonly key: string; readonly ballot: Ballot; readonly value: Json }
  /** Sent to the learners. */
  | { readonly type: 'Accepted'; readonly key: string; readonly ballot: Ballot; readonly value: Json }
  /** An acceptor's rejection of a Prepare or Accept with `ballot`, because it has promised a higher one. */
  | { readonly type: 'Nack'; readonly key: string; readonly ballot: Ballot; readonly promised: Ballot }
  /** Asks a learner for the chosen value, and an acceptor for its vote. */
  | { readonly type: 'Query'; readonly key: string }
  /** Asks a learner for all that it has learned after its first `after` decrees. */
  | { readonly type: 'Pull'; readonly after: number }
  /** A learner's chosen values. `upTo`: it answers a Pull up to here; null if it is not a response. */
  | { readonly type: 'Chosen'; readonly decrees: readonly Decided[]; readonly upTo: number | null }

export type MessageOf<T extends PaxosMessage['type']> = PaxosMessage & { readonly type: T }

/** The notes recorded in the trace. */
export type PaxosNote =
  | RoleNote
  | { readonly kind: 'restored'; readonly promises: number; readonly learned: number }
  | { readonly kind: 'prepared'; readonly key: string; readonly ballot: Ballot }
  | { readonly kind: 'adopted'; readonly key: string; readonly ballot: Ballot; readonly vote: Vote }
  /** The proposer learned of a higher ballot before its own succeeded. */
  | { readonly kind: 'preempted'; readonly key: string; readonly ballot: Ballot; readonly by: Ballot }
  | { readonly kind: 'learned'; readonly key: string; readonly value: Json }

/** The message that a node delivers to itself once a write is durable. */
export type DoneTag = MessageOf<'Promise'> | MessageOf<'Accepted'>

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  restored: { promises: 'number', learned: 'number' },
  prepared: { key: 'text' },
  adopted: { key: 'text' },
  preempted: { key: 'text' },
  learned: { key: 'text' },
} satisfies NoteTableOf<PaxosNote>
