/** Generates storms, which are runs under random fault schedules. */
import { prng } from '../base/prng.ts'
import type { RunSetup } from '../driver/setup.ts'
import type { Fault, FaultKind } from '../model/fault.ts'
import { stormFaults, drawByzantineNodes } from '../fault/storm.ts'
import { nodeIds } from '../model/identity.ts'
import { isTransactional } from '../model/operation.ts'
import { completeConfig, type Protocol, type StormHint } from '../protocol/contract.ts'
import { clusterOf } from '../protocol/_parts/tolerance.ts'
import { monitoredSettleUs } from '../simulator/liveness-monitor.ts'
import { workloadDefaults } from '../workload/workload.ts'
import { diskStorm } from './disk-storm.ts'
import { asPartitions, faultPatterns, mayLoseLeader, toleratedCrashes } from './fault-patterns.ts'
import { drawNarrowConfig, drawWideConfig } from './random-config.ts'
import { drawPolicy } from './random-policy.ts'
import { drawSwarm } from './swarm.ts'

export interface StormSetup extends RunSetup {
  /** The settings that were fixed instead of drawn. The replay command repeats them. */
  readonly hint?: StormHint
}

const durationMs = 4_000
/**
 * The leader crashes after the other faults have ended, so that there usually is a leader and no other fault deposes
 * it.
 */
const leaderLossMs = durationMs + 500

/**
 * Draws a random fault schedule from a seed: node count, settings, workload and faults, all within the protocol's fault
 * model. The result does not depend on the mutant; a hint overrides what it names. Transactional workloads need a hint, so
 * that recorded seeds keep their schedules. From generator 3 on, `stormExperiment` adds the faults.
 */
export function stormSetup(
  protocol: Protocol,
  seed: number,
  mutant: string | null = null,
  hint: StormHint = {},
): StormSetup {
  const { generator = 1 } = hint
  const stream = prng(seed, 'storm set-up')
  const { min, max, default: defaultCount } = protocol.nodeCount
  const counts = [defaultCount, defaultCount, defaultCount, 1, 3, 4, 5, 5].filter(
    (count) => count >= min && count <= max,
  )
  const nodes = stream.pick(counts)
  const config = drawNarrowConfig(protocol.configFields, stream)
  const kind = stream.pick(protocol.workloads.filter((workloadId) => !isTransactional(workloadId)))
  const count = hint.nodes ?? nodes
  const swarm = drawSwarm(protocol, count, stream)
  const workload = {
    ...workloadDefaults,
    kind: hint.workload ?? kind,
    clients: stream.integer(2, 6),
    ratePerSecond: stream.pick([20, 40, 80]),
    targeting: stream.chance(0.1) ? 'home' : 'any',
    ...(generator > 1 && { clients: stream.integer(1, 8), policy: drawPolicy(stream) }),
  } as const
  const drawnConfig =
    generator > 1 ? drawWideConfig(protocol, count, hint.config ?? {}, stream) : { ...config, ...hint.config }
  const tolerated = protocol.faultModel.toleratedFailures(count)
  const kinds = (hint.faults as readonly FaultKind[] | undefined) ?? swarm.kinds
  const storm = { ...swarm, kinds, byzantineNodes: drawByzantineNodes(nodeIds(count), tolerated, seed) }
  const isValidConfig =
    protocol.configProblem(completeConfig(protocol.configFields, drawnConfig), count) === null
  const finalConfig = isValidConfig ? drawnConfig : (hint.config ?? {})
  const setup: StormSetup = {
    hint,
    protocol,
    config: finalConfig,
    mutant,
    nodes: count,
    workload,
    faults: [],
    durationUs: durationMs * 1000,
    settleUs: monitoredSettleUs,
    seed,
    recording: 'full',
  }
  if (generator > 2) return setup
  const context = { info: protocol, nodes: nodeIds(count), durationMs }
  const crashStream = prng(seed, 'deaths')
  const permanentCrashes =
    hint.faults === undefined && !crashStream.chance(0.3)
      ? toleratedCrashes(context, clusterOf(protocol, count, finalConfig), storm, crashStream)
      : []
  const faults = [
    ...stormFaults(storm, durationMs, prng(seed, 'storm')),
    ...(hint.disks === true ? diskStorm(protocol, permanentCrashes, durationMs, seed) : permanentCrashes),
  ]
  return generator === 2 ? withPatterns({ ...setup, faults }, hint) : { ...setup, faults }
}

/** Adds the fault patterns of generator 2, as far as the hint allows their kinds. */
function withPatterns(setup: StormSetup, hint: StormHint): StormSetup {
  const { protocol, seed, workload } = setup
  const cluster = clusterOf(protocol, setup.nodes, setup.config)
  const random = prng(seed, 'fault patterns')
  const isDrawn = (kind: FaultKind, probability: number): boolean =>
    random.chance(probability) && (hint.faults?.includes(kind) ?? true)
  const context = { info: protocol, nodes: cluster.nodes, durationMs }
  const restarts = isDrawn('crash', 0.4) ? faultPatterns.quickRestarts.draw(context, random) : []
  const oneWay = isDrawn('partition', 0.15) ? faultPatterns.oneWayPartition.draw(context, random) : []
  if (hint.disks === true) return { ...setup, faults: [...setup.faults, ...restarts, ...oneWay] }
  // A stale response causes a violation only in a cluster that is serving, and busy enough to have a new request
  // waiting.
  if (restarts.length > 0 && random.chance(0.35) && setup.nodes > 1) {
    const policy = { ...workload.policy, balance: 'round-robin' } as const
    return { ...setup, faults: restarts, workload: { ...workload, clients: 8, ratePerSecond: 160, policy } }
  }
  const transient = setup.faults.filter(({ untilMs }) => untilMs !== null)
  const permanentCrashes = setup.faults.filter(({ untilMs }) => untilMs === null)
  const losesLeader =
    permanentCrashes.length > 0 &&
    setup.faults.every(({ kind }) => kind !== 'byzantine') &&
    mayLoseLeader(protocol, cluster) &&
    random.chance(0.5)
  const crashes: Fault[] = losesLeader
    ? [{ kind: 'crash', target: 'leader', atMs: leaderLossMs, untilMs: null }]
    : permanentCrashes
  const permanentFaults = random.chance(0.5)
    ? asPartitions(protocol, cluster.config, crashes, random)
    : crashes
  return {
    ...setup,
    faults: [...transient, ...restarts, ...oneWay, ...permanentFaults],
    durationUs: losesLeader ? leaderLossMs * 1000 : setup.durationUs,
  }
}
