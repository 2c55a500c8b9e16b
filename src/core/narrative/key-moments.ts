/** Chooses the key moments of a run's summary. */
import { findFaultKind, isInstant } from '../fault/kinds/index.ts'
import type { Measures } from '../measure/measures.ts'
import { checkInfoOf } from '../model/results/check-table.ts'
import type { Disruption } from '../model/results/disruption.ts'
import type { NodeId } from '../model/identity.ts'
import { isBlockedNote, isRoleNote } from '../model/note.ts'
import { systemNoteOf } from '../model/external/system-note.ts'
import { clusterAt } from '../trace/playback.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { Verdict } from '../model/verdict.ts'
import type { ProtocolInfo } from '../protocol/contract.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { describeEvent } from './describe-event.ts'
import type { KeyFigure } from '../protocol/key-figure.ts'
import { describeOutcome, endUs, type ViolatedCheck, type Contradiction } from './summary-violations.ts'
import { initialPeriodUs, hasStableLeader, nextLeader, describeIncident } from './incidents.ts'
import type { Incident } from '../trace/incident.ts'

/** A key moment of the run. */
export interface KeyMoment {
  readonly atUs: number
  /** The time from which the cluster shows it, if that is later: a live node is recorded as stopped after the order. */
  readonly shownUs?: number
  readonly sentence: CatalogueText
  /**
   * `seen` marks the anomaly that a client saw. The first invariant violation is marked `cause` if it led to that
   * anomaly, or `first` if it came long before.
   */
  readonly tag: 'cause' | 'first' | 'seen' | null
  /** The nodes involved. */
  readonly nodes: readonly NodeId[]
}

/**
 * The default number of moments. The run's start and end are added only while fewer than `defaultMomentsMax - 1`
 * moments are chosen.
 */
const defaultMomentsMax = 5

/** Faults described besides the main one. The rest are counted. */
const otherFaultsMax = 2

/** The window for an immediate consequence. */
const immediateUs = 100_000

interface SummaryContext {
  readonly info: ProtocolInfo
  readonly nodes: readonly NodeId[]
  readonly narratedEvents: readonly TraceEvent[]
  readonly endUs: number
  readonly incidents: readonly Incident[]
  readonly trouble: Incident | null
  readonly largest: Disruption | null
  readonly measures: Measures | null
  readonly broken: readonly ViolatedCheck[]
  readonly contradiction: Contradiction | null
  readonly figures: readonly KeyFigure[]
  readonly momentsMax?: number
}

/** The most informative moments, in time order. */
export function momentsOf(context: SummaryContext): readonly KeyMoment[] {
  const chosen: KeyMoment[] = []
  const choose = (moments: readonly KeyMoment[], max: number): void => {
    for (const moment of moments)
      if (chosen.length < max && !chosen.some((other) => other.atUs === moment.atUs)) chosen.push(moment)
  }
  const { momentsMax = defaultMomentsMax } = context
  const [startMoment, ...laterMoments] = mainFaultMoments(context)
  const keyFigureMoments = figureMoments(context)
  const first =
    startMoment === undefined
      ? []
      : [keyFigureMoments.find(({ atUs }) => atUs === startMoment.atUs) ?? startMoment]
  choose([...violationMoments(context), ...first], momentsMax)
  // A disk can be damaged and read in the same instant, and both get a moment.
  chosen.push(...damageMoments(context).slice(0, momentsMax - chosen.length))
  choose(causingFaultMoments(context), momentsMax - 1)
  choose(keyFigureMoments, momentsMax)
  choose(laterMoments, momentsMax)
  if (momentsMax > defaultMomentsMax) choose(otherFaultMoments(context), momentsMax)
  choose(startAndEndMoments(context), defaultMomentsMax - 1)
  return chosen.sort((a, b) => a.atUs - b.atUs || Number(a.tag !== null) - Number(b.tag !== null))
}

const untaggedMoment = (atUs: number, text: CatalogueText, nodes: readonly NodeId[] = []): KeyMoment => ({
  atUs,
  sentence: text,
  tag: null,
  nodes,
})

/** The cause, the anomaly, and the operation that it contradicts. */
function violationMoments({ nodes, broken, contradiction }: SummaryContext): KeyMoment[] {
  const moments: KeyMoment[] = []
  const seen = contradiction?.seen ?? null
  const before = contradiction?.before ?? null
  const cause = broken.find(({ isRule }) => isRule)?.verdict
  if (cause?.atUs !== undefined && (seen === null || cause.atUs <= endUs(seen))) {
    const tag = before !== null && cause.atUs < before.callUs ? 'first' : 'cause'
    moments.push({ ...untaggedMoment(cause.atUs, describeCause(cause), nodesNamedIn(cause, nodes)), tag })
  }
  if (seen !== null) moments.push({ ...untaggedMoment(endUs(seen), describeOutcome(seen)), tag: 'seen' })
  if (before !== null) moments.push(untaggedMoment(endUs(before), describeOutcome(before)))
  return moments
}

