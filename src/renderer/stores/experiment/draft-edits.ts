import type { Draft } from '../../../contract/draft.ts'
import { workloadDefaults } from '../../../core/workload/workload.ts'
import { configProblem } from '../../../core/experiment/validation/config-problem.ts'
import { detectorProblem } from '../../../core/experiment/validation/detector-problem.ts'
import { withFormat } from '../../../core/experiment/experiment-format.ts'
import { withExperimentDefaults } from '../../../core/experiment/experiment-of.ts'
import { checksProblem } from '../../../core/experiment/validation/experiment-problem.ts'
import {
  driverCapabilities,
  experimentDefaults,
  type Experiment,
} from '../../../core/experiment/experiment.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { waitsWith, type ScheduledMove } from '../../../core/model/meaning.ts'
import { maelstromInfo } from '../../../core/protocol/_external/maelstrom-info.ts'
import { systemProtocol } from '../../../core/protocol/_external/system-manifest.ts'
import { protocolInfos } from '../../../core/protocol/protocol-infos.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { configWithSiteDefaults, withSiteDefaultsUpdated } from '../../../core/experiment/site-defaults.ts'
import {
  isTextbookCluster,
  textbookCluster,
  withoutEnd,
  withTextbookCluster,
} from '../../../core/experiment/sandbox.ts'
import { withSitesResized } from '../../../core/experiment/site-edits.ts'
import { protocolInfoOf } from '../../../core/protocol/protocol-info-of.ts'
import { variationAfter } from './variation.ts'

export function blankDraft(): Draft {
  const [info] = protocolInfos as readonly [ProtocolInfo]
  return { experiment: withExperimentDefaults({ name: '', protocol: info.id }, info), rejected: {} }
}

export function isBlank(draft: Draft): boolean {
  return JSON.stringify(draft) === JSON.stringify(blankDraft())
}

/**
 * The experiment under another protocol. Settings that the protocol cannot use are reset. Faults and interventions are
 * always kept: the editor flags those that no longer fit. An unchanged textbook cluster becomes that of the other protocol.
 */
export function withProtocol(experiment: Experiment, info: ProtocolInfo): Experiment {
  if (experiment.sites === undefined) {
    const other = withOtherProtocol(experiment, info)
    if (info.sandbox === undefined || !isTextbookCluster(experiment)) return other
    const isOwnSeed = experiment.seed !== textbookCluster(experiment.protocol).seed
    return withTextbookCluster(isOwnSeed ? other : { ...other, seed: textbookCluster(info.id).seed })
  }
  // Each protocol derives its own timeouts from the latencies.
  const { latencies = [] } = experiment
  const local = withSiteDefaultsUpdated(
    { ...experiment, latencies: [] },
    experiment,
    protocolInfoOf(experiment),
  )
  return withSitesAdapted({ ...withOtherProtocol(local, info), latencies }, local)
}

function withOtherProtocol(experiment: Experiment, info: ProtocolInfo): Experiment {
  const {
    secret: _secret,
    code: _code,
    nodeNames: _names,
    launched: _launched,
    system: _system,
    ...retained
  } = experiment
  const { min, max, default: nodesDefault } = info.nodeCount
  const fitsNodes =
    experiment.nodes >= min &&
    experiment.nodes <= max &&
    configProblem({ config: {}, nodes: experiment.nodes }, info) === null
  const nodes = fitsNodes ? experiment.nodes : nodesDefault
  const existing = Object.fromEntries(
    Object.entries(experiment.config).filter(
      ([name, value]) => configProblem({ config: { [name]: value }, nodes, unsafe: true }, info) === null,
    ),
  )
  const preferred = info.configFields.flatMap((field): [string, string | boolean][] =>
    'preferred' in field ? [[field.name, field.preferred]] : [],
  )
  // The clients of Maelstrom and of real systems have their own timeouts and targeting.
  const { workload } = [maelstromInfo.id, systemProtocol].includes(experiment.protocol)
    ? withExperimentDefaults({ name: '', protocol: info.id }, info)
    : experiment
  const { decrees: _decrees, ...general } = workload
  const builtInDriver = driverCapabilities[experiment.driver].needsLaunch
    ? experimentDefaults.driver
    : experiment.driver
  const next: Experiment = {
    ...retained,
    driver: info.external === undefined ? builtInDriver : 'external',
    protocol: info.id,
    nodes,
    mutant: null,
    config: {
      ...Object.fromEntries(preferred),
      ...(configProblem({ ...experiment, config: existing, nodes }, info) === null && existing),
    },
    workload: info.workloads.includes(workload.kind) ? workload : { ...general, kind: info.workloads[0]! },
  }
  return {
    ...(info === maelstromInfo
      ? withMaelstromClients({ ...next, nodeNames: ['n0'] }, nodes)
      : withFittingRequests(next, experiment, info)),
    checks: checksProblem(next, info) === null ? next.checks : null,
    detector: detectorProblem({ ...next, unsafe: true }, info) === null ? (next.detector ?? null) : null,
  }
}

