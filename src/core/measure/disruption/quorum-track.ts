/** The Quorum track: whether the workload's operations had the nodes that they need, whether or not a client asked. */
import { lengthUs, timeIn, union, type Span } from '../availability/spans.ts'
import type { Need } from '../../model/results/need.ts'
import { type ClusterHistory } from './cluster-history.ts'
import type { ClusterState } from './cluster-states.ts'
import type { QuorumSpan } from '../../model/results/disruption.ts'
import { groupSizes, isAskedDirectly, peersOf, reachedCount } from './needs-met.ts'

type Margin = Pick<QuorumSpan, 'connected' | 'needed'>

/** Null if the protocol's needs are unknown, or no request was sent. */
export function quorumTrack(history: ClusterHistory): QuorumSpan[] | null {
  if (history.model.needs === null || history.workloadNeeds(history.states[0]!).length === 0) return null
  const margins = new Map<ClusterState['impairments'], Margin>()
  const spans: QuorumSpan[] = []
  for (const item of history.states) {
    if (item.untilUs === item.fromUs) continue
    const workloadNeeds = history.workloadNeeds(item)
    const lostCount = workloadNeeds.filter((needs) => history.quorum(needs, item).unmet !== null).length
    const hasServingLeader = (): boolean =>
      workloadNeeds.every((needs) => history.service(needs, item).unmet === null)
    const state =
      lostCount === workloadNeeds.length
        ? 'lost'
        : lostCount > 0
          ? 'partial'
          : hasServingLeader()
            ? 'available'
            : 'no-leader'
    const { connected, needed } = margins.getOrInsertComputed(item.impairments, () =>
      marginOf(history, item, workloadNeeds),
    )
    const last = spans.at(-1)
    if (last?.state === state && last.connected === connected && last.needed === needed)
      spans[spans.length - 1] = { ...last, untilUs: item.untilUs }
    else spans.push({ fromUs: item.fromUs, untilUs: item.untilUs, state, connected, needed })
  }
  return spans
}

function marginOf(
  history: ClusterHistory,
  state: ClusterState,
  workloadNeeds: readonly (readonly Need[])[],
): Margin {
  const margins = workloadNeeds.flatMap((needs) => {
    const result = history.quorum(needs, state)
    const connectivity = history.connectivity(state)
    if (result.unmet !== null && result.isCutOff && !isAskedDirectly(result.unmet, needs)) {
      const counts = result.entries.map((entry) => reachedCount(entry, result.unmet, connectivity))
      return [{ connected: Math.max(...counts), needed: result.unmet.count }]
    }
    const entries =
      'entries' in result ? result.entries : needs[0]!.members.filter((node) => connectivity.isUp(node))
    // Where there is a quorum, a single node that a request also needs is shown only while it is missing.
    const quorums = needs.filter((need) => need.role === 'quorum' || need === result.unmet)
    return (quorums.length > 0 ? quorums : needs).map((need) => ({
      connected:
        isAskedDirectly(need, needs) && entries.length > 0
          ? Math.max(...entries.map((entry) => peersOf(entry, need, connectivity).length))
          : (groupSizes(need, connectivity)[0] ?? 0),
      needed: need.count,
    }))
  })
  const spare = ({ connected, needed }: Margin): number => connected - needed
  return margins.reduce((least, item) => (spare(item) < spare(least) ? item : least))
}

/** The first time in the period at which the track has no quorum, or loses its working leader; null if there is none. */
export function firstSetbackUs(track: readonly QuorumSpan[], period: Span): number | null {
  const setback = track.find(({ state, fromUs }, i) => {
    const losesLeader = state === 'no-leader' && track[i - 1]?.state === 'available'
    return period.fromUs <= fromUs && fromUs < period.untilUs && (state === 'lost' || losesLeader)
  })
  return setback?.fromUs ?? null
}

/** The times in which the track has one of these states. */
export function timesOf(track: readonly QuorumSpan[] | null, ...states: QuorumSpan['state'][]): Span[] {
  return union((track ?? []).filter(({ state }) => states.includes(state)))
}

/**
 * Whether the nodes' state shows that the cluster could have served some requests for most of an outage. Such a period is
 * only said to have had no success.
 */
export function couldServeIn(outage: Span, track: readonly QuorumSpan[] | null): boolean {
  return track !== null && 2 * timeIn(timesOf(track, 'lost', 'no-leader'), outage) < lengthUs(outage)
}

/** Whether the span may be called "no quorum". The track is also lost without one needed node, such as the only proposer. */
export function lacksQuorum({ state, needed }: QuorumSpan): boolean {
  return state === 'lost' && needed > 1
}