function describeCause({ check, sentence: text }: Verdict): CatalogueText {
  return checkInfoOf(check).kind === 'durability' ? textFor('story.early', text.values) : text
}

/** The nodes that a verdict names, in its order. */
function nodesNamedIn({ sentence: text }: Verdict, nodes: readonly NodeId[]): readonly NodeId[] {
  return Object.values(text.values).flatMap((value) => nodes.filter((node) => node === value))
}

/** The fault, its detection, the failover, the resumption of service and the recovery. */
function mainFaultMoments(context: SummaryContext): KeyMoment[] {
  const { info, measures } = context
  const incident = findMainIncident(context)
  if (incident === null) return []
  const { newLeader, firstReaction, unblocked, recovered } = incidentEventsOf(context, incident)
  const moments = [incidentMoment(context, incident)]
  // If a node returns as leader, its return comes first.
  if (recovered?.timeUs === newLeader?.timeUs && recovered !== undefined)
    moments.push(momentOf(recovered, info))
  if (newLeader !== null) moments.push(momentOf(newLeader, info))
  const impact = measures?.impact
  if (impact?.kind === 'outage' && !impact.isOpen && impact.untilUs > incident.atUs)
    moments.push(untaggedMoment(impact.untilUs, textFor('story.served')))
  if (firstReaction !== undefined) moments.push(momentOf(firstReaction, info))
  if (unblocked !== undefined) moments.push(momentOf(unblocked, info))
  for (const end of [lastEndInOutage(context), recovered])
    if (end !== undefined) moments.push(momentOf(end, info))
  return moments.filter(({ atUs }) => atUs < anomalyObservedUs(context))
}

/** If several faults overlap, service can resume at the end of another fault than the one that stopped it. */
function lastEndInOutage({ measures, incidents, narratedEvents }: SummaryContext): TraceEvent | undefined {
  const impact = measures?.impact
  if (impact?.kind !== 'outage' || impact.isOpen) return undefined
  const earlier = incidents.filter(({ atUs }) => atUs <= impact.fromUs)
  return narratedEvents.findLast(
    (event) =>
      event.timeUs > impact.fromUs &&
      event.timeUs < impact.untilUs &&
      earlier.some((incident) => isEnd(event, incident)),
  )
}

/** The faults that together caused the largest disruption. */
function causingFaultMoments(context: SummaryContext): KeyMoment[] {
  const { incidents, largest } = context
  return incidents
    .filter(
      ({ atUs, events }) =>
        atUs > initialPeriodUs && events.some(({ fault }) => largest?.faults.includes(fault)),
    )
    .filter(({ atUs }) => atUs < anomalyObservedUs(context))
    .slice(0, otherFaultsMax + 1)
    .map((other) => incidentMoment(context, other))
}

function incidentMoment(context: SummaryContext, incident: Incident): KeyMoment {
  const { info, nodes, incidents, narratedEvents } = context
  const { atUs } = incident
  const moment = untaggedMoment(
    atUs,
    describeIncident(incident, nodes.length, hasStableLeader(info)),
    incident.nodes,
  )
  // Nodes that were stopped one after another may be recorded in any order.
  const active = incidents.filter((other) => other.atUs <= atUs && atUs < (other.untilUs ?? Infinity))
  const shownUs = Math.max(atUs, ...active.map((other) => recordedStopUs(other, narratedEvents)))
  return shownUs > atUs ? { ...moment, shownUs } : moment
}

/** The time by which the trace shows the nodes of a crash or pause as stopped; for other faults, their start. */
function recordedStopUs({ kind, atUs, untilUs, nodes }: Incident, events: readonly TraceEvent[]): number {
  const definition = findFaultKind(kind)
  if (definition?.turns !== undefined || (kind !== 'pause' && definition?.keepsDown !== true)) return atUs
  const effect = kind === 'pause' ? 'paused' : 'crashed'
  // A node that was already stopped has another change first.
  const stopUs = (node: NodeId): number => {
    const change = events.find(
      (event) =>
        (event.kind === effect || event.kind === 'started' || event.kind === 'resumed') &&
        event.node === node &&
        event.timeUs >= atUs,
    )
    return change?.kind === effect && change.timeUs < (untilUs ?? Infinity) ? change.timeUs : atUs
  }
  return Math.max(atUs, ...nodes.map(stopUs))
}

