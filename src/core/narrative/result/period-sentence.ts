/**
 * Says why clients lost time in a step. Its reason picks the template, which is filled with what the cluster lacked. How
 * that ended follows, and then one wait as evidence.
 */
import type { Measures } from '../../measure/measures.ts'
import { byName, isOwnClient } from '../../model/identity.ts'
import type { ClusterLack, WaitExample } from '../../model/results/lost-time.ts'
import { blockedSources, stopsAllMessages, type WaitChain } from '../../model/results/wait-chain.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { unreachable } from '../../base/unreachable.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { instantUs, type MoveGroup, type RunWithMoves } from '../period-moves.ts'
import { chainText } from '../wait-text.ts'
import type { HarmedPeriod } from './harmed-periods.ts'
import {
  absence,
  failoverText,
  fewNames,
  leaderRole,
  lossText,
  manualFailoverText,
  missingQuorumText,
  neededNodesText,
  type LackContext,
} from './lack-text.ts'
import { seconds } from './service-answer.ts'

export interface PeriodSentence {
  /** At most 14 words. Null if the reason is unknown. */
  readonly lead: CatalogueText | null
  /** The leader's other events, and the event that ended the harm. */
  readonly sequel: readonly CatalogueText[]
  readonly evidence: readonly CatalogueText[]
  /** The number of the step in which the harm began. That is an earlier one if it has only gone on in this step. */
  readonly origin: number
  /** For `unreachable`, the last of the faults that left too few nodes. */
  readonly decidingFault: string | undefined
}

/** A live node is back at most this long after its restart. */
const restartUsMax = 10 * instantUs
const namedMovesMax = 3
/** A wait with more kinds of obstacle takes three lines, and is evidence of none of them. */
const obstacleKindsMax = 2

export function periodSentence(step: HarmedPeriod, run: RunWithMoves): PeriodSentence {
  const example = step.examples.find(({ reason }) => reason === step.reason)
  const context = {
    info: protocolInfoOf(run.experiment),
    events: run.events,
    atUs: example?.atUs ?? step.fromUs,
  }
  // The sentence about a manual failover names the leader's loss itself.
  const failover = step.reason === 'operator' ? null : failoverIn(step, run, context)
  const own = beyondTolerance(step, example, run, context) ?? leadOf(step, example, failover, run, context)
  // Clients that still wait for a replaced leader are the end of its failover. Those that are cut off or pinned are not.
  const isPinned =
    run.experiment.workload.targeting === 'home' && run.experiment.workload.policy.retries === 0
  const cause = example?.lack?.cause
  const isSequel =
    step.reason === 'client' && cause !== 'partition' && cause !== 'pinned-clients' && !isPinned
  const [lead = null, ...second] = new Set(
    (isSequel ? [failover, own] : [own, failover]).filter((text) => text !== null),
  )
  const sequel = [...second, ...endingOf(step, example?.lack, run.measures)]
  // A lack may take the place of another, and then begins with a heal. The move behind it is its last fault.
  const causes = run.measures.faults.filter(({ fault }) => example?.lack?.faults.includes(fault))
  const beganUs = Math.min(example?.lack?.fromUs ?? Infinity, causes.at(-1)?.fromUs ?? Infinity)
  const origin = Math.min(
    step.number,
    step.all.findLastIndex(({ fromUs }) => fromUs <= beganUs + instantUs),
  )
  const decidingFault = step.reason === 'unreachable' ? causes.at(-1)?.fault : undefined
  return {
    lead,
    sequel,
    origin,
    decidingFault,
    evidence: example === undefined ? [] : evidenceOf(example, lead),
  }
}