/** Adapts the clients' requests to a protocol that was just chosen. */
function withFittingRequests(after: Experiment, before: Experiment, info: ProtocolInfo): Experiment {
  if (after.protocol === before.protocol) return after
  if (info.rejectsCas !== true) return withNewDecrees(after)
  const { workload } = after
  const { read, write } = workload.mix.read + workload.mix.write > 0 ? workload.mix : workloadDefaults.mix
  return { ...after, workload: { ...workload, mix: { read, write, cas: 0 } } }
}

/** A decided decree is answered without a quorum, so Paxos clients open new ones, unless the user chose otherwise. */
function withNewDecrees(experiment: Experiment): Experiment {
  if (experiment.workload.kind !== 'decree') return experiment
  const changed = { ...experiment, workload: { decrees: 'new', ...experiment.workload } } as const
  return withFormat(changed)
}

/** The experiment with the duration "Until I stop". */
export function asSandbox(experiment: Experiment): Experiment {
  return withoutEnd(withNewDecrees(experiment))
}

/** The experiment with the clients that its Maelstrom workload prescribes, at the same request rate. */
function withMaelstromClients(experiment: Experiment, clients: number): Experiment {
  const { name, protocol, nodes, config } = experiment
  const given = { clients, ratePerSecond: experiment.workload.ratePerSecond }
  const { workload } = withExperimentDefaults(
    { name, protocol, nodes, config, workload: given },
    maelstromInfo,
  )
  return { ...experiment, workload }
}

/** Applies an edit, and adapts the settings that depend on it. */
export function withChange(before: Experiment, change: Partial<Experiment>): Experiment {
  return withSitesAdapted(withClientsAdapted(before, change), before)
}

/** The sites follow the numbers of nodes and clients, and the default timeouts follow the latencies. */
function withSitesAdapted(after: Experiment, before: Experiment): Experiment {
  if (after.sites === undefined) return after
  const info = protocolInfoOf(after)
  const adapted = withSiteDefaultsUpdated(withSitesResized(after), before, info)
  const { sites: _sites, latencies: _latencies, ...local } = adapted
  return after.sites.length === 0 ? local : { ...adapted, config: configWithSiteDefaults(adapted, info) }
}

/** In a Maelstrom experiment the clients follow the workload, and one client per node stays so. */
function withClientsAdapted(before: Experiment, change: Partial<Experiment>): Experiment {
  const after = { ...before, ...change }
  if (after.protocol !== maelstromInfo.id) return after
  const clients = after.workload.clients === before.nodes ? after.nodes : after.workload.clients
  const isChanged = (name: string): boolean => after.config[name] !== before.config[name]
  if (isChanged('workload')) return withMaelstromClients({ ...after, checks: null }, clients)
  // The clients' timeout depends on the latency.
  if (isChanged('latencyMs')) return withMaelstromClients(after, clients)
  return { ...after, workload: { ...after.workload, clients } }
}

/** Replaces a fault. The moves that wait for the same key moment start when it does, so they follow it to another time. */
export function withFault({ faults, deeds }: Experiment, index: number, fault: Fault): Partial<Experiment> {
  const before = faults[index]!
  const shiftMs = fault.atMs - before.atMs
  const follows = (move: ScheduledMove): boolean => shiftMs !== 0 && waitsWith(move, before)
  // The form builds a fault of another kind anew.
  const ordered = before.order === undefined ? fault : { ...fault, order: before.order }
  const shifted = (other: Fault): Fault => ({
    ...other,
    atMs: fault.atMs,
    untilMs: other.untilMs === null ? null : Number((other.untilMs + shiftMs).toFixed(3)),
  })
  return {
    faults: faults.map((other, i) => (i === index ? ordered : follows(other) ? shifted(other) : other)),
    ...(deeds && { deeds: deeds.map((move) => (follows(move) ? { ...move, atMs: fault.atMs } : move)) }),
  }
}

/** The draft with another experiment. Rejected text follows its fault to a new index, and is dropped if its value changed. */
export function withExperiment(draft: Draft, experiment: Experiment): Draft {
  const { experiment: before, rejected, varied } = draft
  const movedPath = (path: string): string =>
    before.faults.length === experiment.faults.length
      ? path
      : path.replace(
          /^faults\[(\d+)\]/,
          (_, index: string) => `faults[${experiment.faults.indexOf(before.faults[Number(index)]!)}]`,
        )
  const isGone = (path: string): boolean =>
    path.startsWith('faults[-1]') || (path.startsWith('config.') && before.protocol !== experiment.protocol)
  const retained = Object.entries(rejected).flatMap(([path, text]): [string, string][] => {
    const moved = movedPath(path)
    return isGone(moved) || valueAt(before, path) !== valueAt(experiment, moved) ? [] : [[moved, text]]
  })
  const compared = varied && { varied: variationAfter(varied, before, experiment) }
  return { ...draft, experiment, rejected: Object.fromEntries(retained), ...compared }
}

function valueAt(experiment: Experiment, path: string): unknown {
  const keys = path.split(/[.[\]]+/)
  return keys.reduce<unknown>((value, key) => (value as Record<string, unknown> | null)?.[key], experiment)
}
