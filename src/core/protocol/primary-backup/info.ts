import { anyOf } from '../../model/results/need.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { isReadOnly, isTransactional } from '../../model/operation.ts'
import type { MessagePurposes } from '../../model/display/purpose.ts'
import {
  settingsText,
  type CheckedSettings,
  type DisabledInvariants,
  type ProtocolInfo,
  type Config,
  type ConfigField,
  type Cluster,
  type RoleDeclaration,
} from '../contract.ts'
import { writeOnDisk } from '../_parts/key-moment.ts'
import { viewServiceOf } from './membership.ts'
import { modes, tables } from './state.ts'
import type { PrimaryBackupMessage } from './messages.ts'
import { explain, explainRow, paraphrase } from './explain.ts'
import { keyFigures } from './key-figures.ts'
import { rules } from './reasons.ts'
import { textbookMove } from './textbook-move.ts'

const configFields: readonly ConfigField[] = [
  { kind: 'choice', name: 'mode', default: 'synchronous', choices: modes },
  { kind: 'choice', name: 'failover', default: 'automatic', choices: ['automatic', 'manual'] },
  { kind: 'number', name: 'backups', default: 2, min: 1, max: 8 },
  { kind: 'number', name: 'acknowledgements', default: 1, min: 1, max: 8 },
  { kind: 'flag', name: 'degrade', default: false },
  { kind: 'number', name: 'degradeAfterMs', default: 300, min: 20, max: 60_000 },
  { kind: 'number', name: 'pingMs', default: 50, min: 10, max: 10_000 },
  { kind: 'number', name: 'checkMs', default: 150, min: 40, max: 60_000 },
  { kind: 'number', name: 'heartbeatMs', default: 50, min: 10, max: 10_000 },
  { kind: 'number', name: 'retryMs', default: 200, min: 20, max: 10_000 },
  { kind: 'number', name: 'recordsKept', default: 1000, min: 10, max: 100_000 },
]

const messages = {
  Replicate: 'copy',
  Replicated: 'copy answer',
  Transfer: 'move',
  Collect: 'move',
  Collected: 'move answer',
  Fetch: 'move',
  Fetched: 'move answer',
  Ping: 'life',
  View: 'life answer',
} satisfies MessagePurposes<PrimaryBackupMessage>

