import { anyOf, majorityNeed } from '../../model/results/need.ts'
import { isReadOnly } from '../../model/operation.ts'
import { tablesWithin } from '../../model/durable.ts'
import { without } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { paperNamesWithin } from '../../model/display/message-names.ts'
import { purposesWithin, type MessagePurposes } from '../../model/display/purpose.ts'
import {
  settingsText,
  type ProtocolInfo,
  type Config,
  type ConfigField,
  type Cluster,
  type RoleDeclaration,
} from '../contract.ts'
import { raftInfo } from '../raft/info.ts'
import { lockGroupOf, resourceOf, workersOf, lockGroupName } from './membership.ts'
import type { LockMessage } from './messages.ts'
import { explain } from './explain.ts'
import { isHousekeeping, paraphrase, subjectOf } from './paraphrase.ts'
import { innerDisabledInvariants } from '../_parts/nested.ts'
import { lockHolders } from '../_parts/move-roles.ts'
import { textbookMove } from './textbook-move.ts'

const configFields: readonly ConfigField[] = [
  { kind: 'number', name: 'lockNodes', default: 3, min: 1, max: 7 },
  { kind: 'number', name: 'sessionMs', default: 400, min: 50, max: 60_000 },
  { kind: 'number', name: 'tickMs', default: 25, min: 5, max: 1_000 },
  { kind: 'number', name: 'retryMs', default: 60, min: 5, max: 10_000 },
  { kind: 'flag', name: 'spreadsClients', default: false, preferred: true },
  { kind: 'flag', name: 'watchesLease', default: false },
  { kind: 'number', name: 'driftPercent', default: 10, min: 0, max: 100 },
  { kind: 'number', name: 'heartbeatMs', default: 50, min: 10, max: 10_000 },
  { kind: 'number', name: 'electionTimeoutMs', default: 150, min: 30, max: 60_000 },
  { kind: 'number', name: 'snapshotEvery', default: 200, min: 0, max: 1_000_000 },
]

const messages = {
  Ask: 'request',
  KeptAlive: 'life',
  Expired: 'decision',
  Granted: 'vote answer',
  Released: 'decision',
  Read: 'request',
  Write: 'request',
  Value: 'request answer',
  Written: 'request answer',
  Fenced: 'request answer',
} satisfies MessagePurposes<Exclude<LockMessage, { readonly group: string }>>

