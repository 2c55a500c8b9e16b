/** Makes an experiment from the options of Maelstrom's command line. */
import { UserError } from '../../../contract/user-error.ts'
import { isolationLevel } from '../../../core/check/transactions/isolation-level.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { nodeNamesProblem } from '../../../core/experiment/validation/external-problem.ts'
import { nemesisSchedule } from '../core/fault/nemesis-schedule.ts'
import { nodeIdsOf, type NamedNodes } from '../../../core/model/identity.ts'
import {
  maelstromKinds,
  nemesisIntervalMin,
  nemesisOnLinks,
  type MaelstromSettings,
  type Nemesis,
} from '../../../core/model/external/maelstrom-settings.ts'
import { isTransactional } from '../../../core/model/operation.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { idleRatePerSecond } from '../../../core/workload/client-timing.ts'
import { consistencyModel } from './consistency-models.ts'
import { validExperiment } from '../../../host/experiments/experiment-text.ts'

/** Each member holds the flag of the same name, in the flag's unit. Omitted members take Maelstrom's defaults. */
export interface MaelstromOptions {
  readonly workload: MaelstromSettings['workload']
  readonly nodeCount?: number
  /** The nodes' names. `nodeCount` overrides them. */
  readonly nodes?: readonly string[]
  readonly timeLimit?: number
  readonly rate?: number
  /** `10`, or `2n` for two clients per node. */
  readonly concurrency?: string
  readonly latency?: number
  readonly latencyDist?: MaelstromSettings['latencyDistribution']
  readonly topology?: MaelstromSettings['topology']
  readonly nemesis?: readonly Nemesis[]
  readonly nemesisInterval?: number
  readonly consistencyModels?: readonly string[]
  readonly availability?: number
  readonly keyCount?: number
  readonly maxTxnLength?: number
  readonly maxWritesPerKey?: number
  readonly recoveryTime?: number
  /** Random by default. */
  readonly seed?: number
}

const clientsMax = 256

export function maelstromExperiment(options: MaelstromOptions): Experiment {
  const { workload, timeLimit = 60, concurrency = '1n', recoveryTime } = options
  const problem = nodeNamesProblem(options.nodes ?? [])
  if (problem !== null) throw new UserError(problemAt('--nodes', problem))
  const cluster = clusterOf(options)
  const { nodes } = cluster
  const nemeses = (options.nemesis ?? []).filter((kind) => !idleNemeses(options).includes(kind))
  const { nemesisInterval = 10, seed = 1 + Math.floor(Math.random() * 999_999) } = options
  const clients = Number.parseInt(concurrency, 10) * (concurrency.endsWith('n') ? nodes : 1)
  if (clients > clientsMax)
    throw new UserError(
      problemAt(
        '--concurrency',
        textFor('validation.outOfRange', { value: clients, min: 1, max: clientsMax }),
      ),
    )
  if (nemesisInterval < nemesisIntervalMin(nemeses, timeLimit))
    throw new UserError(
      problemAt(
        '--nemesis-interval',
        textFor('maelstrom.nemesisIntervalTooShort', { nemesisInterval, timeLimit }),
      ),
    )
  const ratePerSecond = options.rate === 0 ? idleRatePerSecond : options.rate
  const plan = { nemeses, intervalMs: nemesisInterval * 1000, durationMs: timeLimit * 1000, seed }
  return validExperiment({
    name: workload,
    protocol: 'maelstrom',
    config: withoutUndefined({
      workload,
      latencyMs: options.latency,
      latencyDistribution: options.latencyDist,
      topology: options.topology,
      maxTxnLength: options.maxTxnLength,
      maxWritesPerKey: options.maxWritesPerKey,
      availability: options.availability,
      recoveryMs: recoveryTime === undefined ? undefined : Math.round(recoveryTime * 1000),
    }),
    ...cluster,
    workload: withoutUndefined({ clients, ratePerSecond, keys: options.keyCount }),
    faults: nemesisSchedule({ ...plan, nodes: nodeIdsOf(cluster) }),
    durationSeconds: timeLimit,
    checks: checksOf(options),
    seed,
  })
}

/** The chosen nemeses that are left out because a single node has no links. */
export function idleNemeses(options: MaelstromOptions): Nemesis[] {
  const { nemesis = [] } = options
  return clusterOf(options).nodes > 1 ? [] : nemesis.filter((kind) => nemesisOnLinks([kind]) !== undefined)
}

function clusterOf({ nodeCount, nodes }: MaelstromOptions): NamedNodes {
  return nodeCount === undefined && nodes !== undefined
    ? { nodes: nodes.length, nodeNames: nodes }
    : { nodes: nodeCount ?? 5, nodeNames: ['n0'] }
}

/** As in Maelstrom, only the transactional workloads use the consistency models. */
function checksOf({ workload, consistencyModels }: MaelstromOptions): string[] | null {
  const models = consistencyModels?.map(consistencyModel)
  if (models === undefined || !isTransactional(maelstromKinds[workload])) return null
  const other = models.find((model) => isolationLevel(model) === null)
  if (other === undefined) return [...new Set(models), 'ok-fraction']
  throw new UserError(
    problemAt('--consistency-models', textFor('maelstrom.notIsolationLevel', { model: other })),
  )
}

function withoutUndefined(values: object): object {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined))
}
