/** Draws the faults of one seed for any protocol: built-in or a user's, in any command. */
import { prng, type Prng } from '../base/prng.ts'
import { filterWithinBudget } from '../experiment/all-faults.ts'
import { driverCapabilities, type Experiment } from '../experiment/experiment.ts'
import { faultProblem } from '../experiment/validation/fault-problem.ts'
import { drawByzantineNodes, stormFaults } from '../fault/storm.ts'
import type { Fault, FaultKind } from '../model/fault.ts'
import type { GeneralStrategyName } from '../model/settings/strategy.ts'
import { clusterOf } from '../protocol/_parts/tolerance.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import { clockPatternKinds } from './clock-patterns.ts'
import { diskStorm } from './disk-storm.ts'
import {
  asPartitions,
  faultPatterns,
  mayLoseLeader,
  toleratedCrashes,
  withoutRoles,
  type FaultPattern,
  type PatternContext,
} from './fault-patterns.ts'
import { generalStrategy } from './generators.ts'
import { drawSwarm, toleratedKinds } from './swarm.ts'
import { withTriggers, type Schedule } from './triggers/schedule.ts'

export interface ScheduleOptions {
  /** Restricts the faults to these kinds. */
  readonly kinds?: readonly string[] | undefined
  /** Adds disk faults. */
  readonly disks?: boolean | undefined
  /** The user has chosen the clients, so the generator leaves them alone. */
  readonly keepsWorkload?: boolean
  /** By default the seed chooses. */
  readonly strategy?: GeneralStrategyName | undefined
}

interface ScheduleContext extends PatternContext, ScheduleOptions {
  readonly base: Experiment
  readonly kinds: readonly FaultKind[]
}

/** Patterns are dense, so in a longer run they cover only a window of this length. */
const patternMsMax = 4_000
/** Keeps the schedule of a long run within the size of an experiment file. */
const swarmFaultsMax = 1_000
/** The time without other faults before a leader is lost for good, so that there usually is one. */
const leaderLossPauseMs = 500

/** A longer run could record more interventions than an experiment file may have. */
const triggeredSecondsMax = 20

/** The strategy that `withRandomSchedule` uses. */
export function scheduleStrategy(
  base: Experiment,
  info: ProtocolInfo,
  options: ScheduleOptions,
): GeneralStrategyName {
  if (!allowsTriggers(base, options)) return 'random-faults'
  return options.strategy ?? generalStrategy(base.seed, info.leaderless === true)
}

/** Adds random faults, within the protocol's fault model and the experiment's budget. */
export function withRandomSchedule(
  base: Experiment,
  info: ProtocolInfo,
  options: ScheduleOptions = {},
): Schedule {
  const strategy = scheduleStrategy(base, info, options)
  return strategy === 'random-faults'
    ? withRandomFaults(base, info, options)
    : withTriggers(base, info, strategy, options)
}

/** The strategy `random-faults`: all faults are drawn in advance. */
export function withRandomFaults(
  base: Experiment,
  info: ProtocolInfo,
  options: ScheduleOptions = {},
): Experiment {
  const random = prng(base.seed, 'random schedule')
  const { nodes } = clusterOf(info, base.nodes, base.config)
  const isSelected = (kind: FaultKind): boolean => options.kinds?.includes(kind) ?? true
  const kinds = toleratedKinds(info).filter(isSelected)
  const patternKinds = [...kinds, ...clockPatternKinds(info).filter(isSelected)]
  const context = {
    ...options,
    base,
    info,
    nodes,
    kinds,
    durationMs: Math.floor(1000 * base.durationSeconds),
  }
  const patterns = Object.values<FaultPattern>(faultPatterns).filter(({ kind }) =>
    patternKinds.includes(kind),
  )
  const alone =
    options.disks === true ? undefined : patterns.find(({ aloneShare }) => random.chance(aloneShare))
  const drawn =
    alone === undefined ? mixedFaults(context, patterns, random) : inWindow(alone, context, random)
  const faults = drawn
    .filter(({ kind }) => options.disks === true || patternKinds.includes(kind))
    .map((fault) => (info.leaderless === true ? withoutRoles(fault) : fault))
    .filter((fault) => faultProblem(fault, base, info) === null)
    .sort((a, b) => a.atMs - b.atMs)
  const needsLoad = alone?.needsLoad === true && options.keepsWorkload !== true
  return {
    ...base,
    workload: needsLoad ? busyWorkload(base) : base.workload,
    faults: [...base.faults, ...filterWithinBudget(faults, base, info)],
  }
}

