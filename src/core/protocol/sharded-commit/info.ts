import { accountIndex } from '../../model/clients/bank.ts'
import { keysOf, majorityNeed } from '../../model/results/need.ts'
import { tablesWithin } from '../../model/durable.ts'
import { without, type NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { paperNamesWithin } from '../../model/display/message-names.ts'
import { purposesWithin, type MessagePurposes } from '../../model/display/purpose.ts'
import type { ProtocolInfo, ConfigField, Cluster, RoleDeclaration } from '../contract.ts'
import { raftInfo } from '../raft/info.ts'
import { groupsOf, shardOf } from './membership.ts'
import type { InterGroupMessage } from './messages.ts'
import { explain } from './explain.ts'
import { paraphrase, subjectOf } from './paraphrase.ts'
import { innerDisabledInvariants, type Group } from '../_parts/nested.ts'
import { textbookMove } from './textbook-move.ts'

const nodesMax = 9

const shardsMax = 4

const configFields: readonly ConfigField[] = [
  { kind: 'number', name: 'shards', default: 2, min: 1, max: shardsMax },
  { kind: 'number', name: 'groupSize', default: 3, min: 1, max: 9 },
  { kind: 'number', name: 'heartbeatMs', default: 50, min: 10, max: 10_000 },
  { kind: 'number', name: 'electionTimeoutMs', default: 150, min: 30, max: 60_000 },
  { kind: 'number', name: 'snapshotEvery', default: 200, min: 0, max: 1_000_000 },
  { kind: 'number', name: 'voteTimeoutMs', default: 400, min: 5, max: 10_000 },
  { kind: 'number', name: 'retryMs', default: 100, min: 5, max: 10_000 },
  { kind: 'number', name: 'inquiryTimeoutMs', default: 300, min: 5, max: 10_000 },
  { kind: 'number', name: 'attempts', default: 4, min: 1, max: 20 },
]

const messages = {
  Prepare: 'vote',
  Vote: 'vote answer',
  Commit: 'decision',
  Abort: 'decision',
  Ack: 'decision answer',
  Inquiry: 'decision',
} satisfies MessagePurposes<InterGroupMessage>

export const shardedCommitInfo: ProtocolInfo = {
  id: 'sharded-commit',
  family: 'atomic-commitment',
  title: 'sharded-commit.title',
  summary: 'sharded-commit.summary',
  paper: 'Gray and Lamport, Consensus on Transaction Commit, ACM TODS 31(1), 2006',
  faultModel: {
    processes: 'crash-recovery',
    network: 'partially-synchronous',
    timeouts: ['electionTimeoutMs', 'voteTimeoutMs'],
    // A group has three replicas by default and tolerates one failure. More failures are tolerated if they hit
    // different groups.
    toleratedFailures: (nodes) => (nodes >= 3 ? 1 : 0),
    servesWithout: (dead, { nodes, config }) =>
      groupsOf(nodes, config).every(({ members }) => 2 * without(members, dead).length > members.length),
    // Every group elects a leader. Then shards in doubt query the coordinator's group, one member per retry interval.
    recoveryMs: (config) =>
      600 +
      6 * Number(config['electionTimeoutMs']) +
      Number(config['voteTimeoutMs']) +
      Number(config['inquiryTimeoutMs']) +
      Number(config['groupSize']) * Number(config['retryMs']),
    toleratesOneWayPartition: () => true,
    needs:
      ({ nodes, config }) =>
      (operation) => {
        const groups = groupsOf(nodes, config)
        const [coordinator, ...shards] = groups
        const accounts = keysOf(operation).filter((account) => accountIndex(account) >= 0)
        const touched = accounts.map((account) => shardOf(account, shards.length))
        // A node in several groups notes only its most significant role.
        const isDisjoint = groups.length * coordinator!.members.length <= nodes.length
        const leader = isDisjoint ? 'sharded-commit.role.shardLeader' : undefined
        return [
          majorityNeed(coordinator!.members, true),
          ...shards
            .filter(({ name }) => touched.length === 0 || touched.includes(name))
            .map(({ members }) => majorityNeed(members, leader)),
        ]
      },
    quorum: 'quorum.everyGroup',
    beyond: ['wipe'],
  },
  nodeCount: { min: 3, max: nodesMax, default: nodesMax },
  // Each shard holds one account, so every transfer spans both.
  sandbox: {
    nodes: 9,
    config: {
      heartbeatMs: 150,
      electionTimeoutMs: 400,
      voteTimeoutMs: 1500,
      retryMs: 300,
      inquiryTimeoutMs: 1000,
    },
    workload: { clients: 1, ratePerSecond: 3, accounts: 2, policy: { timeoutMs: 1000, giveUpMs: 4000 } },
    moves: [textbookMove],
  },
  roleNames: { leader: 'coordinator', follower: 'other' },
  roles,
  configFields,
  strategies: [
    { name: 'groupSize', values: [1, 3, 5], isFixed: true },
    { name: 'electionTimeoutMs', values: [150, 500, 1500] },
  ],
  keyMoments: [
    { id: 'transactionBegins', when: { kind: 'began' } },
    { id: 'shardVotesYes', namesNode: true, shared: 'vote', when: { kind: 'voted', vote: 'yes' } },
    {
      id: 'decisionReplicated',
      shared: 'decision',
      when: { kind: 'decided', at: 'coordinator', decision: 'commit' },
    },
    { id: 'leaderTakesOver', namesNode: true, shared: 'takeover', when: { kind: 'tookOver' } },
  ],
  workloads: ['bank'],
  sessions: true,
  freshReadInvariant: 'R13',
  names: {
    invariant: [...raftInfo.names.invariant, 'AC1', 'AC2', 'AC3', 'AC4', 'SC1', 'SC2', 'SC3', 'SC4'],
    mutant: [
      'commits-on-any-yes',
      'tells-before-committed',
      'votes-before-committed',
      'votes-from-memory',
      'presumes-without-reading',
      'forgets-after-first-ack',
      'commits-on-vote-timeout',
      'aborts-in-doubt',
    ],
  },
  messages: { ...messages, ...purposesWithin('Raft', raftInfo.messages) },
  disabledInvariants: ({ config }) => innerDisabledInvariants(raftInfo, config),
  timers: ['retry', 'votes TXID', 'again CLIENT SEQ', ...raftInfo.timers!.map((timer) => `GROUP.${timer}`)],
  paperNames: {
    'Prepare.floor': 'lowWatermark',
    'Prepare.reading': 'readOnly',
    ...paperNamesWithin('Raft', raftInfo.paperNames),
  },
  // Raft's tables for the coordinator's group and every possible shard. They hold all durable state of two-phase
  // commit.
  tables: tablesWithin(['c', 's1', 's2', 's3', 's4'], raftInfo.tables),
  log: { holds: 'transactions' },
  shardLeaders: (config) => ({ role: 'sharded-commit.role.shardLeader', count: Number(config['shards']) }),
  formation: ({ nodes, config }) => ({ groups: groupsOf(nodes, config) }),
  configProblem(config, nodes) {
    const [size, heartbeat, election] = ['groupSize', 'heartbeatMs', 'electionTimeoutMs'].map((name) =>
      Number(config[name]),
    ) as [number, number, number]
    if (size > nodes) return textFor('sharded-commit.problem.groupSize', { size, nodes })
    if (election < 2 * heartbeat) return textFor('sharded-commit.problem.election', { election, heartbeat })
    return null
  },
  explain,
  paraphrase,
  subjectOf,
}

function roles({ nodes, config }: Cluster): RoleDeclaration[] {
  const groups = groupsOf(nodes, config)
  const [coordinator, ...shards] = groups as [Group, ...Group[]]
  const replicasIn = ({ members }: Group): readonly NodeId[] => (members.length > 1 ? members : [])
  return [
    { key: 'sharded-commit.role.coordinator', holders: 'one', nodes: coordinator.members },
    {
      key: 'sharded-commit.role.coordinatorReplica',
      moveRole: 'coordinatorReplica',
      holders: 'some',
      nodes: replicasIn(coordinator),
    },
    ...shards.map(({ name, members }): RoleDeclaration => ({
      key: 'sharded-commit.role.shardLeader',
      moveRole: 'participant',
      holders: 'one',
      nodes: members,
      group: name,
    })),
    ...shards.map((shard): RoleDeclaration => ({
      key: 'sharded-commit.role.shardReplica',
      moveRole: 'shardReplica',
      // A node that is in the coordinator's group too shows that role.
      aliases: ['sharded-commit.role.coordinatorReplica'],
      holders: 'some',
      nodes: replicasIn(shard),
      group: shard.name,
      isBackup: true,
    })),
    {
      key: 'sharded-commit.role.spare',
      moveRole: 'spare',
      holders: 'all',
      nodes: without(
        nodes,
        groups.flatMap(({ members }) => members),
      ),
    },
  ]
}
