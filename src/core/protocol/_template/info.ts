import type { ProtocolInfo } from '../contract.ts'
import { explain } from './explain.ts'
import { keyFigures } from './key-figures.ts'

export const templateInfo: ProtocolInfo = {
  id: 'template',
  family: 'replication',
  title: 'template.title',
  summary: 'template.summary',
  paper: 'none',
  faultModel: {
    processes: 'crash-recovery',
    network: 'asynchronous',
    toleratedFailures: () => 0,
    recoveryMs: () => 500,
    quorum: 'quorum.firstNode',
    beyond: ['wipe'],
  },
  nodeCount: { min: 1, max: 5, default: 3 },
  roles: ({ nodes }) => [
    { key: 'template.role.owner', holders: 'all', nodes: nodes.slice(0, 1) },
    { key: 'template.role.usher', holders: 'all', nodes: nodes.slice(1) },
  ],
  configFields: [],
  workloads: ['register', 'kv'],
  sessions: true,
  names: { invariant: ['T1'], mutant: ['everybody-answers', 'forgets-on-restart', 'answers-before-fsync'] },
  messages: {},
  timers: [],
  tables: { registers: 'name', sessions: 'name' },
  log: null,
  configProblem: () => null,
  explain,
  keyFigures,
}
