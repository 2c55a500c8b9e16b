import type { InjectedBug } from '../rule-table.ts'
import type { Decision, Vote } from './messages.ts'

/** The rules of the voting phase that injected bugs change. Each protocol's table adds more. */
export interface VotingRules {
  /**
   * Returns the decision that the votes so far imply, or null if more votes are needed. `participants` is the number of
   * voters.
   */
  decide(votes: readonly Vote[], participants: number): Decision | null
  /** Whether the yes vote is sent before the PREPARED record is durable. */
  readonly votesBeforeForce: boolean
  /** The point at which a participant that voted yes releases its locks. */
  readonly locksUntil: 'decision' | 'vote'
}

export const correctVotingRules: VotingRules = {
  decide: (votes, participants) => {
    if (votes.includes('no')) return 'abort'
    return votes.length === participants ? 'commit' : null
  },
  votesBeforeForce: false,
  locksUntil: 'decision',
}

/** An injected bug of both protocols. Each protocol adds the invariants that it violates and the faults that expose it. */
type VotingBug = Omit<InjectedBug<VotingRules>, 'breaks'>

export const commitsOnAnyYes: VotingBug = {
  name: 'commits-on-any-yes',
  id: 'MUT-T01',
  caughtBy: ['AC2', 'AC1'],
  changes: {
    decide: (votes, participants) => {
      if (votes.some((vote) => vote !== 'no')) return 'commit'
      return votes.length === participants ? 'abort' : null
    },
  },
}

export const votesBeforeForce: VotingBug = {
  name: 'votes-before-force',
  id: 'MUT-T04',
  caughtBy: ['durable-before-send', 'AC1'],
  changes: { votesBeforeForce: true },
}

export const releasesLocksAtVote: VotingBug = {
  name: 'releases-locks-at-vote',
  id: 'MUT-T14',
  caughtBy: ['T-Iso', 'T-Conserve', 'bank'],
  changes: { locksUntil: 'vote' },
}
