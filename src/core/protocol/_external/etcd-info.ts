/**
 * The description of etcd. Its settings have the same names as the built-in Raft's, so that runs of the two can be
 * compared.
 */
import { majorityNeed } from '../../model/results/need.ts'
import type { Note } from '../../model/effect.ts'
import type { NodeId } from '../../model/identity.ts'
import { isRoleNote } from '../../model/note.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo, Config } from '../contract.ts'
import { createExternalInfo } from './external-info.ts'

export const etcdInfo: ProtocolInfo = createExternalInfo({
  id: 'etcd',
  family: 'consensus',
  title: 'etcd.title',
  summary: 'etcd.summary',
  paper: 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version), 2014',
  external: { faults: ['crash', 'pause', 'rolling-restart', 'partition'], carriesMessages: false },
  faultModel: {
    processes: 'crash-recovery',
    network: 'partially-synchronous',
    timeouts: ['electionTimeoutMs'],
    toleratedFailures: (nodes) => Math.floor((nodes - 1) / 2),
    toleratesOneWayPartition: (config) => config['preVote'] === true,
    // Two elections of at most twice the timeout each, and a second to reconnect.
    recoveryMs: (config) => 1_000 + 4 * Number(config['electionTimeoutMs']),
    needs:
      ({ nodes }) =>
      () => [majorityNeed(nodes, true)],
    quorum: 'quorum.majority',
    beyond: [],
  },
  nodeCount: { min: 1, max: 15, default: 3 },
  roles: ({ nodes }) => [
    { key: 'etcd.role.leader', holders: 'one', nodes },
    { key: 'etcd.role.follower', holders: 'some', nodes, isBackup: true },
    { key: 'etcd.role.waiting', holders: 'some', nodes, isBackup: true },
  ],
  configFields: [
    { kind: 'number', name: 'heartbeatMs', default: 100, min: 5, max: 10_000 },
    { kind: 'number', name: 'electionTimeoutMs', default: 1_000, min: 25, max: 50_000 },
    { kind: 'flag', name: 'preVote', default: true },
    { kind: 'choice', name: 'read', default: 'linearizable', choices: ['linearizable', 'serializable'] },
  ],
  strategies: [{ name: 'read' }],
  workloads: ['register', 'kv'],
  configProblem,
  explain,
  names: { invariant: [], mutant: [] },
})

function configProblem(config: Config): CatalogueText | null {
  const election = Number(config['electionTimeoutMs'])
  const heartbeat = Number(config['heartbeatMs'])
  if (!Number.isInteger(election) || !Number.isInteger(heartbeat)) return textFor('etcd.problem.fraction')
  return election < 5 * heartbeat ? textFor('etcd.problem.electionTooShort', { election, heartbeat }) : null
}

function explain(note: Note, node: NodeId): CatalogueText | null {
  return isRoleNote(note) ? textFor(note.role.replace('.role.', '.note.'), { node, term: note.epoch }) : null
}
