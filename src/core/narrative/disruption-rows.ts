/** Puts each disruption's statement into words: its time, the affected requests, the cause and the ending. */
import { isInstant } from '../fault/kinds/index.ts'
import { shortestOutageUs } from '../measure/availability/outages.ts'
import { lengthUs, overlapUs, type Span } from '../measure/availability/spans.ts'
import { faultsDuring } from '../measure/disruption/suspects.ts'
import type { Measures } from '../measure/measures.ts'
import { inferredBlame } from '../model/results/blame.ts'
import type { Cause, Disruption, DisruptionEvidence } from '../model/results/disruption.ts'
import type { ErasureNote } from '../protocol/erasure-coded/messages.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { TraceEvent } from '../trace/event.ts'
import { faultName, faultNames } from './fault-name.ts'
import { withRealEnds } from './fault-periods.ts'
import { duration } from '../protocol/key-figure.ts'
import { nameList } from './name-list.ts'

export interface DisruptionRow extends Pick<Disruption, 'fromUs' | 'untilUs' | 'faults'> {
  readonly blame: Pick<Disruption['blame'], 'method' | 'sets' | 'dependsOnTiming'>
  readonly time: CatalogueText
  readonly affected: CatalogueText
  readonly cause: CatalogueText
  readonly ending: CatalogueText
}

const rowsMax = 8
/** With more keys or clients than this, only their number is shown. */
const namedMax = 3

/** The largest disruptions, in order of time. */
export function disruptionRows(
  measured: Measures,
  events: readonly TraceEvent[] = [],
  isRealSystem = false,
): DisruptionRow[] {
  const measures = { ...measured, faults: withRealEnds(measured.faults, events) }
  const largest = new Set(byCost(measures.disruptions).slice(0, rowsMax))
  return measures.disruptions
    .filter((item) => largest.has(item))
    .map((item) => (isRealSystem ? withActiveFaults(item, measures) : item))
    .map((item) => {
      const { fromUs, untilUs, faults, blame } = item
      return {
        fromUs,
        untilUs,
        faults,
        blame,
        time: periodText(item),
        affected: withCounts(affectedOf(item), item),
        cause: isRealSystem ? observations(item, measures) : causeText(item, measures, events),
        ending: endingOf(item, measures),
      }
    })
}

export function periodText(item: Span): CatalogueText {
  const seconds = (us: number): string => (us / 1_000_000).toFixed(lengthUs(item) < 1_000_000 ? 2 : 1)
  return textFor('disruption.time', { from: seconds(item.fromUs), until: seconds(item.untilUs) })
}

export function causeText(
  item: Disruption,
  measures: Measures,
  events: readonly TraceEvent[],
): CatalogueText {
  return unrecoverableCause(item, events) ?? restartCause(item, measures) ?? causeOf(item, measures)
}

/** Largest first. */
export function byCost(disruptions: readonly Disruption[]): Disruption[] {
  return disruptions.toSorted((a, b) => costOf(b) - costOf(a))
}

/**
 * The length, weighted by the fraction of requests that missed. Blocked clients send few requests, so a whole class
 * counts at least a quarter. Few missed requests are weak evidence, and count less.
 */
export function costOf(item: Disruption): number {
  const { missed, timely, affects } = item
  const share = Math.max(missed / (missed + timely), affects === 'all' ? 0 : 0.25)
  return (lengthUs(item) * share * missed) / (missed + 1)
}

function withCounts(text: CatalogueText, { affects, missed, unanswered, timely }: Disruption): CatalogueText {
  const counts = Object.entries({
    unanswered,
    slow: missed - unanswered,
    timely: affects === 'all' ? timely : 0,
  })
    .flatMap(([state, count]) => (count === 0 ? [] : textFor(`disruption.tally.${state}`, { count })))
    .reduce((first, second) => textFor('disruption.tally.both', { first, second }))
  return textFor('disruption.counted', { text, counts })
}

