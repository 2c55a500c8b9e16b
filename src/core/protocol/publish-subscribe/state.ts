import type { Json } from '../../base/json.ts'
import type { Effect } from '../../model/effect.ts'
import type { ClientId, NodeId } from '../../model/identity.ts'
import type { Say } from '../_parts/guide.ts'
import type { Config } from '../contract.ts'
import type { PubSubMessage, PubSubNote } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { PubSubReason } from './reasons.ts'

export interface Settings {
  /** True for a log with acknowledgement and catch-up, false for fire-and-forget. */
  readonly isLog: boolean
  /** Subscribers that must have stored an entry before its client is answered. */
  readonly acknowledgements: number
  /**
   * The number of a topic's latest entries that a publisher can send individually. For older ones it sends the whole
   * topic.
   */
  readonly retention: number
  readonly resendUs: number
  readonly renewUs: number
}

export function settingsOf(config: Config): Settings {
  return {
    isLog: config['delivery'] === 'log',
    acknowledgements: Number(config['acknowledgements']),
    retention: Number(config['retention']),
    resendUs: Number(config['resendMs']) * 1000,
    renewUs: Number(config['renewMs']) * 1000,
  }
}

/** A node's replica of one topic. */
export interface TopicReplica {
  /** The sequence number of the newest entry in this replica. */
  last: number
  /** The values in the order in which they were applied. With fire-and-forget there may be fewer than `last`. */
  values: Json[]
  /** The sequence number of each value. */
  numbers: number[]
  /** The local time of the last request for missing entries; null if none are missing. */
  fetchedUs: number | null
  missed: number
}

interface WaitingClient {
  readonly seq: number
  readonly client: ClientId
  readonly op: number
}

/** A publisher's volatile state for one topic. */
export interface Publication {
  /** The last entry that each subscriber has acknowledged. */
  readonly acked: Map<NodeId, number>
  /** Clients whose entry has not been stored by enough subscribers. */
  waiting: WaitingClient[]
}

export interface PubSubNode {
  readonly self: NodeId
  readonly nodes: readonly NodeId[]
  /** The publishers, which are the first nodes of the cluster. */
  readonly publishers: readonly NodeId[]
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<PubSubReason> | undefined
  /** This node's replica of each topic. */
  readonly copies: Map<string, TopicReplica>
  readonly publications: Map<string, Publication>
  /** This node's subscribers. */
  readonly subscribers: Set<NodeId>
  nowUs: number
  effects: Effect<PubSubMessage, PubSubNote>[]
}

export function replicaOf(node: PubSubNode, topic: string): TopicReplica {
  return node.copies.getOrInsertComputed(topic, () => ({
    last: 0,
    values: [],
    numbers: [],
    fetchedUs: null,
    missed: 0,
  }))
}

export function publicationOf(node: PubSubNode, topic: string): Publication {
  return node.publications.getOrInsertComputed(topic, () => ({ acked: new Map(), waiting: [] }))
}
