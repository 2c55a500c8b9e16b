/** Describes the periods in which enough nodes were connected, but no leader could use them. */
import { link } from '../../fault/partition.ts'
import type { DisruptionEvidence } from '../../model/results/disruption.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Need } from '../../model/results/need.ts'
import { lengthUs, type Span } from '../availability/spans.ts'
import type { ClusterHistory } from './cluster-history.ts'
import type { ClusterState } from './cluster-states.ts'
import type { Condition } from './conditions.ts'
import { faultsOf, findCausingImpairments, type Impairment } from './impairment.ts'
import { checkNeeds, leaderOf } from './needs-met.ts'

/** The states from `first` to `last`, in which `need` lacks a working leader. */
interface Interregnum extends Span {
  readonly need: Need
  readonly first: number
  last: number
  untilUs: number
}

/** Elections that follow each other more closely, without a fault that removed the leader, are not told apart. */
const tenureUsMin = 1_000_000

/** The condition of each state without a working leader, by index; null in a series of brief tenures. */
export function leaderlessConditions(
  history: ClusterHistory,
  known: readonly Need[],
): Map<number, Condition | null> {
  const { model } = history
  // Without known needs, the role notes still show when a cluster that had a leader has none.
  const anyLeader: Need = { role: 'node', members: model.nodes, count: 1, leader: true }
  const needs = model.needs === null && model.hasLeader ? [anyLeader] : known
  const periods = interregna(history, needs).filter(({ first }) => needs === known || first > 0)
  const conditions = periods.map((period) => describe(period, needs, history))
  const isDeposal = (i: number): boolean => conditions[i]?.evidence.leaderWas === 'deposed'
  const repeats = (i: number): boolean =>
    isDeposal(i - 1) && isDeposal(i) && periods[i]!.fromUs - periods[i - 1]!.untilUs < tenureUsMin
  const byIndex = new Map<number, Condition | null>()
  for (const [i, period] of periods.entries()) {
    const isInSeries = (repeats(i) || repeats(i + 1)) && lengthUs(period) < tenureUsMin
    for (let index = period.first; index <= period.last; index++)
      byIndex.set(index, isInSeries ? null : conditions[i]!)
  }
  return byIndex
}

function interregna(history: ClusterHistory, needs: readonly Need[]): Interregnum[] {
  const found: Interregnum[] = []
  const led = needs.find(({ leader }) => leader !== undefined)
  if (led === undefined) return found
  const movers = history.states.at(-1)!.changes.map(({ node }) => node)
  for (const [index, state] of history.states.entries()) {
    const { unmet } = history.service(needs, state)
    if (unmet === null || history.quorum(needs, state).unmet !== null) continue
    const need = unmet.leader === undefined ? led : unmet
    // The needs describe one membership. Under another, the leader may be a node that leaves or has joined.
    const leader = leaderOf({ ...need, members: [...need.members, ...movers] }, state.roles)
    if (leader !== null && !need.members.includes(leader)) continue
    const latest = found.at(-1)
    if (latest?.last === index - 1 && latest.need === need)
      [latest.last, latest.untilUs] = [index, state.untilUs]
    else found.push({ need, first: index, last: index, fromUs: state.fromUs, untilUs: state.untilUs })
  }
  return found
}

function describe(period: Interregnum, needs: readonly Need[], history: ClusterHistory): Condition {
  const { need, first, last } = period
  const { states, model } = history
  const [before, start, after] = [states[first - 1], states[first]!, states[last + 1]]
  const isServing = (state?: ClusterState): state is ClusterState =>
    state !== undefined && history.service(needs, state).unmet === null
  const oldLeader = isServing(before) ? leaderOf(need, before.roles) : null
  const successor = isServing(after) ? leaderOf(need, after.roles) : null
  const isBack = successor !== null && after!.roles.get(successor) === states[last]!.roles.get(successor)
  const isReplaced = states
    .slice(first, last + 1)
    .some(({ roles }) => ![null, oldLeader].includes(leaderOf(need, roles)))
  const causes =
    oldLeader === null
      ? []
      : findCausingImpairments(
          start.impairments.filter(({ isTotal }) => isTotal),
          (remaining) => checkNeeds(needs, remaining, before!.roles).unmet !== null,
        )
  const loss = oldLeader === null ? null : lossOfLeader(oldLeader, causes, start, history)
  const basis = { key: `leaderless ${first} ${oldLeader}`, scope: 'needs', faults: faultsOf(causes) } as const
  // A leader to which nothing happened was held up by the other nodes.
  const awaited = model.nodes.filter(
    (node) =>
      loss === null &&
      causes.some(({ nodes }) => nodes.includes(node)) &&
      states.slice(first, last + 1).every(({ stopped }) => stopped.has(node)),
  )
  if (awaited.length > 0) return { ...basis, cause: 'node-down', evidence: { nodes: awaited } }
  const isDeposed = loss?.leaderWas === 'deposed'
  const isAwaited = oldLeader !== null && successor === oldLeader && !isDeposed
  const isStuck = !isReplaced && (lengthUs(period) > model.recoveryUs || isAwaited)
  // A leader that steps down may have been replaced by a node that has stopped since.
  const isNamed = oldLeader !== null && loss !== null && !(isStuck && isDeposed)
  const evidence: DisruptionEvidence = {
    nodes: isNamed ? [oldLeader] : [],
    ...(isNamed && loss),
    ...(successor !== null && !isBack && { successor, leaderlessUs: lengthUs(period) }),
  }
  return { ...basis, cause: isStuck ? 'stuck-leader' : 'failover', evidence }
}

/** Null if `causes`, the impairments that keep the leader from working, touch neither it nor its links. */
function lossOfLeader(
  leader: NodeId,
  causes: readonly Impairment[],
  state: ClusterState,
  history: ClusterHistory,
): Pick<DisruptionEvidence, 'leaderWas' | 'challenger'> | null {
  if (state.stopped.has(leader)) return { leaderWas: 'down' }
  if (causes.some(({ nodes }) => nodes.includes(leader))) return { leaderWas: 'silent' }
  const isCutOff = causes.some(({ links }) =>
    history.model.nodes.some((peer) => links.has(link(leader, peer)) || links.has(link(peer, leader))),
  )
  if (causes.length > 0) return isCutOff ? { leaderWas: 'cut-off' } : null
  const own = state.roles.get(leader)
  // Those who merely follow a new epoch have the role that the old leader has now.
  const [first, second] = [...state.roles].filter(
    ([, { epoch, role }]) => epoch === own?.epoch && role !== own.role,
  )
  const isNewEpoch =
    history.states[history.indexAt(state.fromUs - 1)]!.roles.get(leader)?.epoch !== own?.epoch
  const isChallenged =
    isNewEpoch && first !== undefined && second === undefined && history.connectivity(state).isUp(first[0])
  return { leaderWas: 'deposed', ...(isChallenged && { challenger: first[0] }) }
}
