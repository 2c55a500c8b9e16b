/** Words a disruption's cause so that it can stand alone, without the other cells of its row. */
import type { Disruption } from '../../model/results/disruption.ts'
import { clientIds } from '../../model/identity.ts'
import { topologyOf } from '../../model/settings/sites.ts'
import { duration } from '../../protocol/key-figure.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { affectedOf, causeText, isPause, isSilence, largestGroupSize } from '../disruption-rows.ts'
import { hasStableLeader } from '../incidents.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { nameList } from '../name-list.ts'

/** With more clients than this, only their number is shown. */
const namedMax = 3

export function disruptionStatement(item: Disruption, run: MeasuredRun): CatalogueText {
  const { cause } = item
  // A key figure tells of the transactions in doubt.
  const { inDoubt: _, ...evidence } = item.evidence
  const row = causeText({ ...item, evidence }, run.measures, run.narratedEvents)
  if (evidence.intervention !== undefined) return row
  const { nodes, role, successor, leaderlessUs } = evidence
  const { breaker } = run.experiment.workload.policy
  if (evidence.refusedByBreaker !== undefined && breaker !== null)
    return textFor('why.cause.breaker', {
      count: evidence.refusedByBreaker,
      time: duration(breaker.openMs * 1000),
    })
  if (cause === 'no-quorum' && (evidence.needed !== 1 || nodes.length === 0)) return missingQuorum(item, run)
  if (cause === 'no-quorum' || (role !== undefined && nodes.length === 1)) return neededNodes(item, run)
  if (cause === 'failover' && successor !== undefined && leaderlessUs !== undefined)
    return textFor('why.cause.failover', { cause: row, node: successor, time: duration(leaderlessUs) })
  return clientStatement(item, run) ?? withConsequence(item, row, run) ?? row
}

function missingQuorum(item: Disruption, run: MeasuredRun): CatalogueText {
  const { needed = 0, groups = [], largestGroup, silent } = item.evidence
  const values = { needed, size: largestGroupSize(item.evidence), nodes: nameList(silent ?? []) }
  const isSplit = largestGroup !== undefined || groups.length > 1
  const sizes = textFor(
    silent ? 'why.quorum.silent' : isSplit ? 'why.quorum.split' : 'why.quorum.few',
    values,
  )
  const { nodes } = item.evidence
  // Each shard has a quorum of its own.
  const shard = (run.info.shardLeaders && run.info.formation?.(run).groups)?.find(
    ({ members }) => nodes.length > 0 && nodes.every((node) => members.includes(node)),
  )
  if (shard !== undefined)
    return textFor('why.cause.noQuorum.among', {
      sizes,
      requests: affectedOf(item),
      nodes: nameList(shard.members),
    })
  return item.affects === 'all' || item.affects === 'clients'
    ? textFor('why.cause.noQuorum', { sizes })
    : textFor('why.cause.noQuorum.some', { sizes, requests: affectedOf(item) })
}

function neededNodes(item: Disruption, { measures }: MeasuredRun): CatalogueText {
  const { nodes, role, isCutOff } = item.evidence
  const names = { nodes: nameList(nodes), count: nodes.length }
  if (isSilence(item))
    return textFor('why.cause.needed.silent', {
      ...names,
      requests: affectedOf(item),
      role: textFor(`disruption.role.${role}`, names),
    })
  const state = isCutOff ? 'cutOff' : isPause(item, measures) ? 'paused' : 'down'
  const values = { ...names, state: textFor(`why.state.${state}`, names), requests: affectedOf(item) }
  return role === undefined
    ? textFor('why.cause.needed', values)
    : textFor('why.cause.needed.role', { ...values, role: textFor(`disruption.role.${role}`, names) })
}

/** The statements whose subject is some of the clients. */
function clientStatement(item: Disruption, run: MeasuredRun): CatalogueText | null {
  const { cause, affects, subjects, evidence } = item
  const count = affects === 'clients' ? subjects.length : 0
  const clients =
    count === 0
      ? textFor('why.clients')
      : count > namedMax
        ? textFor('disruption.clients', { count })
        : nameList(subjects)
  const { nodes } = evidence
  const values = { clients, count, nodes: nameList(nodes) }
  if (cause === 'pinned-clients') return textFor('why.cause.pinned', values)
  if (evidence.role !== undefined) return null
  if (evidence.isCutOff) return strandedClients(item, values, run)
  const { workload } = run.experiment
  if (cause !== 'node-down' || workload.targeting !== 'home' || count === 0) return null
  const { homes } = topologyOf(run.nodes, clientIds(workload.clients), run.experiment)
  if (nodes.length !== 1 || subjects.some((client) => homes.get(client) !== nodes[0])) return null
  const state = textFor(isPause(item, run.measures) ? 'why.state.paused' : 'why.state.down', { count: 1 })
  return textFor('why.cause.home', { ...values, state })
}

function strandedClients(
  { evidence: { nodes, leader }, fromUs, ending }: Disruption,
  values: CatalogueText['values'],
  { info, measures }: MeasuredRun,
): CatalogueText {
  if (nodes.length === 0) return textFor('why.cause.stranded', values)
  const needed = measures.quorum?.find(({ untilUs }) => untilUs > fromUs)?.needed ?? 0
  const hasOneQuorum = info.family === 'consensus' || info.family === 'byzantine'
  if (hasOneQuorum && nodes.length < needed) return textFor('why.cause.minority', { ...values, needed })
  if (leader !== undefined)
    return ending.kind === 'leader'
      ? textFor('why.cause.noLeader.replaced', { ...values, leader, node: ending.node })
      : textFor('why.cause.noLeader', { ...values, leader })
  // Where a node can take over, those that a client reached might have served it after all.
  return textFor(hasStableLeader(info) ? 'why.cause.reached' : 'why.cause.cutOff', values)
}

/** Adds the rule, true of every protocol, by which a degradation costs time. */
function withConsequence(item: Disruption, cause: CatalogueText, run: MeasuredRun): CatalogueText | null {
  const { policy, targeting } = run.experiment.workload
  if (item.cause === 'message-loss') return textFor('why.cause.loss', { cause })
  if (item.cause === 'slow-disk') return textFor('why.cause.slowDisk', { cause })
  if (item.cause === 'overload') return textFor('why.cause.slowNode', { cause })
  if (item.cause === 'slow-network')
    return textFor('why.cause.delay', { cause, deadline: duration(run.measures.deadlineMs * 1000) })
  const [action, ...others] = run.measures.faults.flatMap((report) =>
    item.faults.includes(report.fault) && 'action' in report ? report.action : [],
  )
  const sole = others.length === 0 ? action : undefined
  if (item.cause === 'byzantine' && sole?.kind === 'byzantine' && item.evidence.nodes.length === 1)
    return textFor('why.cause.byzantine', {
      node: item.evidence.nodes[0]!,
      behaviour: textFor(`fault.betrayal.${sole.behaviour}`),
    })
  const waitsForTimeout =
    policy.timeout === 'fixed' && policy.retries > 0 && policy.hedgeAfterMs === null && targeting !== 'home'
  return item.cause === 'unreachable-node' && item.evidence.activities?.length === 1 && waitsForTimeout
    ? textFor('why.cause.timeout', { cause, time: duration(policy.timeoutMs * 1000) })
    : null
}
