import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import type { CommitmentNote, Decision } from '../_parts/atomic-commitment/messages.ts'
import {
  microseconds,
  votingSettings,
  type AnyCoordinator,
  type AnyParticipant,
  type CommitRecord,
  type Dialect,
  type Uncertainty as BaseUncertainty,
  type Transaction as AnyTransaction,
  type VotingSettings,
} from '../_parts/atomic-commitment/state.ts'
import type { Config } from '../contract.ts'
import type { Say } from '../_parts/guide.ts'
import type { DecisionCause, SiteState, Stage, ThreePhaseMessage, ThreePhaseNote } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { ThreePhaseReason } from './reasons.ts'

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings extends VotingSettings {
  /** `skeen`: the operational sites decide. `majority`: they need a majority of the transaction's sites. */
  readonly termination: 'skeen' | 'majority'
  /** The synchrony bound: a site that takes longer to answer is presumed crashed. */
  readonly responseTimeoutUs: number
  /** The timeout after which a participant that voted yes begins the termination protocol. */
  readonly silenceTimeoutUs: number
}

export function settingsOf(config: Config): Settings {
  return {
    ...votingSettings(config),
    termination: config['termination'] === 'majority' ? 'majority' : 'skeen',
    responseTimeoutUs: microseconds(config, 'responseTimeoutMs'),
    silenceTimeoutUs: microseconds(config, 'silenceTimeoutMs'),
  }
}

export const learnedFromPeer: DecisionCause = { by: 'told', without: [], states: {}, reason: null }

export const dialect: Dialect = {
  protocol: 'three-phase-commit',
  byVotes: { by: 'votes', without: [], states: {} },
}

/** The members that this protocol adds to a node. */
interface ProtocolSpecific {
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<ThreePhaseReason> | undefined
}

export interface Transaction extends AnyTransaction {
  /** Participants that acknowledged PreCommit. */
  readonly preCommits: Set<NodeId>
  /** Participants that reported a crash since their vote. */
  readonly recovering: Set<NodeId>
  /** The cause of the commit, for the trace. */
  grounds: DecisionCause
}

export function withPreCommitState(transaction: AnyTransaction): Transaction {
  return { ...transaction, preCommits: new Set(), recovering: new Set(), grounds: learnedFromPeer }
}

export type Coordinator = AnyCoordinator<Transaction, ThreePhaseMessage, CommitmentNote | ThreePhaseNote> &
  ProtocolSpecific & {
    readonly durable: { readonly preCommits: Map<Txid, CommitRecord> }
    readonly volatile: {
      /** The sites presumed crashed: they did not vote in time and have not been heard from since (NBC-16). */
      readonly silent: Set<NodeId>
    }
  }

/** The state of a participant that voted yes and has not decided. */
export interface Uncertainty extends BaseUncertainty {
  stage: Stage
  /** The record of the stage is durable. */
  isLogged: boolean
  /** The termination protocol's state, if this site runs it (is the terminator). */
  termination: Termination | null
  /** The other sites' replies to a recovered site. */
  readonly reports: Map<NodeId, SiteState>
  /** Terminators whose StateRequest this site has answered. */
  readonly terminators: Set<NodeId>
}

export function createUncertainty(sinceUs: number, stage: Stage, restored: boolean): Uncertainty {
  const isLogged = restored && stage !== 'uncertain'
  return {
    sinceUs,
    restored,
    stage,
    isLogged,
    isNoted: false,
    termination: null,
    reports: new Map(),
    terminators: new Set(),
  }
}

/** The terminator's state in the termination protocol. */
export interface Termination {
  stage: 'asking' | 'pre-committing' | 'pre-aborting'
  readonly reports: Map<NodeId, SiteState>
  /** The sites whose answer is pending. */
  waiting: Set<NodeId>
  /** The sites whose answer timed out. */
  readonly silent: Set<NodeId>
}

/** A decision whose record is being written. */
export interface PendingDecision {
  readonly decision: Decision
  /** The cause of the decision, for the trace. */
  readonly grounds: DecisionCause
  readonly from: NodeId
  /** The sites that asked for the state while the record was being written. */
  readonly askers: Set<NodeId>
}

export type Participant = AnyParticipant<Uncertainty, ThreePhaseMessage, CommitmentNote | ThreePhaseNote> &
  ProtocolSpecific & {
    readonly durable: { readonly stages: Map<Txid, Stage> }
    readonly volatile: { readonly deciding: Map<Txid, PendingDecision> }
  }

export type ThreePhaseState = Coordinator | Participant

/** The tags of the persist effects whose completion a node waits for. */
export type DoneTag =
  | { readonly kind: 'started' }
  | {
      readonly kind: 'prepared' | 'staged' | 'pre-committed' | 'committed' | 'decided'
      readonly txid: Txid
    }
