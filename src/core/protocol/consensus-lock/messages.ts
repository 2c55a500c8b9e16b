import type { ClientId, NodeId } from '../../model/identity.ts'
import { roleNotes, type NoteTableOf, type RoleNote } from '../../model/note.ts'
import type { GroupMessage, GroupNote } from '../_parts/nested.ts'
import type { RaftMessage } from '../raft/machine.ts'

/** A worker's session with the lock service: the worker and its session number, such as `n5/2`. */
export type SessionId = string

/** A worker's request, which the lock service applies through its log. */
export type LockRequest =
  | { readonly kind: 'keepAlive'; readonly session: SessionId; readonly at: number }
  | { readonly kind: 'acquire'; readonly session: SessionId; readonly lock: string; readonly request: number }
  | { readonly kind: 'release'; readonly session: SessionId; readonly lock: string; readonly token: number }

/** A lock grant: its holder and its fencing token. */
export interface Grant {
  readonly lock: string
  readonly session: SessionId
  readonly token: number
  /** The number of the session's request that this grant answers. */
  readonly request: number
}

export type LockMessage =
  | GroupMessage<'Raft', RaftMessage>
  /**
   * A request to a member of the lock service. A member that is not the leader forwards it, at most once (`passed`).
   */
  | { readonly type: 'Ask'; readonly request: LockRequest; readonly from: NodeId; readonly passed?: true }
  /** `at` is the worker's clock when it sent the keep-alive that this answers. */
  | { readonly type: 'KeptAlive'; readonly session: SessionId; readonly at: number; readonly by: NodeId }
  | { readonly type: 'Expired'; readonly session: SessionId; readonly by: NodeId }
  | { readonly type: 'Granted'; readonly grant: Grant; readonly by: NodeId }
  | { readonly type: 'Released'; readonly lock: string; readonly token: number; readonly by: NodeId }
  /** A request to the resource; `id` matches the response to it. Token 0 marks a client's read without a lock. */
  | { readonly type: 'Read'; readonly id: string; readonly key: string; readonly token: number }
  | { readonly type: 'Write'; readonly key: string; readonly token: number; readonly value: number }
  | {
      readonly type: 'Value'
      readonly id: string
      readonly key: string
      readonly token: number
      readonly value: number
    }
  | { readonly type: 'Written'; readonly key: string; readonly token: number; readonly value: number }
  | { readonly type: 'Fenced'; readonly key: string; readonly token: number; readonly highest: number }

export type MessageOf<T extends LockMessage['type']> = LockMessage & { readonly type: T }

/** An outcome of applying the lock service's log. Every replica notes it. */
export type AppliedNote =
  | (Grant & { readonly kind: 'granted' })
  | {
      readonly kind: 'released'
      readonly by: SessionId
      readonly lock: string
      readonly holder: SessionId
      readonly token: number
    }
  | {
      readonly kind: 'expired'
      readonly session: SessionId
      readonly clockMs: number
      /** The log time of the session's last keep-alive. */
      readonly keptMs: number
      /** The worker's next session, which ended this one early; null if the session timed out. */
      readonly successor: SessionId | null
    }
  /** `oldestMs`: the last keep-alive of the session that has been silent for longest. */
  | { readonly kind: 'ticked'; readonly clockMs: number; readonly oldestMs: number }

export type LockNote =
  | RoleNote
  | GroupNote
  | AppliedNote
  /** This replica became the leader of the lock service. */
  | { readonly kind: 'tookOver'; readonly term: number }
  /** The resource accepted a write (`wrote`) or rejected a stale token (`fenced`). */
  | { readonly kind: 'wrote'; readonly key: string; readonly token: number; readonly value: number }
  | { readonly kind: 'fenced'; readonly key: string; readonly token: number; readonly highest: number }
  /** The resource returned a value to a lock holder. */
  | { readonly kind: 'shown'; readonly key: string; readonly token: number }
  /**
   * A worker believes that it holds a lock until `untilUs` on its own clock (`holds`), or stops believing so (`letGo`).
   */
  | { readonly kind: 'holds'; readonly lock: string; readonly token: number; readonly untilUs: number }
  | { readonly kind: 'letGo'; readonly lock: string; readonly token: number }
  /** A worker uses its lock at `nowUs` on its own clock. */
  | {
      readonly kind: 'used'
      readonly lock: string
      readonly token: number
      readonly nowUs: number
      readonly untilUs: number
    }
  /** The service reported that the worker's session has expired. */
  | { readonly kind: 'sessionLost'; readonly session: SessionId }
  /** The worker gave up its session because the service did not respond. */
  | { readonly kind: 'sessionAbandoned'; readonly session: SessionId }
  /** The worker gave up a client's increment because it lost the lock. */
  | { readonly kind: 'abandoned'; readonly client: ClientId; readonly seq: number; readonly key: string }

/** The types of each note's scalar fields. */
export const notes = {
  ...roleNotes,
  group: { group: 'text' },
  granted: { lock: 'text', session: 'text', token: 'number', request: 'number' },
  released: { by: 'text', lock: 'text', holder: 'text', token: 'number' },
  expired: { session: 'text', clockMs: 'number', keptMs: 'number', successor: 'text' },
  ticked: { clockMs: 'number', oldestMs: 'number' },
  tookOver: { term: 'number' },
  wrote: { key: 'text', token: 'number', value: 'number' },
  fenced: { key: 'text', token: 'number', highest: 'number' },
  shown: { key: 'text', token: 'number' },
  holds: { lock: 'text', token: 'number', untilUs: 'number' },
  letGo: { lock: 'text', token: 'number' },
  used: { lock: 'text', token: 'number', nowUs: 'number', untilUs: 'number' },
  sessionLost: { session: 'text' },
  sessionAbandoned: { session: 'text' },
  abandoned: { client: 'text', seq: 'number', key: 'text' },
} satisfies NoteTableOf<LockNote>