export function affectedOf({ affects, subjects, missed, timely }: Disruption): CatalogueText {
  if (affects === 'all' && timely > 0) return textFor('disruption.affected.some')
  if (affects === 'all' && missed === 1) return textFor('disruption.affected.only')
  if (affects !== 'keys' && affects !== 'clients') return textFor(`disruption.affected.${affects}`)
  if (subjects.length > namedMax)
    return textFor(`disruption.affected.${affects}.many`, { count: subjects.length })
  return textFor(`disruption.affected.${affects}`, { names: nameList(subjects) })
}

/** Causes under which the needed nodes respond, so that their replies say more than the cause does. */
const respondingCauses: readonly Cause[] = ['damaged-disk', 'recovery', 'unexplained']

/** Null unless nodes reported unrecoverable keys during the disruption, for at least half of its missed requests. */
function unrecoverableCause(
  { cause, fromUs, untilUs, missed, unanswered }: Disruption,
  events: readonly TraceEvent[],
): CatalogueText | null {
  if (!respondingCauses.includes(cause) || unanswered === 0) return null
  const notes = events.flatMap((event) => {
    if (event.kind !== 'noted' || event.timeUs < fromUs || event.timeUs > untilUs) return []
    const note = event.note as ErasureNote
    return note.kind === 'unrecoverable' && note.needed > 0 ? note : []
  })
  if (notes.length === 0 || 2 * notes.length < missed) return null
  return textFor('disruption.cause.unrecoverable', { k: notes[0]!.needed })
}

function withActiveFaults(item: Disruption, measures: Measures): Disruption {
  const active = faultsDuring(measures, item)
  const faults = measures.faults
    .filter((report) => active.includes(report) || item.faults.includes(report.fault))
    .map(({ fault }) => fault)
  return { ...item, faults, blame: inferredBlame(faults) }
}

/** The facts that stand for a cause in a real system: the faults, who took over, and an overload. */
function observations(item: Disruption, measures: Measures): CatalogueText {
  const active = faultsDuring(measures, item)
  const ended = measures.faults.filter(
    ({ fault, untilUs }) => item.faults.includes(fault) && (untilUs ?? Infinity) <= item.fromUs,
  )
  const leader = measures.leaders.findLast(({ timeUs }) => timeUs > item.fromUs && timeUs <= item.untilUs)
  const seen = (name: string, values: CatalogueText['values'] = {}) => textFor(`system.seen.${name}`, values)
  const time = textFor('story.seconds', { value: ((leader?.timeUs ?? 0) / 1_000_000).toFixed(1) })
  return [
    active.length > 0 && seen('during', { faults: faultNames(active, measures.faults) }),
    ended.length > 0 && seen('after', { faults: faultNames(ended, measures.faults) }),
    active.length + ended.length === 0 && seen('none'),
    leader && seen('leader', { node: leader.node, time }),
    item.evidence.processorWait && seen('overloaded'),
  ]
    .flatMap((fact) => fact || [])
    .reduce((first, second) => seen('both', { first, second }))
}

/** Between two of its nodes, a rolling restart has not ended. */
function restartCause(
  { cause, faults: ids, fromUs }: Disruption,
  { faults }: Measures,
): CatalogueText | null {
  const isRolling = ({ fault, kind, untilUs }: Measures['faults'][number]): boolean =>
    ids.includes(fault) && kind === 'rolling-restart' && (untilUs ?? Infinity) > fromUs + shortestOutageUs
  return cause === 'recovery' && faults.some(isRolling) ? textFor('disruption.cause.recovery.restart') : null
}

/** Whether the nodes that the cause names were stopped by pauses alone. */
export function isPause({ faults: ids, evidence }: Disruption, { faults }: Measures): boolean {
  const own = faults.filter(({ fault }) => ids.includes(fault))
  return evidence.nodes.every((node) => {
    const hits = own.filter(({ targets }) => targets.includes(node))
    return hits.length > 0 && hits.every(({ kind }) => kind === 'pause')
  })
}

/** Whether the needed nodes were of no use although no link to them was cut: those that ran were mute. */
export function isSilence({ cause, evidence }: Disruption): boolean {
  return evidence.role !== undefined && evidence.isCutOff === true && cause !== 'partition'
}

