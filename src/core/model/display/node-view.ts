import type { Json } from '../../base/json.ts'
import type { ClientId, NodeId } from '../identity.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import type { NodeFace } from './node-face.ts'

/** The shape in which the topology draws a role. The label comes from `role`. */
export type RoleShape = 'leader' | 'candidate' | 'follower' | 'learner' | 'blocked' | 'outside'

/**
 * The kind of rows in a node's log: ordered `entries`, `transactions` with an outcome, or `keys` with a version each.
 */
export interface LogKind {
  readonly holds: 'entries' | 'transactions' | 'keys'
  /** The disk tables that store these rows under the same key. A row in none of them is lost in a crash. */
  readonly tables?: readonly string[]
  /** The tables keep a row only until it is decided. */
  readonly isKeptWhileOpen?: true
}

/** One row of a node's log: an entry, a transaction or a key. */
export interface LogRow {
  readonly index: number | string
  /** Term, ballot or state, as text. */
  readonly epoch: string
  /** How far the entry has come within its epoch, such as `prepared`. */
  readonly phase?: string
  readonly text: string
  /** The client's request that the row holds, with its operation in full and in a few characters. */
  readonly request?: {
    readonly client: ClientId
    readonly seq: number
    readonly text: string
    readonly brief: string
  }
  readonly status: 'tentative' | 'decided' | 'applied'
  /** Set if a transaction has released its locks, and the row does not tell whether it succeeded. */
  readonly isReleased?: true
  /** Set if the row is not yet durable. */
  readonly isVolatile?: true
}

export type RequestCells = Pick<LogRow, 'text' | 'request'>

/** A node's state for display, in the same shape for every protocol. */
export interface NodeView {
  /** The role's catalogue key, for example `raft.role.leader`. */
  readonly role: string
  readonly shape: RoleShape
  /** True for the node that selectors call leader or coordinator. Two nodes may both believe it: the higher epoch wins. */
  readonly leads: boolean
  /** The term or ballot as an increasing number; 0 if the protocol has none. */
  readonly epoch: number
  /** The epoch in the paper's notation: `term 4`, `ballot 3.n2`; null if there is none. */
  readonly epochText: CatalogueText | null
  /** The leader, as far as this node knows. */
  readonly leader: NodeId | null
  /** The decided and total length of the log. */
  readonly progress: { readonly decided: number; readonly length: number }
  /** A few labelled facts for the State tab, label first. Labels are catalogue keys, and so is a value with `isKey`. */
  readonly facts: readonly { readonly label: string; readonly value: string; readonly isKey?: boolean }[]
  /** The end of the log, oldest first, at most 50 rows. */
  readonly log: readonly LogRow[]
  /** The entries that this incarnation knew to be committed, and has deleted. Only an injected bug or a lost disk leads there. */
  readonly overwritten?: readonly { readonly index: number; readonly epoch: number }[]
  /** The reason why the node is blocked; null if it is not. */
  readonly trouble: CatalogueText | null
  /** The application state, for the State tab: key → value. See `abbreviateStore`. */
  readonly store: { readonly [key: string]: Json }
  /** The node's points on a hash ring (at most 64, as fractions of the circle) and its share of the keys. */
  readonly ring?: { readonly points: readonly number[]; readonly share: number }
  /** The peers that this node's failure detector suspects, if it runs one. */
  readonly suspects?: readonly Suspicion[]
  /** The locks that this node believes it holds. */
  readonly locks?: readonly HeldLock[]
  /** The workers that hold a lock according to this node of a lock service. */
  readonly grantees?: readonly NodeId[]
  /** Added for display, if the protocol has one. Read it through `faceOf`. */
  readonly face?: NodeFace
}

export interface HeldLock {
  readonly name: string
  /** The fencing token; 0 if the lock service issues none. */
  readonly token: number
  /** When the lease ends, by the holder's own clock. */
  readonly leaseUntilUs: number
}

/** A suspected peer and the suspicion level, in the detector's own scale. */
export interface Suspicion {
  readonly node: NodeId
  readonly level: number
  readonly state: 'suspect' | 'dead'
}

const shownMax = 100

/**
 * A state for display, abbreviated to its first values and a count of the rest, because it is sent about 20 times a
 * second.
 */
export function abbreviateStore<V extends Json>(
  values: ReadonlyMap<string, V>,
): { readonly [key: string]: V | string } {
  if (values.size <= shownMax) return Object.fromEntries(values)
  const shown: { [key: string]: V } = {}
  let remaining = shownMax
  for (const [key, value] of values) {
    if (remaining-- === 0) break
    shown[key] = value
  }
  return { ...shown, '…': `+${values.size - shownMax}` }
}
