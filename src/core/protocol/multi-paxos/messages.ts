import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { Ballot } from '../../model/algorithms/ballot.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { repairNotes, roleNotes, type NoteTableOf, type RepairNote, type RoleNote } from '../../model/note.ts'
import type { Operation } from '../../model/operation.ts'

/** A slot's value: a client's command, or null for the no-op that fills a gap. */
export type Command = {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
} | null

/** A client never reuses a sequence number, so the pair identifies the operation. */
export type CommandId = { readonly client: ClientId; readonly seq: number } | null

export function sameCommand(a: CommandId, b: CommandId): boolean {
  if (a === null || b === null) return a === b
  return a.client === b.client && a.seq === b.seq
}

/**
 * Compares whole commands. Invariants need this, because a Byzantine proposer may send different operations under the
 * same id.
 */
export function equalCommands(a: Command, b: Command): boolean {
  return a === b || (sameCommand(a, b) && canonicalJson(a) === canonicalJson(b))
}

/** An acceptor's last vote for a slot. With ballot null, it is a value known to be chosen. */
export type Vote = { readonly ballot: Ballot | null; readonly command: Command }
export type ReportedVote = Vote & { readonly slot: number }

/** The identifier of a vote whose row is damaged. */
export type VoteId = { readonly ballot: Ballot | null; readonly command: CommandId }

/**
 * Slots count from 1. `chosenUpTo`: every slot up to here is chosen, and the sender has executed it. In Accept and
 * Heartbeat it excludes slots that the receiver cannot have yet. `commands[i]` is for slot `fromSlot + i`.
 */
export type PaxosMessage =
  /** Asks whether the receiver has lost its leader too. A pre-vote changes no ballot, and only a grant is answered. */
  | { readonly type: 'PreVote' }
  | { readonly type: 'PreVoteGranted'; readonly promised: Ballot | null }
  | { readonly type: 'Prepare'; readonly ballot: Ballot; readonly fromSlot: number }
  | {
      readonly type: 'Promise'
      readonly ballot: Ballot
      readonly fromSlot: number
      readonly chosenUpTo: number
      /** Everything held for slots at or above `fromSlot` and above `chosenUpTo`, in rising order of slot. */
      readonly votes: readonly ReportedVote[]
    }
  | {
      readonly type: 'Accept'
      readonly ballot: Ballot
      readonly fromSlot: number
      readonly commands: readonly Command[]
      readonly chosenUpTo: number
    }
  | {
      readonly type: 'Accepted'
      readonly ballot: Ballot
      readonly fromSlot: number
      readonly toSlot: number
      readonly chosenUpTo: number
    }
  /** An acceptor's rejection of a Prepare, Accept or Heartbeat with `ballot`, because it has promised a higher one. */
  | { readonly type: 'Nack'; readonly ballot: Ballot; readonly promised: Ballot }
  | {
      readonly type: 'Heartbeat'
      readonly ballot: Ballot
      /** Increases with every heartbeat round. A response confirms the leadership at the start of that round. */
      readonly round: number
      readonly chosenUpTo: number
      /** The slot up to which every replica has executed. */
      readonly executedByAll: number
    }
  | {
      readonly type: 'HeartbeatAck'
      readonly ballot: Ballot
      readonly round: number
      readonly chosenUpTo: number
    }
  /** Requests the chosen commands from `fromSlot` on. */
  | { readonly type: 'Learn'; readonly fromSlot: number }
  | {
      readonly type: 'Chosen'
      readonly fromSlot: number
      readonly commands: readonly Command[]
      readonly chosenUpTo: number
    }
  | {
      readonly type: 'Snapshot'
      readonly slot: number
      readonly store: Json
      readonly sessions: Json
      readonly chosenUpTo: number
    }
  /** A Learn that also requests the votes for these damaged slots. */
  | { readonly type: 'RepairRequest'; readonly fromSlot: number; readonly slots: readonly number[] }
  | { readonly type: 'RepairResponse'; readonly votes: readonly ReportedVote[] }

export type MessageOf<T extends PaxosMessage['type']> = PaxosMessage & { readonly type: T }

/** Notes for the trace. `executed` shares the commands instead of copying them, so that noting is cheap. */
export type PaxosNote =
  | RoleNote
  | RepairNote
  | { readonly kind: 'restored'; readonly executed: number; readonly votes: number }
  | { readonly kind: 'suspected'; readonly leader: NodeId | null; readonly ballot: Ballot }
  | { readonly kind: 'preempted'; readonly ballot: Ballot; readonly by: Ballot }
  | { readonly kind: 'quorumLost'; readonly ballot: Ballot }
  /** A new leader proposed the reported votes again for these slots. */
  | { readonly kind: 'adopted'; readonly ballot: Ballot; readonly slots: readonly number[] }
  /** The leader proposed no-ops for these slots. */
  | { readonly kind: 'filled'; readonly ballot: Ballot; readonly slots: readonly number[] }
  | { readonly kind: 'executed'; readonly slots: readonly number[]; readonly commands: readonly Command[] }
  | { readonly kind: 'snapshotTaken'; readonly slot: number; readonly clearedUpTo: number }
  | { readonly kind: 'snapshotInstalled'; readonly slot: number; readonly from: NodeId }
  /** The node rejected an operator command. */
  | { readonly kind: 'declined'; readonly command: string }

/** The tags of the persist effects whose completion the node waits for. */
export type DoneTag =
  | { readonly kind: 'promised'; readonly round: number }
  | { readonly kind: 'voted'; readonly round: number; readonly fromSlot: number; readonly toSlot: number }

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  ...repairNotes,
  restored: { executed: 'number', votes: 'number' },
  suspected: { leader: 'text' },
  preempted: {},
  quorumLost: {},
  adopted: {},
  filled: {},
  executed: {},
  snapshotTaken: { slot: 'number', clearedUpTo: 'number' },
  snapshotInstalled: { slot: 'number', from: 'text' },
  declined: { command: 'text' },
} satisfies NoteTableOf<PaxosNote>