function causeOf(disruption: Disruption, measures: Measures): CatalogueText {
  const { inDoubt, intervention } = disruption.evidence
  if (intervention !== undefined && disruption.cause === 'intervention')
    return interventionClause(intervention)
  const main = mainCauseOf(disruption, measures)
  const cause =
    intervention === undefined
      ? main
      : textFor('disruption.cause.after', { cause: main, intervention: interventionClause(intervention) })
  return inDoubt === undefined
    ? cause
    : textFor('disruption.cause.withDoubt', { cause, nodes: nameList(inDoubt) })
}

export function interventionClause({
  atUs,
  how,
  type,
}: NonNullable<DisruptionEvidence['intervention']>): CatalogueText {
  return textFor(`disruption.intervention.${type === undefined ? 'any' : 'typed'}`, {
    seconds: (atUs / 1_000_000).toFixed(1),
    action: textFor(`disruption.intervention.${how}`),
    type: type ?? '',
  })
}

function mainCauseOf(disruption: Disruption, measures: Measures): CatalogueText {
  const { cause, evidence, missed } = disruption
  const isPaused = isPause(disruption, measures)
  const { nodes, role, isCutOff, challenger, leaderWas, elections, errors, processorWait } = evidence
  const nodeValues = { nodes: nameList(nodes), count: nodes.length }
  const variantText = (variant: string, values: CatalogueText['values'] = {}): CatalogueText =>
    textFor(`disruption.cause.${variant}`, { ...nodeValues, ...values })
  const stopped = (variant: string): string => (isPaused ? `${variant}.paused` : variant)
  if (errors !== undefined) return variantText('errors', { errors: nameList(errors) })
  if (processorWait !== undefined)
    return 2 * processorWait.requests >= missed
      ? variantText('processorWait')
      : variantText('processorWait.partly', { count: processorWait.requests })
  if (evidence.clients !== undefined) return clientCause(disruption, measures)
  if (cause === 'no-quorum')
    return evidence.needed === 1 && nodes.length > 0
      ? variantText(stopped('node-down'))
      : quorumCause(evidence)
  if (role !== undefined) {
    const values = { role: textFor(`disruption.role.${role}`, nodeValues) }
    if (isSilence(disruption)) return variantText('silent', values)
    return variantText(isCutOff === true ? 'unreachable' : stopped('missing'), values)
  }
  if (isCutOff === true) return variantText(nodes.length === 0 ? 'partition.stranded' : 'partition.clients')
  if (elections !== undefined) return variantText('failover.repeated', { count: elections })
  if (challenger !== undefined && cause === 'failover')
    return variantText('failover.challenged', { challenger })
  if (leaderWas !== undefined || cause === 'stuck-leader') {
    const loss = variantText(leaderWas === undefined ? cause : `${cause}.${leaderWas}`)
    // A leader that was replaced in the end was stuck only until then.
    const { successor, leaderlessUs = 0 } = evidence
    return cause === 'stuck-leader' && successor !== undefined && !nodes.includes(successor)
      ? variantText('stuck-leader.until', { loss, time: duration(leaderlessUs) })
      : loss
  }
  if (cause === 'node-down') return variantText(stopped(cause))
  return variantText(cause === 'in-doubt' && nodes.length === 0 ? 'in-doubt.some' : cause)
}

/** A range, such as `1–2`, if the size changed. */
export function largestGroupSize({ groups = [], largestGroup }: DisruptionEvidence): number | string {
  const { min, max } = largestGroup ?? { min: groups[0] ?? 0, max: groups[0] ?? 0 }
  return min === max ? min : `${min}–${max}`
}

function quorumCause(evidence: DisruptionEvidence): CatalogueText {
  const { groups = [], needed = 0, largestGroup, silent } = evidence
  const size = largestGroupSize(evidence)
  if (silent !== undefined)
    return textFor('disruption.cause.no-quorum.silent', { size, needed, nodes: nameList(silent) })
  const isSplit = largestGroup !== undefined || groups.length > 1
  return textFor(`disruption.cause.no-quorum${isSplit ? '.split' : ''}`, { size, needed })
}

