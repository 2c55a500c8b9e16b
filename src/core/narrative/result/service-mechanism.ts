/**
 * The rules that say why clients were not served, about the period that the answer about service covers. A rule states
 * what the trace shows, or quotes the nodes. None reads the deadline.
 */
import { answeredPeriod } from '../../measure/availability/impact.ts'
import { countBefore, lengthUs, overlapUs, union, type Span } from '../../measure/availability/spans.ts'
import { faultsDuring, longestIn } from '../../measure/disruption/suspects.ts'
import { isBackground } from '../../measure/recovery.ts'
import { clientIds } from '../../model/identity.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { topologyOf } from '../../model/settings/sites.ts'
import { duration, sum } from '../../protocol/_parts/key-figure.ts'
import { hasInitialNeeds, isQuorumKnown } from '../../moves/known-quorum.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { blockagesOf } from '../../trace/blockages.ts'
import { wasSandbox } from '../../workload/workload.ts'
import { preemptionsOf } from '../key-figures/ballots.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { periodText } from '../period-text.ts'
import {
  failoverText,
  missingQuorumText,
  neededNodesText,
  pinnedClientsText,
  strandedClientsText,
  waitingClientsText,
} from './cause-text.ts'
import { leadingNotes, quotationText, unusualNotes } from './quotations.ts'
import type { Mechanism } from './result.ts'
import { crashesOf, type Rule } from './rule.ts'

/** The period that the answer about service covers. */
export interface LostService {
  readonly run: MeasuredRun
  readonly period: Span
  /** The disruptions in the period. */
  readonly disruptions: readonly Disruption[]
  /** The longest of them in which a quorum, a node, a link or a leader was missing. */
  readonly lack: Disruption | undefined
}

type Test = (item: Disruption, run: MeasuredRun) => boolean

/** A quorum of one is a needed node. */
const lacksQuorum: Test = (item, run) =>
  item.cause === 'no-quorum' && item.evidence.needed !== 1 && isQuorumKnown(run, [item])
const lacksNode: Test = ({ evidence: { role, needed, nodes }, ...span }, run) =>
  nodes.length > 0 && (role !== undefined || needed === 1) && hasInitialNeeds(run, [span])
/** A leader that stepped down was not missing, and the nodes' notes say why it did. */
const lacksLeader: Test = ({ evidence: { leaderWas } }) => leaderWas !== undefined && leaderWas !== 'deposed'
const isStranded: Test = ({ affects, evidence }) =>
  affects === 'clients' && evidence.isCutOff === true && evidence.role === undefined
const isPinned: Test = ({ cause, affects, subjects, evidence: { nodes } }, run) => {
  const { workload } = run.experiment
  if (affects !== 'clients' || workload.targeting !== 'home') return false
  const { homes } = topologyOf(run.nodes, clientIds(workload.clients), run.experiment)
  const isHome = nodes.length === 1 && subjects.every((client) => homes.get(client) === nodes[0])
  return cause === 'pinned-clients' || (cause === 'node-down' && isHome)
}
const isWaiting: Test = ({ evidence }) => evidence.clients !== undefined

/** This many preemptions in one disruption are a duel, and in a time without any answer a livelock. */
const preemptionsMin = 10