function leadOf(
  { reason, moves }: HarmedPeriod,
  example: WaitExample | undefined,
  failover: CatalogueText | null,
  run: RunWithMoves,
  context: LackContext,
): CatalogueText | null {
  const { lack, chain = null } = example ?? {}
  const needed = chain === null ? [] : blockedSources(chain).filter(({ isSpare }) => !isSpare)
  const obstacle = needed[0]?.obstacle
  const nodes = needed.flatMap((source) => (source.obstacle === obstacle ? source.node : [])).sort(byName)
  const absent =
    obstacle &&
    absence(nodes, obstacle === 'partition' || !stopsAllMessages(obstacle) ? 'unreached' : obstacle)
  const plain = textFor(`why.lost.${reason}`, { role: leaderRole(context.info) })
  const holdsLock = context.info.family === 'locks' && chain?.at(-1)!.reason === 'contention'
  const withAbsence = absent
    ? textFor('why.absence', { reason: holdsLock ? `${reason}Lock` : reason, absence: absent })
    : plain
  const refusal =
    example?.refusal === undefined ? null : textFor('why.lost.refused', { reason: example.refusal })
  switch (reason) {
    case 'unreachable':
      if (lack?.cause === 'partition' && lack.evidence.role === undefined) return clientText(example!, run)
      if (lack?.cause === 'no-quorum' && lack.evidence.needed !== 1) return missingQuorumText(lack, context)
      return lack?.evidence.role === undefined ? withAbsence : neededNodesText(lack, context)
    case 'timeout':
      if (failover === null && chain?.at(-1)!.awaitsResend) return textFor('why.lost.resend')
      return holdsLock ? withAbsence : (failover ?? withAbsence)
    case 'election':
      if (chain?.[0]!.rule === 'no-op') return textFor('why.lack.firstWrite', { node: chain[0].node })
      return failover ?? plain
    case 'slow': {
      const isDuel = context.info.family === 'consensus' && chain?.at(-1)!.reason === 'contention'
      const isOfNodes = obstacle === 'slow-disk' || obstacle === 'slow-node'
      const all =
        lack?.evidence.nodes.length && lack.evidence.leaderWas === undefined ? lack.evidence.nodes : nodes
      // Without that fault, the syncs were ordinary, and long only beside the deadline.
      const isOrdinaryDisk =
        obstacle === 'slow-disk' && !run.measures.faults.some(({ kind }) => kind === 'slow-disk')
      return obstacle
        ? textFor('why.slowed', {
            obstacle: isOrdinaryDisk ? 'disk' : obstacle.replace('-', '_'),
            what: isDuel ? 'duel' : (chain!.at(-1)!.reason ?? ''),
            nodes: isOfNodes ? fewNames(all) : '',
            count: all.length,
          })
        : plain
    }
    case 'client':
      return (example && clientText(example, run)) ?? failover ?? plain
    case 'contention': {
      // A request's own node only queues it. A wait further on is for a lock.
      const isForLock = (chain?.findLastIndex((wait) => wait.reason === 'contention') ?? 0) > 0
      const forOthers = context.info.family === 'consensus' ? 'proposers' : 'queue'
      return textFor('why.lost.contention', { what: isForLock ? 'lock' : forOthers })
    }
    case 'operator':
      return (lack && manualFailoverText(lack, context)) ?? plain
    case 'recovery':
      return plain
    // After a move, ordinary waits may last so long for a reason that no node states.
    case 'work':
      return refusal ?? (moves.length === 0 ? plain : null)
    case 'unknown':
      return refusal
    default:
      return unreachable(reason)
  }
}

/** Null if the clients were merely slow to find the node that serves. */
function clientText(example: WaitExample, run: RunWithMoves): CatalogueText | null {
  const { lack, chain } = example
  const first = chain?.[0]
  // The user's own request goes to one node only.
  const followsRedirects = run.experiment.workload.policy.retries > 0 && !isOwnClient(example.client)
  const [blocked] = chain === null ? [] : blockedSources(chain)
  const text = (how: string, node = ''): CatalogueText =>
    textFor('why.client', { how, node, state: blocked?.obstacle ?? '' })
  if (lack?.cause === 'partition' && lack.evidence.role === undefined) return text('cutOff')
  if (hasOpenBreaker(run, chain)) return text('breaker')
  if (first?.kind === 'client.withholds') return text('withholds')
  if (first?.kind === 'client.asks') return blocked ? text('absent', blocked.node) : text('lost')
  if (lack?.cause === 'pinned-clients' || (first?.kind === 'client.stays' && !followsRedirects))
    return text('pinned')
  // Every node refers it to the one that is away.
  if (first?.reason === 'client' && blocked) return text('absent', blocked.node)
  // A node with a count holds the request, and collects answers in vain.
  return first?.count && blocked ? text('stale', first.node) : null
}

/** A request that its client holds back reaches no node, so no wait shows why. */
function hasOpenBreaker({ experiment }: RunWithMoves, chain: WaitChain | null): boolean {
  const { policy, targeting } = experiment.workload
  // Nothing else keeps such a client from following a redirect.
  if (chain?.[0]!.kind === 'client.stays')
    return policy.breaker !== null && policy.retries > 0 && targeting !== 'home'
  return chain?.[0]!.kind === 'client.withholds' && policy.breaker !== null && policy.bulkhead === null
}

/** A Byzantine node may send what one node waits for and mislead another, so neither a state nor a wait shows it. */
function beyondTolerance(
  { reason }: HarmedPeriod,
  example: WaitExample | undefined,
  run: RunWithMoves,
  { info, atUs }: LackContext,
): CatalogueText | null {
  const liars = liesAt(atUs, run.measures).flatMap(({ targets }) => targets)
  if (info.family !== 'byzantine' || reason === 'unreachable' || liars.length === 0 || !example?.chain)
    return null
  const absent = blockedSources(example.chain).filter(({ obstacle }) => stopsAllMessages(obstacle))
  const faulty = [...new Set([...liars, ...absent.map(({ node }) => node)])].sort(byName)
  const tolerated = info.faultModel.toleratedFailures(run.experiment.nodes)
  return faulty.length > Math.max(1, tolerated)
    ? textFor('why.lack.tolerance', { nodes: fewNames(faulty), tolerated })
    : null
}

