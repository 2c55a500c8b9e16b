/**
 * A wait chain explains why a request is unanswered. Each step says what one node is waiting for, and names its sources: the
 * nodes that could supply that. The last step names the obstacles, such as a crash, that keep its sources from doing so.
 */
import type { Address, ClientId, NodeId } from '../identity.ts'
import type { Operation } from '../operation.ts'
import type { Reason, Wait } from '../wait.ts'

/** The facts of a trace that keep a node from supplying what another lacks, in the order in which they are stated. */
export const obstacles = [
  'down',
  'paused',
  'byzantine',
  'partition',
  'message-loss',
  'slow-disk',
  'slow-node',
  'slow-link',
] as const

export type Obstacle = (typeof obstacles)[number]

/** The other obstacles only lose or delay some of a node's messages. */
export function stopsAllMessages(obstacle: Obstacle | null): boolean {
  return obstacle === 'down' || obstacle === 'paused' || obstacle === 'byzantine' || obstacle === 'partition'
}

/** A node that could end a wait. The waiting node itself stands for its disk. */
export interface ChainSource {
  readonly node: NodeId
  /** Null if the trace shows none. */
  readonly obstacle: Obstacle | null
  /** Over a slow link, the time that the last message in each direction took together. */
  readonly roundTripUs?: number
  /** It has an obstacle, but the wait can do without it. */
  readonly isSpare?: true
}

export interface ChainStep extends Pick<Wait, 'kind' | 'text' | 'count' | 'rule'> {
  /** The client, if no node that it has asked states a wait. */
  readonly node: Address
  readonly sources: readonly ChainSource[]
  /** The reason that the wait declares. A run of 0.9.0 has none. */
  readonly reason?: Reason
  /** A needed source has an obstacle, and a timeout will end the wait if that stays. */
  readonly timesOut?: true
  /** A needed message was dropped by a crash or a partition that is over, and has not been sent again. */
  readonly awaitsResend?: true
  /** For a follower, when the last message of its leader arrived. */
  readonly heardUs?: number
}

/** At least one step. Each further step is the wait of a source of the one before, or of its lock's holder. */
export type WaitChain = readonly ChainStep[]

export const chainLengthMax = 4

/** A failed request is still shown as its client's wait for this long. One that is refused at once would never be seen. */
export const failureShownUs = 2_000_000

/** The kinds of step that the common code makes where no node states a wait. */
export const clientWaitPrefix = 'client.'

export interface WaitQuery {
  readonly timeUs: number
  /** No later event counts. */
  readonly seq?: number
  /** A client is overdue after this long. */
  readonly deadlineMs: number
}

/** Asks what a node that is in doubt about a transaction waits for. */
export interface DoubtQuery extends WaitQuery {
  readonly node: NodeId
  readonly txid: string
  /** When it said that it was in doubt. */
  readonly sinceUs: number
}

export interface WaitingRequest {
  readonly client: ClientId
  readonly seq: number
  readonly operation: Operation
  readonly sinceUs: number
  /** When it ended without an answer; null while it is open. */
  readonly failedUs: number | null
  readonly chain: WaitChain
}

/** The one wait that a run of 0.9.0 has stored. */
export interface LargestWait {
  /** The example's request and time. */
  readonly client: ClientId
  readonly seq: number
  readonly atUs: number
  readonly chain: WaitChain
  /** Its part of the late requests' time. Null if the run was too long to be sampled to its end. */
  readonly share: number | null
}

export function isClientWait(chain: WaitChain): boolean {
  return chain[0]!.kind.startsWith(clientWaitPrefix)
}

/** The sources that have an obstacle. Only the last step has any. */
export function blockedSources(chain: WaitChain): (ChainSource & { readonly obstacle: Obstacle })[] {
  return chain
    .at(-1)!
    .sources.flatMap(({ obstacle, ...rest }) => (obstacle === null ? [] : { ...rest, obstacle }))
}

/** Equal for chains that end in the same condition and obstacles, whichever nodes and requests they are about. */
export function chainKind(chain: WaitChain): string {
  const found = new Set(blockedSources(chain).map(({ obstacle }) => obstacle))
  return [chain.at(-1)!.kind, ...obstacles.filter((obstacle) => found.has(obstacle))].join(' ')
}
