import type { NodeId } from '../../model/identity.ts'
import type { Txid } from '../../model/algorithms/transaction-id.ts'
import {
  microseconds,
  votingSettings,
  type AnyCoordinator,
  type AnyParticipant,
  type Dialect,
  type Uncertainty as BaseUncertainty,
  type Transaction,
  type VotingSettings,
} from '../_parts/atomic-commitment/state.ts'
import type { Config } from '../contract.ts'
import type { Say } from '../_parts/guide.ts'
import type { TwoPhaseMessage } from './messages.ts'
import type { Rules } from './mutants.ts'
import type { TwoPhaseReason } from './reasons.ts'

/** The configuration as the protocol uses it. Times in whole microseconds. */
export interface Settings extends VotingSettings {
  readonly inquiryTimeoutUs: number
  readonly ackTimeoutUs: number
}

export function settingsOf(config: Config): Settings {
  return {
    ...votingSettings(config),
    inquiryTimeoutUs: microseconds(config, 'inquiryTimeoutMs'),
    ackTimeoutUs: microseconds(config, 'ackTimeoutMs'),
  }
}

export const dialect: Dialect = { protocol: 'two-phase-commit', byVotes: {} }

/** The members that this protocol adds to a node. */
interface ProtocolSpecific {
  readonly settings: Settings
  readonly rules: Rules
  readonly say: Say<TwoPhaseReason> | undefined
}

export type Coordinator = AnyCoordinator<Transaction, TwoPhaseMessage> & ProtocolSpecific

export interface Uncertainty extends BaseUncertainty {
  /** The other participants that reported being uncertain too. */
  readonly uncertain: Set<NodeId>
}

export type Participant = AnyParticipant<Uncertainty, TwoPhaseMessage> & ProtocolSpecific

export type TwoPhaseState = Coordinator | Participant

/** The tags of the persist effects whose completion a node waits for. */
export type DoneTag =
  | { readonly kind: 'started' }
  | { readonly kind: 'prepared' | 'committed'; readonly txid: Txid }