export const primaryBackupInfo: ProtocolInfo = {
  id: 'primary-backup',
  family: 'replication',
  title: 'primary-backup.title',
  summary: 'primary-backup.summary',
  paper: 'Budhiraja, Marzullo, Schneider, Toueg: The Primary-Backup Approach (1993)',
  faultModel: {
    processes: 'crash-recovery',
    network: 'asynchronous',
    timeouts: ['checkMs'],
    mayLead: ({ nodes }) => nodes.filter((node) => node !== viewServiceOf(nodes)),
    // Any one server may fail. A second may be the last that has the view's data.
    toleratedFailures: () => 1,
    servesWithout(dead, { nodes, config }) {
      const backups = Math.min(nodes.length - 2, Number(config['backups']))
      const needed = config['mode'] === 'semi-synchronous' ? Number(config['acknowledgements']) : 0
      const isReplaced = config['failover'] === 'automatic' && !dead.includes(viewServiceOf(nodes))
      return isReplaced && dead.length <= Math.min(1, backups - needed)
    },
    // A primary is not replaced if it fails before acknowledging its view or without backups (PB-2), or if it loses
    // the only copy of records (PB-18).
    waits: [
      'primary-backup.trouble.unacknowledged',
      'primary-backup.trouble.nobody',
      'primary-backup.trouble.damaged',
    ],
    repairs: true,
    // A server is declared dead after two missed checks; its successor then collects the others' logs and brings them
    // up to date. A server that cannot receive takes two more checks to notice it. Retransmissions are sent with the
    // next heartbeat.
    recoveryMs: (config) =>
      500 + 4 * Number(config['checkMs']) + 2 * (Number(config['retryMs']) + Number(config['heartbeatMs'])),
    toleratesOneWayPartition: () => true,
    needs:
      ({ nodes, config }) =>
      (operation) => {
        const servers = anyOf(
          'server',
          nodes.filter((node) => node !== viewServiceOf(nodes)),
        )
        const waits =
          config['mode'] === 'semi-synchronous' && config['degrade'] !== true && !isReadOnly(operation)
        const count = 1 + Number(config['acknowledgements'])
        // A synchronous primary goes on without its backups only once the view service has dropped them.
        const witnesses = config['mode'] === 'synchronous' && { witnesses: nodes }
        const backups = Math.min(nodes.length - 2, Number(config['backups']))
        // A read is confirmed by as many backups as a write.
        const awaitsAll =
          config['mode'] === 'synchronous' ||
          (config['mode'] === 'semi-synchronous' && config['degrade'] !== true && backups < count)
        const failover = {
          by: viewServiceOf(nodes),
          backups: awaitsAll ? backups : 0,
          isManual: config['failover'] === 'manual',
          isAsynchronous: config['mode'] === 'asynchronous',
        }
        // A read waits until the writes before it are committed.
        const quorum = waits && ({ role: 'quorum', count, holdsUpOthers: true } as const)
        return [{ ...servers, leader: true, failover, ...witnesses, ...quorum }]
      },
    quorum: 'quorum.primaryAndBackups',
    // The view service is a single node: if it lost its disk, view numbers would restart.
    beyond: ['wipe'],
  },
  nodeCount: { min: 3, max: 9, default: 4 },
  sandbox: {
    nodes: 4,
    config: { pingMs: 150, checkMs: 450, heartbeatMs: 150 },
    workload: { kind: 'register' },
    moves: [textbookMove],
  },
  roleNames: { leader: 'primary', follower: 'other' },
  roles,
  configFields,
  strategies: [{ name: 'mode' }, { name: 'failover' }],
  keyMoments: [
    writeOnDisk,
    { id: 'viewAnnounced', when: { kind: 'viewed' } },
    { id: 'backupTakesOver', namesNode: true, shared: 'takeover', when: { kind: 'tookOver' } },
    { id: 'recordsDiscarded', when: { kind: 'discarded' } },
  ],
  workloads: ['kv', 'register', 'set', 'list-append', 'rw-register'],
  sessions: true,
  administers: ['promote'],
  rules,
  names: {
    invariant: ['PB1', 'PB2', 'PB3', 'PB4', 'PB5', 'PB6', 'PB-Repair'],
    mutant: [
      'acknowledges-before-backups',
      'reads-without-asking',
      'promotes-the-uninitialised',
      'applies-in-arrival-order',
      'promotes-the-first-alive',
      'ignores-epochs',
      'acknowledges-view-at-once',
      'confirms-before-disk',
      'takes-a-torn-tail-for-the-end',
      'repairs-from-a-damaged-copy',
    ],
  },
  messages,
  disabledInvariants,
  timers: ['ping', 'beat', 'check', 'fetch'],
  tables,
  log: { holds: 'entries', tables: ['records'] },
  guarantees: (config, workload) => {
    const isLossless =
      config['mode'] === 'synchronous' || (config['mode'] !== 'asynchronous' && !config['degrade'])
    if (!isLossless) return []
    if (isTransactional(workload)) return ['strict-serializable']
    return workload === 'set' ? ['set', 'linearizable'] : ['linearizable']
  },
  configProblem,
  paraphrase,
  explain,
  explainRow,
  keyFigures,
}

/** An invariant does not apply if the settings disable it at any time of the run. */
function disabledInvariants({ config, interventions }: CheckedSettings): DisabledInvariants {
  const changed = interventions.flatMap((one) =>
    one.kind === 'configure' ? [{ ...config, ...one.config }] : [],
  )
  const setting = (name: string, disables: (value: unknown) => boolean): string | false => {
    const found = [config, ...changed].find((settings) => disables(settings[name]))
    return found !== undefined && settingsText(found, name)
  }
  return {
    PB1: setting('mode', (mode) => mode !== 'synchronous'),
    PB2:
      setting('mode', (mode) => mode === 'asynchronous') || setting('degrade', (degrade) => degrade === true),
  }
}

function configProblem(config: Config, nodes: number): CatalogueText | null {
  const [check, ping] = [Number(config['checkMs']), Number(config['pingMs'])]
  if (check < 3 * ping) return textFor('primary-backup.problem.checks', { check, ping })
  const backups = Math.min(Number(config['backups']), nodes - 2)
  const wanted = Number(config['acknowledgements'])
  if (config['mode'] !== 'semi-synchronous' || wanted <= backups) return null
  return textFor('primary-backup.problem.acknowledgements', { wanted, backups })
}

function roles({ nodes }: Cluster): RoleDeclaration[] {
  const servers = nodes.slice(1)
  return [
    {
      key: 'primary-backup.role.view-service',
      moveRole: 'viewService',
      holders: 'all',
      nodes: nodes.slice(0, 1),
    },
    { key: 'primary-backup.role.primary', holders: 'one', nodes: servers },
    {
      key: 'primary-backup.role.backup',
      moveRole: 'backup',
      holders: 'some',
      nodes: servers,
      isBackup: true,
    },
    { key: 'primary-backup.role.collecting', holders: 'some', nodes: servers },
    { key: 'primary-backup.role.idle', moveRole: 'spare', holders: 'some', nodes: servers },
  ]
}