/** The change of leader in which the step lost most time. */
function failoverIn(
  { examples }: HarmedPeriod,
  { measures }: RunWithMoves,
  context: LackContext,
): CatalogueText | null {
  const waits = examples.filter(({ reason }) => reason === 'timeout' || reason === 'election')
  for (const { atUs, lack } of waits) {
    // The cluster's state takes a Byzantine leader for one that works.
    const byzantine = byzantineFailover(atUs, measures, context)
    if (byzantine !== null) return byzantine
    if (lack?.cause === 'failover' || lack?.cause === 'stuck-leader')
      return failoverText(lack, { ...context, atUs })
  }
  return null
}

/**
 * Null unless the leader at that time is Byzantine. Several such leaders in a row count as one failover if no client got an
 * answer between them.
 */
function byzantineFailover(atUs: number, measures: Measures, context: LackContext): CatalogueText | null {
  const { leaders, outages } = measures
  const lieOf = (index: number): Measures['faults'][number] | undefined =>
    liesAt(atUs, measures).find(({ targets }) => targets.some((node) => node === leaders[index]?.node))
  const outage = outages.find(({ fromUs, untilUs }) => fromUs <= atUs && atUs <= untilUs)
  const beganInOutage = (index: number): boolean => {
    const timeUs = leaders[index]?.timeUs
    return outage !== undefined && timeUs !== undefined && outage.fromUs <= timeUs && timeUs <= outage.untilUs
  }

  let first = leaders.findLastIndex(({ timeUs }) => timeUs <= atUs)
  if (lieOf(first) === undefined) return null
  let next = first + 1
  while (beganInOutage(first) && lieOf(first - 1) !== undefined) first--
  while (beganInOutage(next + 1) && lieOf(next) !== undefined) next++

  const [leader, successor] = [leaders[first]!, leaders[next]]
  const loss = lossText(leader.node, 'byzantine', context)
  if (successor === undefined) return textFor('why.lack.unreplaced', { loss, cause: 'open' })
  const time = seconds(successor.timeUs - Math.max(lieOf(first)!.fromUs, leader.timeUs))
  return textFor('why.lack.replaced', { loss, node: successor.node, time, who: 'other' })
}

function liesAt(atUs: number, { faults }: Measures): Measures['faults'] {
  return faults.filter(
    ({ kind, fromUs, untilUs }) => kind === 'byzantine' && fromUs <= atUs && atUs < (untilUs ?? Infinity),
  )
}

/** Names the later step whose heal or restart ended the lack. */
function endingOf(
  { number, all }: HarmedPeriod,
  lack: ClusterLack | undefined,
  { lostTime }: Measures,
): CatalogueText[] {
  if (lack === undefined || lack.evidence.successor !== undefined || lack.untilUs > lostTime!.untilUs)
    return []
  const index = all.findLastIndex(({ fromUs }) => fromUs <= lack.untilUs)
  const ends = all[index]!.moves.filter(
    ({ isEnd, atUs }) => isEnd && atUs <= lack.untilUs && lack.untilUs - atUs <= restartUsMax,
  )
  return index > number && ends.length > 0
    ? [textFor('why.until', { number: index, moves: movesText({ moves: ends }) })]
    : []
}

/** The messages that a crash takes with it are left out. */
export function movesText({ moves: all }: Pick<MoveGroup, 'moves'>): CatalogueText {
  const moves = all.some(({ fault }) => fault?.kind === 'crash')
    ? all.filter(({ isOnMessage }) => !isOnMessage)
    : all
  const names = moves.slice(0, namedMovesMax).map(({ name }) => name())
  const more =
    moves.length > namedMovesMax ? [textFor('steps.name.more', { count: moves.length - namedMovesMax })] : []
  return [...names, ...more].reduce((first, second) => textFor('story.list', { first, second }))
}

export function waitText({ chain, atUs }: { chain: WaitChain; atUs: number }): CatalogueText {
  return textFor('why.wait', {
    text: chainText(chain),
    time: textFor('story.seconds', { value: (atUs / 1_000_000).toFixed(2) }),
  })
}

function evidenceOf({ chain, atUs, refusal }: WaitExample, lead: CatalogueText | null): CatalogueText[] {
  if (chain === null) return []
  const obstacleKinds = new Set(blockedSources(chain).map(({ obstacle }) => obstacle))
  if (obstacleKinds.size > obstacleKindsMax) return []
  const isSaid =
    refusal === undefined || [lead, chain[0]!.text].some((text) => text?.values['reason'] === refusal)
  return [waitText({ chain, atUs }), ...(isSaid ? [] : [textFor('why.wait.refusal', { reason: refusal })])]
}
