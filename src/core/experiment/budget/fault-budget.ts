/** Classifies a fault schedule by what the protocol must guarantee under it. */
import { expandRandomFailures } from '../../fault/failure-process.ts'
import { isDamaging } from '../../fault/kinds/index.ts'
import { isSelector } from '../../fault/selector.ts'
import { isAfterEnd } from '../../fault/unreached-faults.ts'
import type { FaultBudgetKind } from '../../model/results/budget.ts'
import { clientLinks, type Target } from '../../model/fault.ts'
import { isWorkloadChange } from '../../model/intervention.ts'
import { nodeIdsOf, type NodeId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { completeConfig, type ProtocolInfo, type Cluster } from '../../protocol/contract.ts'
import { possibleBackups, rolesIn } from '../../protocol/_parts/roles.ts'
import { reasonsOutsideModel } from './outside-model.ts'
import { violatedConfigRule } from '../validation/config-problem.ts'
import { replicasOf } from '../experiment-format.ts'
import type { Experiment } from '../experiment.ts'
import {
  changesMembers,
  driftIn,
  unavailableNodes,
  activeImpactsOverTime,
  impactsOf,
  type FaultImpact,
} from './fault-impact.ts'
import { recoveryBoundMs } from './recovery-bound.ts'
import { asNodeFaults } from '../../fault/site-faults.ts'
import { longestOneWayMs, toleratedDelayShare } from '../../model/settings/sites.ts'

/** The worst acceptable effect of a schedule, known before it runs. */
export interface FaultBudget {
  readonly kind: FaultBudgetKind
  readonly reason: CatalogueText
  /** The longest acceptable outage after a fault starts or ends. It is omitted if there is no bound. */
  readonly pauseMsMax?: number
}

/**
 * The largest tolerated loss rate, delay and clock drift. These limits are not from the literature; they stay well
 * below the point where timeouts fire for healthy nodes. The delay is a fraction of the shortest timeout, within which
 * several messages and syncs must fit.
 */
const toleratedLimits = { lostShare: 0.05, lateShare: toleratedDelayShare, driftPercent: 25 }

/** A cluster, with the protocol and the experiment that determine its fault tolerance. */
interface BudgetContext extends Cluster {
  readonly info: ProtocolInfo
  readonly planned: Experiment
}

/**
 * Evaluates a schedule against the protocol's fault model and quorum rule. A random target counts as its worst case.
 * `faults` must include the randomly drawn ones.
 */
export function faultBudget(experiment: Experiment, info: ProtocolInfo): FaultBudget {
  if (isUsersCluster(experiment))
    return { kind: 'beyond-fault-model', reason: textFor('external.ownCluster') }
  const faults = asNodeFaults(expandRandomFailures(experiment.faults, experiment), experiment.sites).filter(
    (fault) => !isAfterEnd(fault, experiment.durationSeconds),
  )
  const planned = { ...experiment, faults }
  const reason = reasonsOutsideModel(planned, info)[0] ?? tamperingReason(planned, info)
  if (reason !== null) return { kind: 'beyond-fault-model', reason }
  return serviceBudget(budgetContextOf(planned, info))
}

/** Whether this is a run against `--endpoints`, whose faults and timeouts are unknown. */
export function isUsersCluster({ protocol, launched }: Experiment): boolean {
  return protocol === 'etcd' && launched !== undefined
}

/**
 * Whether the cluster can serve without every node whose disk is ever damaged. Otherwise an outage may be permanent.
 */
export function leavesIntactReplicas(planned: Experiment, info: ProtocolInfo): boolean {
  const context = budgetContextOf(planned, info)
  const damaged = unavailableNodes(
    asNodeFaults(planned.faults, planned.sites)
      .filter(isDamaging)
      .flatMap((fault) => impactsOf(fault, context.nodes)),
  )
  return isServedWithout(damaged, context)
}

function budgetContextOf(planned: Experiment, info: ProtocolInfo): BudgetContext {
  return {
    info,
    planned,
    nodes: nodeIdsOf(planned),
    config: completeConfig(info.configFields, planned.config),
  }
}

/** The time for which a node counts as down after its fault: until a supervisor restarts it and it has caught up. */
export function lingerMs(
  { supervisor, config }: Experiment,
  { faultModel, configFields }: ProtocolInfo,
): number {
  const catchUpMs =
    faultModel.waits === undefined ? 0 : faultModel.recoveryMs(completeConfig(configFields, config))
  return (catchUpMs ?? 0) + (supervisor?.backOffMaxMs ?? 0)
}

/** Whether an intervention changes the settings or edits a message. No protocol's guarantees cover that. */
export function isTampered({ deeds: interventions = [] }: Experiment): boolean {
  return interventions.some((intervention) =>
    intervention.kind === 'configure'
      ? Object.keys(intervention.config ?? {}).length > 0
      : 'how' in intervention && intervention.how.kind === 'edit',
  )
}

function tamperingReason(planned: Experiment, info: ProtocolInfo): CatalogueText | null {
  if (isTampered(planned)) return textFor('budget.meddled')
  return planned.unsafe === true ? violatedConfigRule(planned, info) : null
}

function serviceBudget(context: BudgetContext): FaultBudget {
  const { info, planned, nodes, config } = context
  const mayLoseAvailability = (reason: CatalogueText): FaultBudget => ({
    kind: 'may-lose-availability',
    reason,
  })
  const values = { protocol: info.title, nodes: nodes.length }
  const recoveryMs = info.faultModel.recoveryMs(config)
  if (recoveryMs === null) return mayLoseAvailability(textFor('budget.unsure', values))
  const graceMs = lingerMs(planned, info)
  let unavailableMax = 0
  let delayMs = 0
  let lossRate = 0
  let degradation = latencyProblem(context)
  for (const { atMs, active } of activeImpactsOverTime(
    planned.faults.flatMap((fault) => impactsOf(fault, nodes, graceMs)),
  )) {
    const unavailable = unavailableNodes(active)
    const withTime = (reason: CatalogueText | null): CatalogueText | null =>
      reason && textFor(reason.key, { ...reason.values, ...values, seconds: (atMs / 1000).toFixed(1) })
    // A lost quorum takes precedence over an earlier slow network.
    const unavailability = withTime(unavailabilityProblem(unavailable, atMs, context))
    if (unavailability !== null) return mayLoseAvailability(unavailability)
    degradation ??= withTime(degradationProblem(active, context))
    unavailableMax = Math.max(unavailableMax, unavailable.length)
    delayMs = Math.max(delayMs, worstLinkTotal(active, 'lateMs'))
    lossRate = Math.max(lossRate, worstLinkTotal(active, 'lostShare'))
  }
  if (degradation !== null) return mayLoseAvailability(degradation)
  if (planned.deeds?.some((one) => !isWorkloadChange(one) && one.kind !== 'configure'))
    return mayLoseAvailability(textFor('budget.hands'))
  // An operation may need one attempt for each failed node and one redirect before it reaches a node that serves.
  if (planned.workload.policy.retries <= unavailableMax)
    return { kind: 'must-survive', reason: textFor('budget.fewRetries', values) }
  const pauseMsMax = recoveryBoundMs(recoveryMs, planned.workload, {
    failedNodes: unavailableMax,
    lateMs: delayMs + longestOneWayMs(planned),
    lostShare: lossRate,
  })
  const messageValues = { ...values, count: unavailableMax, seconds: (pauseMsMax / 1000).toFixed(1) }
  return {
    kind: 'must-survive',
    reason: textFor(unavailableMax === 0 ? 'budget.whole' : 'budget.borne', messageValues),
    pauseMsMax,
  }
}

function unavailabilityProblem(
  unavailable: readonly Target[],
  atMs: number,
  context: BudgetContext,
): CatalogueText | null {
  if (unavailable.length === 0) return null
  const { info, planned, nodes, config } = context
  if (!isServedWithout(unavailable, context))
    return textFor('budget.gone', { count: Math.min(unavailable.length, nodes.length) })
  if (planned.workload.targeting === 'home') return textFor('budget.home')
  if ((planned.supervisor?.strategy ?? 'one-for-one') !== 'one-for-one') return textFor('budget.supervisor')
  const isEarly = info.faultModel.waits !== undefined && atMs < (info.faultModel.recoveryMs(config) ?? 0)
  return isEarly ? textFor('budget.early') : null
}

function isServedWithout(unavailable: readonly Target[], context: BudgetContext): boolean {
  const {
    info: { faultModel },
    nodes,
  } = context
  // If some data is available only on the failed nodes, some clients are not served.
  if (unavailable.length >= nodes.length || faultModel.canServe !== undefined) return false
  const named = unavailable.filter((target) => !isSelector(target))
  const selectorTargets = unavailable.filter(isSelector)
  const possible = new Set(selectorTargets.flatMap((target) => candidatesFor(target, context)))
  const others = nodes.filter((node) => possible.has(node) && !named.includes(node))
  // Nodes of one role are adjacent, so the worst case is some contiguous range.
  return nodes.every((_, first) => {
    const dead = [...named, ...[...others, ...others].slice(first, first + selectorTargets.length)]
    return (
      faultModel.servesWithout?.(dead, context) ?? dead.length <= faultModel.toleratedFailures(nodes.length)
    )
  })
}

function candidatesFor(selector: Target, context: BudgetContext): readonly NodeId[] {
  const { info, planned, nodes } = context
  if (selector === 'backup') return possibleBackups(rolesIn(info, planned))
  if (selector === 'follower') return replicasOf(planned, info) ?? nodes
  return selector === 'leader' ? (info.faultModel.mayLead?.(context) ?? nodes) : nodes
}

/**
 * Returns why degraded links, disks or clocks may stop service, or null. Applies to any target: a slow leader is worse
 * than a crashed one, because it is not replaced.
 */
function degradationProblem(active: readonly FaultImpact[], context: BudgetContext): CatalogueText | null {
  const { info, planned } = context
  for (const { fault, unavailable, lateMs } of active) {
    if (changesMembers(fault) || fault.kind === 'promote') return textFor('budget.order')
    if (isDamaging(fault) && info.faultModel.waits !== undefined) return textFor('budget.onlyCopy')
    if (lateMs === Infinity) return textFor('budget.load')
    if ('links' in fault && fault.links === clientLinks) return textFor('budget.clientLinks')
    if (fault.kind !== 'partition') continue
    // With clean sides and no node on the smaller one, only clients are cut off.
    const hasSides = fault.shape === 'isolate' || fault.shape === 'groups'
    if (unavailable.length === 0) return textFor(hasSides ? 'budget.home' : 'budget.partial')
    if (fault.clients === 'home') return textFor('budget.home')
  }
  const lossRate = worstLinkTotal(active, 'lostShare')
  if (lossRate > toleratedLimits.lostShare)
    return textFor('budget.loss', { percent: Math.round(100 * Math.min(1, lossRate)) })
  const timeout = shortestTimeoutMs(context)
  const delayMs = worstLinkTotal(active, 'lateMs') + longestOneWayMs(planned)
  if (delayMs > toleratedLimits.lateShare * timeout)
    return textFor('budget.late', { late: Math.round(delayMs), timeout })
  return driftIn(active) > toleratedLimits.driftPercent ? textFor('budget.clocks') : null
}

/** Returns why the latency between sites alone may stop service, or null. */
function latencyProblem(context: BudgetContext): CatalogueText | null {
  const [latency, timeout] = [longestOneWayMs(context.planned), shortestTimeoutMs(context)]
  return latency > toleratedLimits.lateShare * timeout
    ? textFor('budget.siteLatency', { latency, timeout })
    : null
}

function shortestTimeoutMs({ info, planned, config }: BudgetContext): number {
  const { timeoutMs, giveUpMs } = planned.workload.policy
  return Math.min(
    timeoutMs,
    giveUpMs,
    ...(info.faultModel.timeouts ?? []).map((name) => Number(config[name])),
  )
}

/** The worst total on a single link. Faults on different pairs of nodes do not add up. */
function worstLinkTotal(active: readonly FaultImpact[], field: 'lostShare' | 'lateMs'): number {
  let everywhere = 0
  const byLink = new Map<string, number>()
  for (const { fault, [field]: amount = 0 } of active) {
    const [from, direction, to] = 'links' in fault ? fault.links.split(/([->])/) : []
    if (to === undefined) everywhere += amount
    else
      for (const link of [`${from}>${to}`, ...(direction === '-' ? [`${to}>${from}`] : [])])
        byLink.set(link, (byLink.get(link) ?? 0) + amount)
  }
  return everywhere + Math.max(0, ...byLink.values())
}