/** Triggers need a simulation with all its events, and take no account of budgets, supervisors or damaged disks. */
function allowsTriggers(base: Experiment, { disks }: ScheduleOptions): boolean {
  const { driver, recording, budget, supervisor = null, durationSeconds } = base
  const isObservable = driverCapabilities[driver].isDeterministic && recording === 'full'
  const isUnconstrained = budget === undefined && supervisor === null && disks !== true
  return isObservable && isUnconstrained && durationSeconds <= triggeredSecondsMax
}

/** A swarm of independent faults, some of the patterns, and sometimes permanent faults. */
function mixedFaults(context: ScheduleContext, patterns: readonly FaultPattern[], random: Prng): Fault[] {
  const { base, info, nodes, kinds, durationMs } = context
  const cluster = clusterOf(info, base.nodes, base.config)
  const swarm = drawSwarm(info, base.nodes, random, kinds)
  const storm = {
    ...swarm,
    meanIntervalMs: Math.max(swarm.meanIntervalMs, durationMs / swarmFaultsMax),
    byzantineNodes: drawByzantineNodes(nodes, info.faultModel.toleratedFailures(base.nodes), base.seed),
  }
  // The experiment's own faults may already use up what the protocol tolerates.
  const mayLoseNodes = base.faults.length === 0 && base.storm === null && context.kinds.includes('crash')
  const crashes = mayLoseNodes && random.chance(0.4) ? toleratedCrashes(context, cluster, storm, random) : []
  const transientFaults = (untilMs: number): Fault[] => [
    ...stormFaults(storm, untilMs, random),
    ...patterns
      .filter(({ addedShare }) => random.chance(addedShare))
      .flatMap((pattern) => inWindow(pattern, { ...context, durationMs: untilMs }, random)),
  ]
  if (context.disks === true)
    return [...transientFaults(durationMs), ...diskStorm(info, crashes, durationMs, base.seed)]
  // A user's protocol declares only that a minority may crash for good.
  if (crashes.length === 0 || info.code !== undefined) return [...transientFaults(durationMs), ...crashes]
  const losesLeader =
    base.liveness !== undefined &&
    durationMs > leaderLossPauseMs &&
    !storm.kinds.includes('byzantine') &&
    mayLoseLeader(info, cluster) &&
    random.chance(0.5)
  const lost: Fault[] = losesLeader
    ? [{ kind: 'crash', target: 'leader', atMs: durationMs, untilMs: null }]
    : crashes
  return [
    ...transientFaults(losesLeader ? durationMs - leaderLossPauseMs : durationMs),
    ...(random.chance(0.5) ? asPartitions(info, cluster.config, lost, random) : lost),
  ]
}

function inWindow({ draw }: FaultPattern, context: PatternContext, random: Prng): Fault[] {
  // Patterns divide their duration by ten.
  const durationMs = 10 * Math.floor(Math.min(context.durationMs, patternMsMax) / 10)
  const offsetMs = random.integer(0, context.durationMs - durationMs)
  return draw({ ...context, durationMs }, random).map((fault) => ({
    ...fault,
    atMs: fault.atMs + offsetMs,
    untilMs: fault.untilMs === null ? null : fault.untilMs + offsetMs,
  }))
}

function busyWorkload({ workload }: Experiment): Experiment['workload'] {
  const policy = { ...workload.policy, balance: 'round-robin' } as const
  return { ...workload, clients: Math.max(workload.clients, 8), ratePerSecond: 160, policy }
}
