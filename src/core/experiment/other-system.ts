/** The cluster and the workload that another system gets in a comparison. */
import { rolesIn } from '../protocol/_parts/roles.ts'
import { completeConfig, type Config, type ProtocolInfo } from '../protocol/contract.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { wasSandbox, type WorkloadSettings } from '../workload/workload.ts'
import type { Experiment } from './experiment.ts'
import { textbookSandbox } from './sandbox.ts'

type Layout = Pick<Experiment, 'nodes' | 'config'>

/** The size of the systems with equal nodes, if the user's cluster gives them none. */
const commonNodeCount = 5

/**
 * After a sandbox, the system gets its own sandbox's settings, and otherwise its defaults. It keeps the kind of request if it
 * serves that, and always the clients and their rate. The moves stay as they are.
 */
export function withSystem(experiment: Experiment, info: ProtocolInfo): Experiment {
  const { code: _code, secret: _secret, ...rest } = experiment
  const common = { ...rest, protocol: info.id, mutant: null, checks: null }
  const { workload, sites, nodes } = experiment
  if (sites === undefined && (wasSandbox(experiment) || workload.opening !== undefined)) {
    const sandbox = textbookSandbox(info.id)
    return {
      ...common,
      ...layoutOf(experiment, sandbox, info),
      workload: workloadOf(experiment, sandbox.workload, info),
    }
  }
  const fits = sites !== undefined || isValid({ nodes, config: {} }, info)
  const kind = info.workloads.includes(workload.kind) ? workload.kind : info.workloads[0]!
  // With shared decrees, most requests would be answered without a quorum.
  const decrees = kind === 'decree' && workload.decrees === undefined && { decrees: 'new' as const }
  return {
    ...common,
    config: {},
    nodes: fits ? nodes : info.nodeCount.default,
    workload: { ...workload, kind, ...decrees },
  }
}

/**
 * Systems whose nodes are all equal get the same number, or five Raft nodes would seem to be better than three of
 * Multi-Paxos. For that, Paxos does without its sandbox's division into proposers and acceptors.
 */
function layoutOf(experiment: Experiment, sandbox: Layout, info: ProtocolInfo): Layout {
  const own = protocolInfoOf(experiment)
  const config = withEqualNodes(sandbox, info)
  const isTwin = own.family === info.family && own.sandbox?.nodes === sandbox.nodes
  const equalNodes = hasEqualNodes(experiment, own) ? experiment.nodes : commonNodeCount
  const layout =
    config === null
      ? { config: sandbox.config, nodes: isTwin ? experiment.nodes : sandbox.nodes }
      : { config, nodes: equalNodes }
  const losesTolerance = info.family === 'byzantine' && info.faultModel.toleratedFailures(layout.nodes) === 0
  return isValid(layout, info) && !losesTolerance ? layout : { nodes: sandbox.nodes, config: sandbox.config }
}

/** The settings without those that divide the roles among the nodes; null if the nodes differ all the same. */
function withEqualNodes({ nodes, config }: Layout, info: ProtocolInfo): Config | null {
  if (!hasEqualNodes({ nodes, config: {} }, info)) return null
  return Object.fromEntries(
    Object.entries(config).filter(([name, value]) =>
      hasEqualNodes({ nodes, config: { [name]: value } }, info),
    ),
  )
}

/** Whether every node can take every role. */
function hasEqualNodes(layout: Layout, info: ProtocolInfo): boolean {
  return rolesIn(info, layout).every(({ nodes }) => nodes.length === 0 || nodes.length === layout.nodes)
}

function isValid({ nodes, config }: Layout, info: ProtocolInfo): boolean {
  const { min, max } = info.nodeCount
  return (
    nodes >= min &&
    nodes <= max &&
    info.configProblem(completeConfig(info.configFields, config), nodes) === null
  )
}

function workloadOf(experiment: Experiment, own: WorkloadSettings, info: ProtocolInfo): WorkloadSettings {
  const { workload } = experiment
  const declarations = [protocolInfoOf(experiment), info].map(({ sandbox }) => sandbox?.workload ?? {})
  // The clients' timeouts and their choice of a node belong to the system, if either has its own.
  const clients = {
    policy: declarations.some(({ policy }) => policy) ? own.policy : workload.policy,
    targeting: declarations.some(({ targeting }) => targeting) ? own.targeting : workload.targeting,
  }
  // A single register cannot be spread over nodes.
  const needsKeys = workload.kind === 'register' && (declarations[1]!.keys ?? 1) > 1
  if (info.workloads.includes(workload.kind) && !needsKeys) return { ...workload, ...clients }
  return { ...own, ...clients, clients: workload.clients, ratePerSecond: workload.ratePerSecond }
}