export const serviceRules: readonly Rule<LostService, Mechanism>[] = [
  {
    id: 'no-quorum',
    example: {
      experiment: { faults: crashesOf('n1', 'n2') },
      says: 'No quorum: it needs 2 nodes, and only 1 was available.',
    },
    apply: (lost) => statedLack(lost, lacksQuorum, missingQuorumText),
  },
  {
    id: 'needed-node',
    example: {
      experiment: { protocol: 'two-phase-commit', faults: crashesOf('n1') },
      says: 'Requests needed the coordinator n1, which was not running.',
    },
    apply: (lost) => statedLack(lost, lacksNode, neededNodesText),
  },
  {
    id: 'failover',
    example: {
      experiment: { faults: crashesOf('leader') },
      says: 'The leader n… had stopped, and it took … ms until n… took over.',
    },
    apply: (lost) => statedLack(lost, lacksLeader, failoverText),
  },
  {
    id: 'stranded-clients',
    example: {
      experiment: { faults: [{ kind: 'partition', shape: 'isolate', target: 'follower', clients: 'home' }] },
      says: 'c… could reach only n…, fewer nodes than a quorum of 2.',
    },
    apply: (lost) => statedLack(lost, isStranded, strandedClientsText),
  },
  {
    id: 'pinned-clients',
    example: {
      experiment: { protocol: 'multi-primary', workload: { targeting: 'home' }, faults: crashesOf('n3') },
      says: 'c3 asks only n3, which was not running.',
    },
    apply: (lost) => statedLack(lost, isPinned, pinnedClientsText),
  },
  {
    id: 'preemptions',
    example: {
      experiment: {
        protocol: 'multi-paxos',
        config: { backOff: false, suspectMs: 40, heartbeatMs: 15 },
        faults: [{ kind: 'delay', links: 'all', meanMs: 45, jitterMs: 5, untilMs: 2_500 }],
      },
      says: 'Livelock: proposers without backoff kept preempting each other’s ballots. “',
    },
    apply(lost) {
      const { config, measures } = lost.run
      if (config['backOff'] !== false && config['backOff'] !== 'none') return null
      const timesUs = preemptionsOf(lost.run).map(({ timeUs }) => timeUs)
      const hasDuel = ({ fromUs, untilUs }: Span): boolean =>
        countBefore(timesUs, Math.min(untilUs, lost.period.untilUs)) -
          countBefore(timesUs, Math.max(fromUs, lost.period.fromUs)) >=
        preemptionsMin
      if (!fillsHalf(lost.disruptions.filter(hasDuel), lost)) return null
      const statement = textFor(measures.stalls.some(hasDuel) ? 'why.cause.livelock' : 'why.cause.duel')
      return { cause: 'preemptions', statements: [statement, ...quotations(lost)] }
    },
  },
  {
    id: 'no-leader',
    example: {
      experiment: { faults: [{ kind: 'delay', links: 'all', meanMs: 400, jitterMs: 0 }] },
      says: 'For … there was no working leader. “n…’s election timeout fires',
    },
    apply(lost) {
      const { info, measures } = lost.run
      const spans = measures.quorum?.filter(({ state }) => state === 'no-leader') ?? []
      if (info.family !== 'consensus' || !isQuorumKnown(lost.run, [lost.period]) || !fillsHalf(spans, lost))
        return null
      const time = duration(timeIn(spans, lost.period))
      const key = wasSandbox(lost.run.experiment) ? 'why.cause.leaderless.untimed' : 'why.cause.leaderless'
      return { statements: [textFor(key, { time }), ...quotations(lost)] }
    },
  },
  {
    id: 'waiting-clients',
    example: {
      experiment: { protocol: 'dynamo', faults: [{ kind: 'pause', target: 'n1' }] },
      says: '… waiting for n1, which had been paused.',
    },
    apply(lost) {
      const waits = lost.disruptions.filter((item) => isWaiting(item, lost.run))
      const longest = longestIn(waits, lost.period)
      if (longest === undefined || !fillsHalf(waits, lost)) return null
      // The deadline decides which requests count as waiting, so the nodes' words stand beside them.
      const statements = [waitingClientsText(longest, lost.run), ...quotations(lost).slice(0, 1)]
      return { statements, disruption: longest }
    },
  },
  {
    id: 'quotation',
    example: {
      experiment: { protocol: 'two-phase-commit', faults: [{ kind: 'delay', links: 'n3', meanMs: 250 }] },
      says: '“n1 aborts T1-…: vote timeout” (at 1.… s',
    },
    apply(lost) {
      const [first] = leadingNotes(lost.run.measures)
      if (first === undefined) return null
      return { statements: quotations(lost), ...(first.note === 'fenced' && { cause: 'fencedRequests' }) }
    },
  },
]

export function lostServiceOf(run: MeasuredRun): LostService {
  const { impact, disruptions: all } = run.measures
  const period = answeredPeriod(run.measures)
  const disruptions = all.filter((item) => overlapUs(item, period) > 0)
  const tests = [lacksQuorum, lacksNode, lacksLeader, isStranded, isPinned]
  const lacks = disruptions.filter((item) => tests.some((test) => test(item, run)))
  // What only some clients lacked does not explain why nobody was answered.
  const ofAll = lacks.filter(({ affects }) => impact?.kind !== 'outage' || affects !== 'clients')
  return { run, period, disruptions, lack: longestIn(ofAll, period) ?? longestIn(lacks, period) }
}

