import { required } from '../../base/assert.ts'
import type { Json } from '../../base/json.ts'
import { compareBallots, type Ballot } from '../../model/algorithms/ballot.ts'
import type { DurableWrite, TableSpec } from '../../model/durable.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import { persist, sendReplyEarly } from '../_parts/effects.ts'
import type { Say } from '../_parts/guide.ts'
import type { Config } from '../contract.ts'
import type { Roles } from './membership.ts'
import type { DoneTag, PaxosMessage, PaxosNote, Vote } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { PaxosReason } from './reasons.ts'

/** `acceptor`: {promised, vote} of each decree; `proposer`: {maxRound} of each; `learned`: {key, value} in order of learning. */
export const tables: TableSpec = { acceptor: 'name', proposer: 'name', learned: 'index' }

/** The maximum number of times that the backoff doubles. */
export const doublingsMax = 6

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings {
  /** Whether acceptors send their votes only to the distinguished learner. */
  readonly isDistinguished: boolean
  readonly backsOff: boolean
  /** The maximum wait after a proposer's first preemption. It doubles with each further one. */
  readonly backOffUs: number
  readonly retryUs: number
  readonly catchUpUs: number
}

export function settingsOf(config: Config): Settings {
  const us = (name: string): number =>
    Math.round(Number(required(config[name], `Setting ${name} is missing.`)) * 1000)
  return {
    isDistinguished: config['learning'] === 'distinguished',
    backsOff: config['backOff'] === 'random',
    backOffUs: us('backOffMs'),
    retryUs: us('retryMs'),
    catchUpUs: us('catchUpMs'),
  }
}

/** An acceptor's durable state. */
export type AcceptorRow = { readonly promised: Ballot | null; readonly vote: Vote | null }

/** This node's state for one decree, which is one Paxos instance. */
export interface Decree {
  readonly key: string
  promised: Ballot | null
  vote: Vote | null
  /** The highest round of this node's own ballots. Invariant: no Prepare is sent before its round is durable. */
  maxRound: number
  /** The highest round seen in any message. */
  seenRound: number
  campaign: Campaign | null
  /** Acceptors counted by the learner, for each ballot and value. */
  readonly tallies: Map<string, NodeId[]>
  /** The time at which the learner last counted a vote for this decree or queried the acceptors about it. */
  heardUs: number
}

/** A proposer's attempt to get a value chosen for its clients. */
export interface Campaign {
  /** The client's value, which is proposed if no acceptor reports a vote. */
  readonly wish: Json
  /** Clients that wait for the answer, each with the number of its request. */
  readonly clients: Map<ClientId, number>
  /** `waiting`: the proposer was preempted and is backing off. */
  phase: 'prepare' | 'accept' | 'waiting'
  ballot: Ballot
  promises: { readonly from: NodeId; readonly vote: Vote | null }[]
  /** The value proposed in phase 2. */
  proposal: Json
  /** How often a higher ballot has preempted this proposal. */
  lost: number
  resends: number
}

export interface PaxosNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  readonly roles: Roles
  readonly isProposer: boolean
  readonly isAcceptor: boolean
  readonly isLearner: boolean
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<PaxosReason> | undefined
  readonly decrees: Map<string, Decree>
  /** Decrees without a known value. */
  readonly open: Set<string>
  readonly learned: Map<string, Json>
  /** Keys of `learned`, in order of learning. */
  readonly learnedOrder: string[]
  /** The number of decrees pulled so far from each learner's list. */
  readonly pulled: Map<NodeId, number>
  /** Counts the catch-up timer's rounds, which selects the next peer to ask. */
  turns: number
  /** How often a higher ballot has preempted any proposal of this node. */
  duelsLost: number
  /** The highest ballot of the decree last heard of. */
  ballot: Ballot | null
  /** The last noted role, so that each change is noted once. */
  notedRole: string
  nowUs: number
  effects: Effect<PaxosMessage, PaxosNote>[]
}

export function persistRow(node: PaxosNode, write: DurableWrite, done: DoneTag | null = null): void {
  persist(node, [write], done ?? undefined)
}

export function reply(node: PaxosNode, client: ClientId, seq: number, value: Json): void {
  // The reply is sent early, because a chosen value is durable on a majority regardless of this node's pending writes.
  sendReplyEarly(node, client, seq, { kind: 'done', value })
}

export function decreeOf(node: PaxosNode, key: string): Decree {
  let decree = node.decrees.get(key)
  if (decree === undefined) {
    const empty = { promised: null, vote: null, maxRound: 0, seenRound: 0, campaign: null }
    decree = { key, ...empty, tallies: new Map(), heardUs: node.nowUs }
    node.decrees.set(key, decree)
    if (!node.learned.has(key)) node.open.add(key)
  }
  return decree
}

export function acceptorWrite(node: PaxosNode, { key, promised, vote }: Decree): DurableWrite {
  const persisted = node.rules.rowToPersist({ promised, vote })
  return { kind: 'put', table: 'acceptor', key, value: { ...persisted } }
}

/** Whether an acceptor has written this row for a vote. A promise is always above the vote that it reports. */
export function isNewVote(row: Json): boolean {
  const { promised, vote } = row as AcceptorRow
  return vote !== null && compareBallots(vote.ballot, promised) >= 0
}

export function retryTimer(key: string): string {
  return `retry ${key}`
}

export function keyOfTimer(timer: string): string {
  return timer.slice('retry '.length)
}
