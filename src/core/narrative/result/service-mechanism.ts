/**
 * Says why clients were not served, in the period that the answer about service covers. The run's largest wait comes
 * first. The rules state what the trace shows, also of a run that has no wait, such as a light recording.
 */
import { answeredPeriod } from '../../measure/availability/impact.ts'
import { countBefore, lengthUs, overlapUs, union, type Span } from '../../measure/availability/spans.ts'
import { faultsDuring, longestIn } from '../../measure/disruption/suspects.ts'
import { isBackground } from '../../measure/recovery.ts'
import { isClientRefusal } from '../../model/clients/rejection.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { blockedSources, isClientWait } from '../../model/results/wait-chain.ts'
import { duration, sum } from '../../protocol/_parts/key-figure.ts'
import { hasInitialNeeds, isQuorumKnown } from '../../moves/known-quorum.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { blockagesOf } from '../../trace/blockages.ts'
import { preemptionsOf } from '../key-figures/ballots.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { nameList } from '../name-list.ts'
import { periodText } from '../period-text.ts'
import { chainText } from '../wait-text.ts'
import { failoverText, missingQuorumText, neededNodesText } from './cause-text.ts'
import { quotationText, unusualNotes } from './quotations.ts'
import type { Mechanism, StatedWait } from './result.ts'
import { crashesOf, type Chosen, type Rule } from './rule.ts'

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

/** These say what happened over time, which no single wait does. */
const rulesBesideWait = ['failover', 'preemptions']

/** Puts the run's largest wait in the place of what a rule has found, if its example lies in the period. */
export function withLargestWait(lost: LostService, found: Chosen<Mechanism>): Chosen<Mechanism> {
  const { largestWait } = lost.run.measures
  const { fromUs, untilUs } = lost.period
  if (largestWait === undefined || largestWait.atUs < fromUs || largestWait.atUs > untilUs) return found
  const { chain, ...example } = largestWait
  const { kind, rule } = chain.at(-1)!
  const sources = blockedSources(chain).map(({ node, obstacle }) => ({ node, obstacle }))
  const wait = { node: chain[0]!.node, text: chainText(chain), sources, kind, rule, ...example }
  const time = textFor('story.seconds', { value: (example.atUs / 1_000_000).toFixed(2) })
  const stated = [textFor('why.wait', { text: wait.text, time })]
  if (example.share !== null)
    stated.push(textFor('why.wait.share', { percent: Math.round(100 * example.share) }))
  // Re-runs have shown that the wait is only the bug's consequence.
  if (found?.rule === 'injected-bug')
    return {
      ...found,
      statement: { ...found.statement, statements: [...found.statement.statements, ...stated], wait },
    }
  const namesLack = sources.length > 0 && !isClientWait(chain)
  const isBeside = found !== null && (rulesBesideWait.includes(found.rule) || !namesLack)
  // A client that waits for a dead coordinator does not learn what that does to the participants.
  const inDoubt = chain.length === 1 ? inDoubtTexts(lost) : []
  const statements = [
    ...stated,
    ...beyondToleranceTexts(lost.run, wait),
    ...(isBeside ? found.statement.statements : inDoubt),
    ...openBreakerTexts(lost),
  ]
  return { rule: found?.rule ?? 'wait', statement: { ...found?.statement, statements, wait } }
}

/** A request that its client holds back reaches no node, so no wait shows why. */
function openBreakerTexts({ run, disruptions, period }: LostService): CatalogueText[] {
  const held = disruptions.filter(({ evidence }) => evidence.activities?.includes('open-breaker'))
  const longest = longestIn(held, period)
  if (longest !== undefined)
    return [textFor('why.dated', { statement: textFor('why.cause.breaker'), ...periodText(longest).values })]
  const refusals = unusualNotes(run.measures).filter(({ note }) => note === 'refusal')
  const own = refusals.find(
    ({ text: { values } }) => typeof values['reason'] === 'string' && isClientRefusal(values['reason']),
  )
  return own === undefined ? [] : [quotationText(own)]
}

/** A Byzantine node may send what one node waits for and mislead another, so the wait itself need not name it. */
function beyondToleranceTexts(
  { info, nodes, measures }: MeasuredRun,
  { atUs, sources }: StatedWait,
): CatalogueText[] {
  const liars = measures.faults.flatMap(({ kind, targets, fromUs, untilUs }) =>
    kind === 'byzantine' && fromUs <= atUs && atUs < (untilUs ?? Infinity) ? targets : [],
  )
  const absent = sources.filter(({ obstacle }) => ['down', 'paused', 'partition'].includes(obstacle))
  const faulty = nodes.filter((id) => liars.includes(id) || absent.some(({ node }) => node === id))
  const tolerated = info.faultModel.toleratedFailures(nodes.length)
  if (info.family !== 'byzantine' || liars.length === 0 || faulty.length <= tolerated) return []
  return [textFor('why.wait.tolerance', { nodes: nameList(faulty), count: faulty.length, tolerated })]
}

/** `furtherLacks` are other kinds of disruption that may be the `lack`. */
export function lostServiceOf(run: MeasuredRun, furtherLacks: readonly DisruptionTest[] = []): LostService {
  const { impact, disruptions: all } = run.measures
  const period = answeredPeriod(run.measures)
  const disruptions = all.filter((item) => overlapUs(item, period) > 0)
  const tests = [lacksQuorum, lacksNode, lacksLeader, ...furtherLacks]
  const lacks = disruptions.filter((item) => tests.some((test) => test(item, run)))
  // What only some clients lacked does not explain why nobody was answered.
  const ofAll = lacks.filter(({ affects }) => impact?.kind !== 'outage' || affects !== 'clients')
  return { run, period, disruptions, lack: longestIn(ofAll, period) ?? longestIn(lacks, period) }
}

/** States the main lack. If it was shorter than half of the disrupted time, it gets its own time. */
function statedLack(
  lost: LostService,
  test: DisruptionTest,
  textOf: (item: Disruption, run: MeasuredRun) => CatalogueText,
): Mechanism | null {
  const { run, lack } = lost
  if (lack === undefined || !test(lack, run) || !isMainLack(lost, lack)) return null
  const statement = textOf(lack, run)
  const needsTime = !fillsHalf([lack], lost) && lack.evidence.leaderlessUs === undefined
  const stated = needsTime ? textFor('why.dated', { statement, ...periodText(lack).values }) : statement
  return { statements: [stated, ...inDoubtTexts(lost)], disruption: lack }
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
