/** The caption above the cluster view. */
import { findFaultKind } from '../fault/kinds/index.ts'
import { checkInfoOf } from '../model/results/check-table.ts'
import type { QuorumSpan } from '../model/results/disruption.ts'
import type { NodeId } from '../model/identity.ts'
import type { NodeView } from '../model/display/node-view.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { Verdict } from '../model/verdict.ts'
import { completeConfig, type ProtocolInfo, type Cluster, type Config } from '../protocol/contract.ts'
import type { TraceEvent } from '../trace/event.ts'
import { shapeOf } from '../trace/injection.ts'
import { hasMessage } from '../text/catalogue.ts'
import { currentCaptionEvents, describesState } from './caption-events.ts'
import { commaList } from './name-list.ts'
import { narrate } from './narration.ts'
import { servesWithout } from '../protocol/tolerance.ts'
import { isolatedNodes, hasStableLeader } from './incidents.ts'
import { checkName } from './verdict-text.ts'

/** The latest event and the cluster's status, both as of the playhead. */
export interface Caption {
  readonly latest: CatalogueText
  /** The event that `latest` describes, if any. */
  readonly event?: TraceEvent
  /** All notable events that have not been superseded, oldest first. */
  readonly current: readonly TraceEvent[]
  readonly status: CatalogueText
  /** The node that reported `status`, if any. */
  readonly node?: NodeId
}

/** A node's displayed state at the playhead. */
export interface CaptionNode {
  readonly node: NodeId
  readonly up: boolean
  readonly paused: boolean
  readonly view: Pick<NodeView, 'leads' | 'shape' | 'trouble'> | null
}

/** A run up to the playhead. */
export interface Playhead {
  readonly info: ProtocolInfo
  /** The settings that differ from the protocol's defaults. */
  readonly config: Config
  readonly nowUs: number
  /** The narrated events, oldest first. */
  readonly narratedEvents: readonly TraceEvent[]
  readonly nodes: readonly CaptionNode[]
  readonly verdicts: readonly Verdict[]
  /** The Quorum track, as far as it is measured. */
  readonly quorum?: readonly QuorumSpan[] | null | undefined
  /** The injected bug changes the quorum, so the caption counts none. */
  readonly hasQuorumBug?: boolean
}

/** An event that is older than this is shown with its time. */
const recentUs = 500_000

export function captionOf(playhead: Playhead): Caption {
  const { info, narratedEvents, verdicts } = playhead
  const current = currentCaptionEvents(info, narratedEvents)
  const event = current.at(-1)
  const violation = verdicts.find(isViolation)
  if (violation !== undefined && violation.atUs >= (event?.timeUs ?? 0))
    return { ...violationCaption(violation, info), current }
  return {
    latest: describeLatestEvent(playhead, event),
    ...(event && { event }),
    current,
    ...describeStatus(playhead, current),
  }
}

function describeLatestEvent(
  { info, nodes, nowUs }: Playhead,
  latest: TraceEvent | undefined,
): CatalogueText {
  const count = nodes.length
  const up = nodes.filter((node) => node.up).length
  if (latest === undefined)
    return textFor(up === count ? 'caption.cluster' : 'caption.running', { up, count })
  if (latest.kind === 'crashed' && up === 0 && count > 1) return textFor('caption.allDown', { count })
  const text = narrate(latest, (note, node) => info.explain(note, node), info.id)[0]!
  if (describesState(latest) || nowUs - latest.timeUs <= recentUs) return text
  return textFor('caption.earlier', { text, seconds: (latest.timeUs / 1_000_000).toFixed(1) })
}

function isViolation(verdict: Verdict): verdict is Verdict & { readonly atUs: number } {
  return verdict.answer === 'illegal' && verdict.promised !== false && verdict.atUs !== undefined
}

function violationCaption(
  { check, sentence: explanation, atUs }: Verdict & { readonly atUs: number },
  info: ProtocolInfo,
): Pick<Caption, 'latest' | 'status'> {
  if (checkInfoOf(check).kind === 'durability')
    return { latest: textFor('caption.early', explanation.values), status: textFor('caption.early.watch') }
  const values = { name: checkName(check, info), seconds: (atUs / 1_000_000).toFixed(3) }
  return { latest: textFor('story.violated.at', values), status: explanation }
}

/**
 * Describes the most urgent condition, in this order: needed nodes that are unavailable, repairs, partitions, a missing
 * leader, a stuck node.
 */
function describeStatus(
  playhead: Playhead,
  current: readonly TraceEvent[],
): Pick<Caption, 'status' | 'node'> {
  const { info, nodes } = playhead
  const running = nodes.filter(({ up, paused }) => up && !paused)
  const unavailability = describeUnavailability(playhead, current)
  if (unavailability?.isCritical === true) return { status: unavailability.sentence }
  const repairing = current.flatMap((event) =>
    event.kind === 'noted' && event.note.kind === 'repairing' ? [event.node] : [],
  )
  if (repairing.length > 0) return { status: textFor('caption.repairing', nodeListValues(repairing)) }
  const lostQuorum = playhead.hasQuorumBug === true ? null : describeLostQuorum(playhead)
  const partition = current.findLast((event) => event.kind === 'injected' && event.faultKind === 'partition')
  if (partition?.kind === 'injected') {
    if (lostQuorum !== null) return { status: lostQuorum }
    const isolated = shapeOf(partition) === 'one-way' ? [] : isolatedNodes(partition)
    return {
      status: textFor(
        isolated.length > 0 ? 'caption.apart' : 'caption.partitioned',
        nodeListValues(isolated),
      ),
    }
  }
  if (hasStableLeader(info) && !running.some(({ view }) => view?.leads === true)) {
    const candidates = running.filter(({ view }) => view?.shape === 'candidate').map(({ node }) => node)
    const key = candidates.length > 0 ? 'caption.asksToLead' : 'caption.nobodyLeads'
    const ownKey = `${key}.${info.roleNames?.leader}`
    return { status: textFor(hasMessage(ownKey) ? ownKey : key, nodeListValues(candidates)) }
  }
  const stuck = running.find(({ view }) => (view?.trouble ?? null) !== null)
  if (stuck !== undefined) return { status: stuck.view!.trouble!, node: stuck.node }
  return {
    status: unavailability === null ? textFor('caption.calm') : (lostQuorum ?? unavailability.sentence),
  }
}

