import type { TableSpec } from '../../model/durable.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { commitNeeds, commitRoles, coordinatorOf } from '../_parts/atomic-commitment/membership.ts'
import type { MessagePurposes } from '../../model/display/purpose.ts'
import { commitmentPaperNames, explainRow, subjectOf } from '../_parts/atomic-commitment/explain.ts'
import type { ProtocolInfo, ConfigField } from '../contract.ts'
import type { TwoPhaseMessage } from './messages.ts'
import { explain, paraphrase } from './explain.ts'
import { rules } from './reasons.ts'
import { textbookMoves } from './textbook-move.ts'

const configFields: readonly ConfigField[] = [
  { kind: 'number', name: 'voteTimeoutMs', default: 400, min: 5, max: 10_000 },
  { kind: 'number', name: 'lockTimeoutMs', default: 250, min: 1, max: 10_000 },
  { kind: 'number', name: 'inquiryTimeoutMs', default: 500, min: 5, max: 10_000 },
  { kind: 'number', name: 'ackTimeoutMs', default: 150, min: 5, max: 10_000 },
  { kind: 'number', name: 'inFlightMax', default: 16, min: 1, max: 1000 },
  { kind: 'number', name: 'attempts', default: 4, min: 1, max: 20 },
  { kind: 'choice', name: 'enlist', default: 'touched', choices: ['touched', 'all'] },
  { kind: 'number', name: 'voteNoPercent', default: 0, min: 0, max: 100, isFault: true },
]

/**
 * `accounts`: balance by account. `prepared`: the record of each yes vote, by transaction. `decisions`: committed
 * transactions that another node may still ask about. `commits`: the coordinator's log of committed transactions
 * that have not ended. `node`: the rows `life` (how often the node started; the coordinator's epoch) and `floor`.
 */
const tables: TableSpec = {
  accounts: 'name',
  prepared: 'name',
  decisions: 'name',
  commits: 'name',
  node: 'name',
}

const messages = {
  Read: 'request',
  Values: 'request answer',
  Prepare: 'vote',
  Vote: 'vote answer',
  Commit: 'decision',
  Abort: 'decision',
  Ack: 'decision answer',
  Inquiry: 'decision',
  Outcome: 'decision answer',
  Hello: 'life',
} satisfies MessagePurposes<TwoPhaseMessage>

export const twoPhaseCommitInfo: ProtocolInfo = {
  id: 'two-phase-commit',
  family: 'atomic-commitment',
  title: 'two-phase-commit.title',
  summary: 'two-phase-commit.summary',
  paper:
    'Mohan, Lindsay, Obermarck: Transaction Management in the R* Distributed Database Management System (1986)',
  faultModel: {
    processes: 'crash-recovery',
    network: 'asynchronous',
    timeouts: ['voteTimeoutMs', 'lockTimeoutMs'],
    toleratedFailures: () => 0,
    // Participants in doubt inquire, and then release their locks to the waiters. Inquiries are up to two timeouts
    // apart.
    recoveryMs: (config) =>
      500 +
      Math.max(
        2 * Number(config['inquiryTimeoutMs']),
        Number(config['inquiryTimeoutMs']) +
          Number(config['voteTimeoutMs']) +
          Number(config['lockTimeoutMs']) +
          Number(config['ackTimeoutMs']),
      ),
    needs: commitNeeds,
    quorum: 'quorum.participants',
    beyond: ['wipe'],
  },
  nodeCount: { min: 3, max: 9, default: 4 },
  // Each participant holds one account, so every transfer spans two nodes.
  sandbox: {
    nodes: 4,
    workload: { clients: 2, accounts: 3 },
    turnsPerSecond: 3,
    moves: textbookMoves,
  },
  roleNames: { leader: 'coordinator', follower: 'participant' },
  roles: ({ nodes }) => commitRoles('two-phase-commit', nodes),
  configFields,
  strategies: [{ name: 'enlist' }, { name: 'voteTimeoutMs', values: [400, 1000, 3000] }],
  keyMoments: [
    { id: 'transactionBegins', when: { kind: 'began' } },
    { id: 'yesVoteOnDisk', shared: 'vote', when: { kind: 'put', table: 'prepared' } },
    { id: 'decisionOnDisk', shared: 'decision', when: { kind: 'put', table: 'commits' } },
    { id: 'participantBlocks', namesNode: true, when: { kind: 'blocked' } },
  ],
  workloads: ['bank'],
  sessions: false,
  rules,
  names: {
    invariant: ['AC1', 'AC2', 'AC3', 'AC4', 'T-Iso', 'T-Conserve', 'T-Presume'],
    mutant: [
      'votes-before-force',
      'releases-locks-at-vote',
      'commits-on-any-yes',
      'commits-on-a-majority',
      'forgets-prepared',
      'presumes-commit',
      'commits-before-force',
      'aborts-in-doubt',
      'commits-in-doubt',
      'forgets-after-first-ack',
      'commits-on-vote-timeout',
    ],
  },
  messages,
  timers: ['votes TXID', 'acks TXID', 'locks TXID', 'reading TXID', 'inquire TXID'],
  paperNames: commitmentPaperNames('Prepare'),
  tables,
  log: { holds: 'transactions', tables: ['prepared'], isKeptWhileOpen: true },
  formation: ({ nodes }) => ({ middle: coordinatorOf(nodes) }),
  configProblem(config) {
    const { lockTimeoutMs, voteTimeoutMs } = config
    if (Number(lockTimeoutMs) < Number(voteTimeoutMs)) return null
    return textFor('two-phase-commit.problem.lockTimeout', {
      lock: Number(lockTimeoutMs),
      vote: Number(voteTimeoutMs),
    })
  },
  paraphrase,
  subjectOf,
  explain: (note, node) => explain(note, node),
  explainRow,
}