function clientCause(disruption: Disruption, measures: Measures): CatalogueText {
  const { series } = measures
  const { clients = [], activities = [], nodes, unreachability } = disruption.evidence
  const state =
    unreachability === 'stopped' && isPause(disruption, measures) ? 'paused' : (unreachability ?? 'mixed')
  const count = clients.length
  // The evidence lists only the clients of which the trace proves it, and others may have waited for the same reason.
  const isEveryone = series.requests.misses?.every(
    (miss) => clients.includes(miss.client) || overlapUs(miss, disruption) === 0,
  )
  const counted = textFor(isEveryone ? 'disruption.clients' : 'disruption.clients.atLeast', { count })
  return textFor('disruption.cause.clients', {
    count,
    clients: count > namedMax ? counted : nameList(clients),
    activity: activities
      .map((activity) => textFor(`disruption.activity.${activity}`, { nodes: nameList(nodes), state }))
      .reduce((first, second) => textFor('disruption.activity.either', { first, second })),
  })
}

function endingOf(disruption: Disruption, { faults }: Measures): CatalogueText {
  const { ending, cause, fromUs, untilUs } = disruption
  if (ending.kind === 'healed') {
    const healed = faults.find(({ fault }) => fault === ending.fault)
    if (healed === undefined || isInstant(healed.kind)) return textFor('disruption.ending.served')
    const { kind } = healed
    if (kind === 'partition') return textFor('disruption.ending.partition')
    if (ending.nodes === undefined || (kind !== 'crash' && kind !== 'pause'))
      return textFor('disruption.ending.healed', { fault: faultName(healed, faults) })
    const nodes = nameList(ending.nodes)
    const isMixed = faults.some(
      (other) =>
        ['crash', 'pause'].includes(other.kind) &&
        other.kind !== kind &&
        other.untilUs !== null &&
        other.untilUs > fromUs &&
        other.untilUs <= untilUs &&
        other.targets.some((node) => ending.nodes!.includes(node)),
    )
    if (isMixed) return textFor('disruption.ending.returned', { nodes })
    return textFor(kind === 'crash' ? 'disruption.ending.restarted' : 'disruption.ending.resumed', { nodes })
  }
  const own = faults.filter(({ fault }) => disruption.faults.includes(fault))
  const ended = own.filter((item) => item.untilUs !== null && item.untilUs <= untilUs)
  const last = ended.toSorted((a, b) => a.untilUs! - b.untilUs!).at(-1)
  const since = last && {
    time: duration(untilUs - last.untilUs!),
    event: isInstant(last.kind)
      ? faultName(last, faults)
      : textFor('disruption.endOf', { fault: faultName(last, faults) }),
  }
  if (ending.kind === 'leader' && cause === 'stuck-leader' && since && last.untilUs! > fromUs)
    return textFor('disruption.ending.leader.later', { nodes: ending.node, ...since })
  const resumes = ({ kind, targets, untilUs: healedUs }: (typeof faults)[0]): boolean =>
    kind === 'pause' &&
    'node' in ending &&
    targets.includes(ending.node) &&
    // A live node resumes a moment before the end of its pause is recorded.
    (healedUs ?? Infinity) <= untilUs + shortestOutageUs &&
    healedUs! > fromUs
  if (ending.kind === 'restarted' && faults.some(resumes))
    return textFor('disruption.ending.resumed', { nodes: ending.node })
  if ('node' in ending) return textFor(`disruption.ending.${ending.kind}`, { nodes: ending.node })
  if (ending.kind !== 'served' || own.length === 0) return textFor(`disruption.ending.${ending.kind}`)
  return since === undefined || ended.length < own.length
    ? textFor(`disruption.ending.early${ended.length > 0 ? '.some' : ''}`, { count: own.length })
    : textFor('disruption.ending.later', since)
}