/** The key events of the run's key figures. */
function figureMoments({ figures, info }: SummaryContext): KeyMoment[] {
  return figures.flatMap(({ events = [] }) => events.map((event) => momentOf(event, info)))
}

/** The first damaged row that a node read, and the outcome. */
function damageMoments({ narratedEvents, info }: SummaryContext): KeyMoment[] {
  const found = narratedEvents.find((event) => event.kind === 'damaged')
  if (found === undefined) return []
  const end = narratedEvents.find(
    (event) =>
      (event.kind === 'refused' || (event.kind === 'noted' && event.note.kind === 'whole')) &&
      event.node === found.node &&
      event.seq > found.seq,
  )
  return (end === undefined ? [found] : [found, end]).map((event) => momentOf(event, info))
}

/** Other blocked nodes, then the start and end of each other fault. */
function otherFaultMoments(context: SummaryContext): KeyMoment[] {
  const { info, incidents, narratedEvents } = context
  const main = findMainIncident(context)
  const first = main === null ? undefined : incidentEventsOf(context, main).firstReaction
  const transaction = first === undefined ? null : inDoubtTransactionOf(first)
  const blockedOnSameTransaction = narratedEvents.filter(
    (event) => event.kind === 'noted' && transaction !== null && inDoubtTransactionOf(event) === transaction,
  )
  const others = incidents.filter(
    (other) => other !== main && other.atUs > initialPeriodUs && other.atUs < anomalyObservedUs(context),
  )
  // A single remaining fault is described rather than counted.
  const rest = others.length > otherFaultsMax + 1 ? others.slice(otherFaultsMax) : []
  const moments = others.slice(0, others.length - rest.length).flatMap((incident) => {
    const { newLeader, unblocked, recovered } = incidentEventsOf(context, incident)
    const isBackFirst = (recovered?.timeUs ?? Infinity) < (newLeader?.timeUs ?? Infinity)
    const end = unblocked ?? (isBackFirst ? recovered : newLeader) ?? recovered
    const startMoment = incidentMoment(context, incident)
    return end === undefined ? [startMoment] : [startMoment, momentOf(end, info)]
  })
  const [next] = rest
  if (next !== undefined)
    moments.push(untaggedMoment(next.atUs, textFor('story.more', { count: rest.length })))
  return [...blockedOnSameTransaction.map((event) => momentOf(event, info)), ...moments].filter(
    ({ atUs }) => atUs < anomalyObservedUs(context),
  )
}

/** The time at which a client first observed the anomaly. */
function anomalyObservedUs({ contradiction }: SummaryContext): number {
  const seen = contradiction?.seen ?? null
  return seen === null ? Infinity : endUs(seen)
}

/** The fault that led to the first key event or to the anomaly, whichever came first; else the main fault. */
function findMainIncident(context: SummaryContext): Incident | null {
  if (anomalyObservedUs(context) === Infinity && (context.largest?.faults.length ?? 0) > 1)
    return context.trouble
  const untilUs = Math.min(anomalyObservedUs(context), figureMoments(context)[0]?.atUs ?? Infinity)
  if (untilUs === Infinity) return context.trouble
  const earlier = context.incidents.filter(({ atUs }) => atUs <= untilUs)
  return earlier.at(-1) ?? (anomalyObservedUs(context) === Infinity ? context.trouble : null)
}

interface IncidentEvents {
  /** The event in which the next leader took over. */
  readonly newLeader: EventOf<'noted'> | null
  readonly firstReaction: EventOf<'noted'> | undefined
  /** The end of the in-doubt state that `firstReaction` reported. */
  readonly unblocked: TraceEvent | undefined
  /** The end of the fault or the node's restart. Absent if the returning node describes its own recovery. */
  readonly recovered: TraceEvent | undefined
}

/** The key events of a fault. */
function incidentEventsOf(context: SummaryContext, incident: Incident): IncidentEvents {
  const { info, narratedEvents } = context
  const hasLeader = hasStableLeader(info)
  const leader = hasLeader ? nextLeader(narratedEvents, incident.atUs) : null
  // A leader that keeps its role in a new epoch notes it again.
  const keptRole =
    leader !== null &&
    clusterAt(narratedEvents, context.nodes, leader.timeUs - 1).nodes.some(
      ({ node, up, role }) => node === leader.node && up && role?.leads === true,
    )
  const next = leader !== null && !keptRole && followsIncident(leader.timeUs, incident) ? leader : null
  const noticed = findFirstReaction(context, incident, leader?.timeUs ?? Infinity)
  const endEvent = narratedEvents.find((event) => event.timeUs > incident.atUs && isEnd(event, incident))
  const isRecoveryDescribed =
    endEvent?.kind === 'started' &&
    noticed !== undefined &&
    noticed.timeUs - endEvent.timeUs < immediateUs &&
    noticed.node === endEvent.node
  const released = noticed === undefined ? undefined : findUnblocked(narratedEvents, noticed)
  return {
    newLeader: next,
    firstReaction: noticed,
    unblocked: released,
    recovered: isRecoveryDescribed ? undefined : endEvent,
  }
}