/** Null unless the Quorum track shows that no operation has the nodes that it needs. */
function describeLostQuorum({
  info,
  config,
  nodes,
  quorum,
  nowUs,
  narratedEvents,
}: Playhead): CatalogueText | null {
  const span = quorum?.findLast(({ fromUs }) => fromUs <= nowUs)
  if (span?.state !== 'lost') return null
  // The track counts a live crash from its injection, but the cluster shows it only once the node's thread has ended.
  if (isStopPending(nodes, narratedEvents, span.fromUs)) return null
  // The track lags behind a running playhead. Its last state holds until a node returns or a fault ends.
  const hasRecovered = narratedEvents.some(
    ({ kind, timeUs }) => timeUs > span.untilUs && ['healed', 'started', 'resumed'].includes(kind),
  )
  if (nowUs >= span.untilUs && hasRecovered) return null
  const cluster = { nodes: nodes.map(({ node }) => node), config: completeConfig(info.configFields, config) }
  // With several replica groups, each may have a quorum and still not reach the others.
  const isOneGroup = (info.formation?.(cluster).groups?.length ?? 0) <= 1
  return isOneGroup && span.needed > 1
    ? textFor('caption.split', { connected: span.connected, needed: span.needed })
    : textFor('caption.unreachable')
}

/** Whether a crash or pause that was injected since `fromUs` has yet to stop one of its nodes. */
function isStopPending(
  nodes: readonly CaptionNode[],
  events: readonly TraceEvent[],
  fromUs: number,
): boolean {
  const pending = new Set<NodeId>()
  for (const event of events) {
    if (event.timeUs < fromUs) continue
    if (event.kind === 'crashed' || event.kind === 'paused') pending.delete(event.node)
    if (event.kind !== 'injected') continue
    const definition = findFaultKind(event.faultKind)
    if (event.faultKind === 'pause' || (definition?.keepsDown === true && definition.turns === undefined))
      for (const node of event.targets) pending.add(node)
  }
  return nodes.some(({ node, up, paused }) => up && !paused && pending.has(node))
}

/** The consequence of the crashed and paused nodes under this protocol's fault model; null if there are none. */
function describeUnavailability(
  { info, config, nodes, narratedEvents, hasQuorumBug = false }: Playhead,
  current: readonly TraceEvent[],
): { readonly sentence: CatalogueText; readonly isCritical: boolean } | null {
  const unavailable = nodes.filter(({ up, paused }) => !up || paused).map(({ node }) => node)
  if (unavailable.length === 0) return null
  // The settings no longer determine the quorum or the membership.
  if (hasQuorumBug || narratedEvents.some(isMembershipChange))
    return { sentence: textFor('caption.without', nodeListValues(unavailable)), isCritical: false }
  const cluster = {
    info,
    nodes: nodes.map(({ node }) => node),
    config: completeConfig(info.configFields, config),
  }
  const isCritical = !servesWithout(info, unavailable, cluster)
  // While the coordinator runs, a participant in doubt waits for its message, not for the nodes that are down.
  const isBlocked =
    !nodes.some(({ node, view }) => view?.leads === true && !unavailable.includes(node)) &&
    current.some((event) => event.kind === 'noted' && event.note.kind === 'blocked')
  const protocolKey = `${info.id}.tooFew`
  const key = !isCritical
    ? 'caption.without'
    : isBlocked && hasMessage(protocolKey)
      ? protocolKey
      : 'caption.needed'
  return {
    sentence: describeQuorum(cluster, unavailable) ?? textFor(key, nodeListValues(unavailable)),
    isCritical,
  }
}

/** Null where counting the nodes that are up does not explain whether the protocol can serve. */
function describeQuorum(
  cluster: Cluster & { readonly info: ProtocolInfo },
  unavailable: readonly NodeId[],
): CatalogueText | null {
  const { info, nodes } = cluster
  const serves = servesWithout(info, unavailable, cluster)
  for (const { name, members } of info.formation?.(cluster).groups ?? []) {
    const up = members.filter((node) => !unavailable.includes(node)).length
    if (name === '' || up === members.length || 2 * up > members.length !== serves) continue
    return textFor(serves ? 'caption.groupQuorum' : 'caption.groupNoQuorum', {
      name,
      up,
      needed: Math.floor(members.length / 2) + 1,
    })
  }
  if (info.family !== 'consensus' && info.family !== 'byzantine') return null
  if (unavailable.length <= info.faultModel.toleratedFailures(nodes.length) !== serves) return null
  const ownKey = `${info.id}.noQuorum`
  return textFor(serves ? 'caption.quorum' : hasMessage(ownKey) ? ownKey : 'caption.noQuorum', {
    nodes: commaList(unavailable),
    up: nodes.length - unavailable.length,
    count: nodes.length,
  })
}

function isMembershipChange(event: TraceEvent): boolean {
  if (event.kind === 'injected') return event.faultKind.endsWith('-member')
  return event.kind === 'intervened' && 'command' in event.deed && /member/i.test(event.deed.command.kind)
}

function nodeListValues(nodes: readonly NodeId[]): CatalogueText['values'] {
  return { nodes: commaList(nodes), count: nodes.length }
}