/**
 * States the lack if its faults account for half of the disrupted time. If the lack itself was shorter than that, it
 * gets its own time, and what filled the rest follows: the clients' waits, or else the nodes' words.
 */
function statedLack(
  lost: LostService,
  test: Test,
  textOf: (item: Disruption, run: MeasuredRun) => CatalogueText,
): Mechanism | null {
  const { run, period, lack } = lost
  if (lack === undefined || !test(lack, run)) return null
  // `recovery` says only that a fault had ended, so it is no sequel while another one lasts.
  const isSequel = (item: Disruption): boolean =>
    item.cause !== 'recovery' ||
    faultsDuring(run.measures, item).every((report) => isBackground(report, run.measures))
  const related = lost.disruptions.filter(
    (item) => item !== lack && item.faults.some((fault) => lack.faults.includes(fault)) && isSequel(item),
  )
  if (!fillsHalf([lack, ...related], lost, outageUnderOtherFaults(lost, lack))) return null
  const dated = (item: Disruption, statement: CatalogueText): CatalogueText =>
    textFor('why.dated', { statement, ...periodText(item).values })
  const further = (kind: Test, wording: typeof textOf): CatalogueText[] => {
    const item = longestIn(
      related.filter((other) => kind(other, run)),
      period,
    )
    if (item === undefined) return []
    // A disruption's times are not those of each of its clients, which a sandbox's steps show.
    return [wasSandbox(run.experiment) ? wording(item, run) : dated(item, wording(item, run))]
  }
  const statement = textOf(lack, run)
  const [wait = quotations(lost, lack.untilUs)[0]] = further(isWaiting, waitingClientsText)
  const hasOwnTime = lack.evidence.leaderlessUs !== undefined
  const statements = fillsHalf([lack], lost) ? [statement] : [hasOwnTime ? statement : dated(lack, statement)]
  if (!fillsHalf([lack], lost) && wait !== undefined) statements.push(wait)
  // The answer about service names these clients too.
  if (run.measures.impact?.longerWait && test !== isStranded)
    statements.push(...further(isStranded, strandedClientsText))
  if (statements.length === 1) statements.push(...inDoubtTexts(lost))
  return { statements, disruption: lack }
}

/** Quotes a node that came to be in doubt in the period, or else names one that already was. */
function inDoubtTexts({ run, period }: LostService): CatalogueText[] {
  const quotation = unusualNotes(run.measures).find(({ note }) => note === 'blocked')
  if (quotation !== undefined) return [quotationText(quotation)]
  if (run.info.family !== 'atomic-commitment') return []
  // The last one ends latest.
  const earlier = blockagesOf(run.narratedEvents, run.endUs).findLast(({ fromUs }) => fromUs < period.fromUs)
  if (earlier === undefined || overlapUs(earlier, period) === 0) return []
  return [textFor('why.cause.inDoubt', { node: earlier.node, time: duration(lengthUs(earlier)) })]
}

function quotations({ run }: LostService, fromUs = 0): CatalogueText[] {
  return leadingNotes(run.measures, fromUs).map(quotationText)
}

/** A long deadline leaves parts of an outage without a disruption. Under another fault, those still count against the lack. */
function outageUnderOtherFaults({ run: { measures }, period }: LostService, lack: Disruption): Span[] {
  if (measures.impact?.kind !== 'outage') return []
  return faultsDuring(measures, period)
    .filter((report) => !lack.faults.includes(report.fault) && !isBackground(report, measures))
    .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: untilUs ?? Infinity }))
}

/** Whether the spans fill half of the period's time in disruptions and in the `further` spans. */
function fillsHalf(
  spans: readonly Span[],
  { disruptions, period }: LostService,
  further: readonly Span[] = [],
): boolean {
  const filledUs = timeIn(spans, period)
  return filledUs > 0 && 2 * filledUs >= timeIn([...disruptions, ...further], period)
}

function timeIn(spans: readonly Span[], period: Span): number {
  return sum(union(spans).map((span) => overlapUs(span, period)))
}