export const consensusLockInfo: ProtocolInfo = {
  id: 'consensus-lock',
  family: 'locks',
  title: 'consensus-lock.title',
  summary: 'consensus-lock.summary',
  paper: 'Burrows, The Chubby lock service for loosely-coupled distributed systems, OSDI 2006',
  faultModel: {
    processes: 'crash-recovery',
    network: 'partially-synchronous',
    timeouts: ['electionTimeoutMs', 'sessionMs'],
    // The lock service tolerates the failure of one of its three replicas. No client is served while the resource is
    // down.
    toleratedFailures: () => 1,
    servesWithout(dead, { nodes, config }) {
      const service = lockGroupOf(nodes, config)
      return (
        !dead.includes(resourceOf(nodes)) &&
        2 * without(service.members, dead).length > service.members.length &&
        without(workersOf(nodes, service), dead).length > 0
      )
    },
    recoveryMs,
    toleratesOneWayPartition: () => true,
    needs:
      ({ nodes, config }) =>
      (operation) => {
        const service = lockGroupOf(nodes, config)
        const alwaysNeeded = [
          anyOf('worker', workersOf(nodes, service)),
          anyOf('resource', [resourceOf(nodes)]),
        ]
        return isReadOnly(operation) ? alwaysNeeded : [...alwaysNeeded, majorityNeed(service.members, true)]
      },
    quorum: 'quorum.lockService',
    beyond: ['wipe'],
  },
  nodeCount: { min: 5, max: 9, default: 6 },
  // Two workers contend for one lock. A session outlasts a failover, and its renewals do not fill the log.
  sandbox: {
    nodes: 6,
    config: {
      sessionMs: 4000,
      tickMs: 1000,
      retryMs: 250,
      heartbeatMs: 150,
      electionTimeoutMs: 400,
      spreadsClients: true,
    },
    workload: { clients: 2, ratePerSecond: 3, keys: 1, policy: { timeoutMs: 1500, giveUpMs: 3000 } },
    opening: 'race',
    moves: [textbookMove],
  },
  roleNames: { leader: 'lockLeader', follower: 'other' },
  roles,
  configFields,
  strategies: [{ name: 'sessionMs', values: [400, 1000, 3000], isFixed: true }, { name: 'watchesLease' }],
  keyMoments: [
    { id: 'lockGranted', when: { kind: 'granted' } },
    { id: 'sessionExpires', when: { kind: 'expired' } },
    { id: 'tokenRejected', when: { kind: 'fenced' } },
    { id: 'leaderTakesOver', namesNode: true, shared: 'takeover', when: { kind: 'tookOver' } },
  ],
  specialRole: lockHolders,
  workloads: ['counter'],
  sessions: false,
  // An increment whose reply was lost may still be in progress, so the final reads wait.
  restMs: () => 1000,
  guarantees: () => ['counter'],
  names: {
    invariant: [...raftInfo.names.invariant, 'L2', 'L3', 'L4', 'L5', 'CL-Expiry', 'CL-Log'],
    mutant: [
      'resource-ignores-tokens',
      'resource-marks-writes-only',
      'resource-forgets-tokens',
      'leader-restarts-tokens',
      'expires-by-leaders-clock',
      'never-expires',
      'releases-for-anybody',
      'grants-before-committed',
      'works-past-lease',
    ],
  },
  messages: { ...messages, ...purposesWithin('Raft', raftInfo.messages) },
  disabledInvariants: ({ config }) => ({
    ...innerDisabledInvariants(raftInfo, config),
    L5: config['watchesLease'] !== true && settingsText(config, 'watchesLease'),
  }),
  timers: ['keep', 'retry', 'tick', ...raftInfo.timers!.map((timer) => `lock.${timer}`)],
  paperNames: paperNamesWithin('Raft', raftInfo.paperNames),
  // `cells`: the value and highest token of each key, at the resource. `worker`: a worker's last session number.
  tables: { ...tablesWithin([lockGroupName], raftInfo.tables), cells: 'name', worker: 'name' },
  log: { holds: 'entries', tables: ['lock.log'] },
  formation({ nodes, config }) {
    const locks = lockGroupOf(nodes, config)
    return { groups: [locks, { name: '', members: without(nodes, locks.members) }] }
  },
  configProblem(config, nodes) {
    const [locks, session, tick] = ['lockNodes', 'sessionMs', 'tickMs'].map((name) =>
      Number(config[name]),
    ) as [number, number, number]
    const [heartbeat, election] = [Number(config['heartbeatMs']), Number(config['electionTimeoutMs'])]
    if (locks + 2 > nodes) return textFor('consensus-lock.problem.lockNodes', { locks, nodes })
    if (session < 2 * tick) return textFor('consensus-lock.problem.session', { session, tick })
    if (election < 2 * heartbeat) return textFor('consensus-lock.problem.election', { election, heartbeat })
    return null
  },
  explain,
  paraphrase,
  subjectOf,
  isHousekeeping,
}

/** The time for the service to elect a leader and for the sessions of failed workers to expire. */
function recoveryMs(config: Config): number {
  const setting = (name: string): number => Number(config[name])
  // Sessions end at a tick or a keep-alive; a worker notices a lost message and tries the members in turn.
  const roundingMs = 2 * setting('tickMs') + setting('sessionMs') / 2
  const retriesMs = (setting('lockNodes') + 2) * setting('retryMs')
  return 6 * setting('electionTimeoutMs') + setting('sessionMs') + Math.max(600, roundingMs + retriesMs)
}

function roles({ nodes, config }: Cluster): RoleDeclaration[] {
  const service = lockGroupOf(nodes, config)
  const { members } = service
  return [
    { key: 'consensus-lock.role.resource', moveRole: 'resource', holders: 'all', nodes: [resourceOf(nodes)] },
    { key: 'consensus-lock.role.lockLeader', holders: 'one', nodes: members },
    {
      key: 'consensus-lock.role.lockReplica',
      moveRole: 'lockReplica',
      holders: 'some',
      nodes: members.length > 1 ? members : [],
      isBackup: true,
    },
    {
      key: 'consensus-lock.role.worker',
      moveRole: 'worker',
      holders: 'all',
      nodes: workersOf(nodes, service),
    },
  ]
}