/** The transaction on which the note reports the node as blocked; null for any other note. */
function inDoubtTransactionOf({ note }: EventOf<'noted'>): string | null {
  return isBlockedNote(note) && note.kind === 'blocked' ? note.about : null
}

function findUnblocked(
  narratedEvents: readonly TraceEvent[],
  noticed: EventOf<'noted'>,
): TraceEvent | undefined {
  const transaction = inDoubtTransactionOf(noticed)
  return narratedEvents.find(
    (event) =>
      event.kind === 'noted' &&
      event.node === noticed.node &&
      event.timeUs > noticed.timeUs &&
      event.note.kind === 'unblocked' &&
      isBlockedNote(event.note) &&
      event.note.about === transaction,
  )
}

/** The start and end of the run, for runs with few other moments. */
function startAndEndMoments({
  nodes,
  narratedEvents,
  info,
  endUs: lastUs,
  contradiction,
}: SummaryContext): KeyMoment[] {
  const first = nextLeader(narratedEvents, -1)
  const hasLeader = hasStableLeader(info)
  const additions = narratedEvents.filter(
    (event) => event.kind === 'intervened' && event.deed.kind === 'addNode',
  )
  const initial = nodes.slice(0, nodes.length - additions.length)
  // Threads take a moment to start, and until then all nodes would be drawn as down.
  const lastStart = narratedEvents.findLast(
    (event) => event.kind === 'started' && event.incarnation === 1 && initial.includes(event.node),
  )
  return [
    ...(first !== null && hasLeader ? [momentOf(first, info)] : []),
    ...(contradiction === null ? [untaggedMoment(lastUs, textFor('story.over'))] : []),
    untaggedMoment(lastStart?.timeUs ?? 0, textFor('caption.began', { count: initial.length })),
  ]
}

function momentOf(event: TraceEvent, info: ProtocolInfo): KeyMoment {
  const [text] = describeEvent(event, (note, node) => info.explain(note, node), {})
  return untaggedMoment(event.timeUs, text!, 'node' in event ? [event.node] : [])
}

/** A leader change long after a fault has another cause. */
function followsIncident(atUs: number, { untilUs }: Incident): boolean {
  return atUs < (untilUs ?? Infinity) + 1_000_000
}

/** The first reaction among the protocol's notes: a blocked node, else a candidate, else a note of a new kind. */
function findFirstReaction(
  context: SummaryContext,
  incident: Incident,
  untilUs: number,
): EventOf<'noted'> | undefined {
  const { narratedEvents } = context
  // The evidence that a fault acted is Faultline's own, and no reaction of a node.
  const notes = narratedEvents
    .filter((event) => event.kind === 'noted')
    .filter(({ note }) => systemNoteOf(note) === null)
  const earlierKinds = new Set(
    notes.filter(({ timeUs }) => timeUs < incident.atUs).map(({ note }) => note.kind),
  )
  const during = notes.filter(
    (event) => event.timeUs > incident.atUs && event.timeUs < untilUs && !isByzantine(context, event),
  )
  return (
    during.find(({ note }) => note.kind === 'blocked') ??
    during.find(({ note }) =>
      isRoleNote(note) ? /candidate/i.test(note.role) : !earlierKinds.has(note.kind),
    )
  )
}

/** A Byzantine node's notes describe correct behaviour, but its messages may differ from them or not be sent. */
function isByzantine({ incidents }: SummaryContext, { node, timeUs }: EventOf<'noted'>): boolean {
  return incidents.some(
    ({ kind, nodes, atUs, untilUs }) =>
      kind === 'byzantine' && nodes.includes(node) && atUs <= timeUs && timeUs < (untilUs ?? Infinity),
  )
}

function isEnd(event: TraceEvent, { events, nodes }: Incident): boolean {
  if (event.kind === 'started') return nodes.includes(event.node)
  return (
    event.kind === 'healed' &&
    event.faultKind !== 'crash' &&
    !isInstant(event.faultKind) &&
    // The end of a rollback is told by the restart.
    event.effect.disksHarmed === undefined &&
    events.some(({ fault }) => fault === event.fault)
  )
}
