import { ruleTable, type InjectedBug } from '../_parts/rule-table.ts'
import type { Decision } from '../_parts/atomic-commitment/messages.ts'
import {
  commitsOnAnyYes,
  releasesLocksAtVote,
  correctVotingRules,
  votesBeforeForce,
  type VotingRules,
} from '../_parts/atomic-commitment/mutants.ts'

/** The rules that injected bugs change. */
export interface Rules extends VotingRules {
  /** TPC-6: the coordinator's decision when a vote times out. */
  readonly onVoteTimeout: Decision
  /** TPC-3: whether Commit and the client's reply are sent before the COMMIT record is durable. */
  readonly commitsBeforeForce: boolean
  /** TPC-8: whether a participant restores its PREPARED records after a restart. */
  readonly remembersPrepared: boolean
  /** TPC-9: the action of a participant in doubt when its timeout fires. */
  readonly onDoubt: 'ask' | Decision
  /** TPC-5: the answer about a transaction that the coordinator does not know. */
  readonly presumption: Decision
  /** TPC-4: whether the coordinator may forget a committed transaction. */
  mayForget(acks: number, participants: number): boolean
}

const correctRules: Rules = {
  ...correctVotingRules,
  onVoteTimeout: 'abort',
  commitsBeforeForce: false,
  remembersPrepared: true,
  onDoubt: 'ask',
  presumption: 'abort',
  mayForget: (acks, participants) => acks === participants,
}

const lossyFaults = ['loss', 'partition', 'crash', 'delay'] as const

const bugs: readonly InjectedBug<Rules>[] = [
  { ...commitsOnAnyYes, breaks: ['TPC-1'] },
  {
    name: 'commits-on-a-majority',
    id: 'MUT-T02',
    breaks: ['TPC-1'],
    caughtBy: ['AC2', 'AC1'],
    storm: { config: { enlist: 'all' } },
    changes: {
      decide: (votes, participants) => {
        const noVotes = votes.filter((vote) => vote === 'no').length
        if (votes.length - noVotes > participants / 2) return 'commit'
        return noVotes >= participants / 2 ? 'abort' : null
      },
    },
  },
  {
    name: 'forgets-prepared',
    id: 'MUT-T03',
    breaks: ['TPC-8'],
    caughtBy: ['AC1', 'AC4', 'T-Conserve'],
    storm: { faults: ['crash'] },
    changes: { remembersPrepared: false },
  },
  { ...votesBeforeForce, breaks: ['TPC-2'], storm: { faults: ['crash'] } },
  {
    name: 'presumes-commit',
    id: 'MUT-T05',
    breaks: ['TPC-5'],
    caughtBy: ['T-Presume', 'AC1', 'AC2'],
    storm: { faults: lossyFaults },
    changes: { presumption: 'commit' },
  },
  {
    name: 'commits-before-force',
    id: 'MUT-T06',
    breaks: ['TPC-3'],
    caughtBy: ['durable-before-send', 'AC1'],
    storm: { faults: ['crash'] },
    changes: { commitsBeforeForce: true },
  },
  {
    name: 'aborts-in-doubt',
    id: 'MUT-T07',
    breaks: ['TPC-9'],
    caughtBy: ['AC1'],
    storm: { faults: lossyFaults },
    changes: { onDoubt: 'abort' },
  },
  {
    name: 'commits-in-doubt',
    id: 'MUT-T08',
    breaks: ['TPC-9'],
    caughtBy: ['AC2', 'AC1'],
    storm: { faults: lossyFaults },
    changes: { onDoubt: 'commit' },
  },
  {
    name: 'forgets-after-first-ack',
    id: 'MUT-T09',
    breaks: ['TPC-4'],
    caughtBy: ['T-Presume', 'AC1'],
    storm: { faults: lossyFaults },
    changes: { mayForget: (acks) => acks >= 1 },
  },
  {
    name: 'commits-on-vote-timeout',
    id: 'MUT-T11',
    breaks: ['TPC-6', 'TPC-1'],
    caughtBy: ['AC2', 'AC1'],
    storm: { faults: lossyFaults },
    changes: { onVoteTimeout: 'commit' },
  },
  { ...releasesLocksAtVote, breaks: ['TPC-7'] },
]

/** The injected bugs, each of which a checker catches. `rulesOf` gives the rules that a node follows. */
export const { mutants, rulesOf } = ruleTable('two-phase-commit', correctRules, bugs, {
  nodes: 4,
  workload: 'bank',
})
