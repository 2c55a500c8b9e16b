/**
 * Says what the cluster's states show about the period that the answer about service covers. These rules word only runs
 * without reasons, such as a light recording or a run that is still going on.
 */
import { degradedPeriod } from '../../measure/availability/impact.ts'
import { countBefore, overlapUs, union, type Span } from '../../measure/availability/spans.ts'
import { faultsDuring, longestIn } from '../../measure/disruption/suspects.ts'
import { isBackground } from '../../measure/recovery.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { sum } from '../../protocol/_parts/key-figure.ts'
import { hasInitialNeeds, isQuorumKnown } from '../../moves/known-quorum.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { preemptionsOf } from '../key-figures/ballots.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { failoverText, missingQuorumText, neededNodesText, type LackContext } from './lack-text.ts'
import type { Mechanism } from './result.ts'
import { crashesOf, type Rule } from './rule.ts'

/** The period that the answer about service covers. */
export interface LostService {
  readonly run: MeasuredRun
  readonly period: Span
  /** The disruptions in the period. */
  readonly disruptions: readonly Disruption[]
  /** The longest of them in which a quorum, a node or a leader was missing. */
  readonly lack: Disruption | undefined
}

export type DisruptionTest = (item: Disruption, run: MeasuredRun) => boolean

/** A quorum of one is a needed node. */
const lacksQuorum: DisruptionTest = (item, run) =>
  item.cause === 'no-quorum' && item.evidence.needed !== 1 && isQuorumKnown(run, [item])
const lacksNode: DisruptionTest = ({ evidence: { role, needed, nodes }, ...span }, run) =>
  nodes.length > 0 && (role !== undefined || needed === 1) && hasInitialNeeds(run, [span])
/** A leader that stepped down was not missing, and the nodes' notes say why it did. */
const lacksLeader: DisruptionTest = ({ evidence: { leaderWas } }) =>
  leaderWas !== undefined && leaderWas !== 'deposed'

/** This many preemptions in one disruption are a duel, and in a time without any answer a livelock. */
const preemptionsMin = 10

export const serviceRules: readonly Rule<LostService, Mechanism>[] = [
  {
    id: 'no-quorum',
    example: {
      experiment: { faults: crashesOf('n1', 'n2') },
      says: 'No majority was left while n1 and n2 were down.',
    },
    apply: (lost) => statedLack(lost, lacksQuorum, missingQuorumText),
  },
  {
    id: 'needed-node',
    example: {
      experiment: { protocol: 'two-phase-commit', faults: crashesOf('n1') },
      says: 'Requests needed the coordinator n1, which was down.',
    },
    apply: (lost) => statedLack(lost, lacksNode, neededNodesText),
  },
  {
    id: 'failover',
    example: {
      experiment: { faults: crashesOf('leader') },
      says: 'The leader n… crashed, and n… took over … later.',
    },
    apply: (lost) => statedLack(lost, lacksLeader, failoverText),
  },
  {
    id: 'preemptions',
    example: {
      experiment: {
        protocol: 'multi-paxos',
        config: { backOff: false, suspectMs: 40, heartbeatMs: 15 },
        faults: [{ kind: 'delay', links: 'all', meanMs: 45, jitterMs: 5, untilMs: 2_500 }],
      },
      says: 'Livelock: proposers without backoff kept preempting each other’s ballots.',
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
      return { cause: 'preemptions', statements: [statement] }
    },
  },
]

/** `furtherLacks` are other kinds of disruption that may be the `lack`. */
export function lostServiceOf(run: MeasuredRun, furtherLacks: readonly DisruptionTest[] = []): LostService {
  const { impact, disruptions: all } = run.measures
  const period = degradedPeriod(run.measures)
  const disruptions = all.filter((item) => overlapUs(item, period) > 0)
  const tests = [lacksQuorum, lacksNode, lacksLeader, ...furtherLacks]
  const lacks = disruptions.filter((item) => tests.some((test) => test(item, run)))
  // What only some clients lacked does not explain why nobody was answered.
  const ofAll = lacks.filter(({ affects }) => impact?.kind !== 'outage' || affects !== 'clients')
  return { run, period, disruptions, lack: longestIn(ofAll, period) ?? longestIn(lacks, period) }
}

function statedLack(
  lost: LostService,
  test: DisruptionTest,
  textOf: (item: Disruption, context: LackContext) => CatalogueText,
): Mechanism | null {
  const { run, lack } = lost
  if (lack === undefined || !test(lack, run) || !isMainLack(lost, lack)) return null
  const atUs = (lack.fromUs + lack.untilUs) / 2
  return {
    statements: [textOf(lack, { info: run.info, events: run.narratedEvents, atUs })],
    disruption: lack,
  }
}

/** Whether the lack's faults account for half of the disrupted time. */
export function isMainLack(lost: LostService, lack: Disruption): boolean {
  const { measures } = lost.run
  // `recovery` says only that a fault had ended, so it is no sequel while another one lasts.
  const isSequel = (item: Disruption): boolean =>
    item.cause !== 'recovery' ||
    faultsDuring(measures, item).every((report) => isBackground(report, measures))
  const related = lost.disruptions.filter(
    (item) => item !== lack && item.faults.some((fault) => lack.faults.includes(fault)) && isSequel(item),
  )
  return fillsHalf([lack, ...related], lost, outageUnderOtherFaults(lost, lack))
}

/** A long deadline leaves parts of an outage without a disruption. Under another fault, those still count against the lack. */
function outageUnderOtherFaults({ run: { measures }, period }: LostService, lack: Disruption): Span[] {
  if (measures.impact?.kind !== 'outage') return []
  return faultsDuring(measures, period)
    .filter((report) => !lack.faults.includes(report.fault) && !isBackground(report, measures))
    .map(({ fromUs, untilUs }) => ({ fromUs, untilUs: untilUs ?? Infinity }))
}

/** Whether the spans fill half of the period's time in disruptions and in the `further` spans. */
export function fillsHalf(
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
