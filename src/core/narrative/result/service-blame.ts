/**
 * Finds the faults to blame for an outage or for slow requests, as in "Caused by the crash of n1."
 * Re-runs that leave out faults decide this. Where there are none, it is inferred from the run's disruptions, such as a
 * lost quorum. All of it is about one period, `lost.period`, which explained-period.ts chooses.
 */
import { degradedPeriod } from '../../measure/availability/impact.ts'
import { countsAtEnd } from '../../measure/availability/request-counts.ts'
import { common, type Span } from '../../measure/availability/spans.ts'
import { faultsDuring, mainDisruption } from '../../measure/disruption/suspects.ts'
import { inferredBlame, type Blame, type ServiceRemainder } from '../../model/results/blame.ts'
import type { Disruption } from '../../model/results/disruption.ts'
import { settingsAt } from '../../moves/in-force.ts'
import { completeConfig } from '../../protocol/contract.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { blameStatement, type BlameStatement, type Outcome } from './blame-statement.ts'
import { measuresToExplain, reportedOutage, reportsOutage, rerunsApply } from './explained-period.ts'
import { rerunRules, type Harm } from './harm-facts.ts'
import { switchedOff } from './moves-in-force.ts'
import type { Mechanism, ServiceAnswer } from './result.ts'
import { firstStatement, type Chosen } from './rule.ts'
import { seconds } from './service-answer.ts'
import { lostServiceOf, serviceRules, type LostService } from './service-mechanism.ts'

export interface ServiceBlame {
  /** The period, with its disruptions. */
  readonly lost: LostService
  /** How service was lost, if the cluster's states show it: "No majority was left while n1 and n2 were down." */
  readonly observed: Chosen<Mechanism>
  /** Set if re-runs have shown that service is lost only with an injected bug. */
  readonly bug: Chosen<Mechanism>
  /** The blamed faults, and the sentences that name them. */
  readonly statement: BlameStatement
  /** Whether the statement rests on re-runs that apply to this period. */
  readonly isTested: boolean
  /** The statement is about the total of several disruptions with different causes, so it may not hold for each. */
  readonly mixesCauses: boolean
  /** For the sentences about the protocol's rules and settings at the time. */
  readonly harm: Harm
  /** The end of the harm. No later change can have caused it. */
  readonly untilUs: number
}

/** With `isMechanismStated`, the caller already has a sentence on how service was lost. */
export function serviceBlame(
  measured: MeasuredRun,
  service: ServiceAnswer,
  isMechanismStated: boolean,
): ServiceBlame {
  const run = { ...measured, measures: measuresToExplain(measured, service) }
  const lost = lostServiceOf(withConfigOfHarm(run))
  const observed = firstStatement(serviceRules, lost)
  const blame = blameOf(lost, observed)
  const span = harmSpan(lost, service)
  // A protocol rule that was back on by then is left out, unless re-runs show that an injected bug did the damage.
  const rulesOff = switchedOff(run, span).filter(({ isRestored }) => !isRestored || blame.needsBug)
  const harm = { run, blame, rulesOff }

  const isOutage = reportsOutage(service)
  const { missed } = countsAtEnd(service)
  const statement = blameStatement(blame, isOutage ? remainingOutage : remainingMisses, run, {
    hasMechanism: isMechanismStated || observed !== null,
    effectsAddUp: !isOutage && !needsEveryFault(blame),
    isHalvedWithoutOneFault: !isOutage && blame.without?.some((rerun) => rerun.missed < missed / 2),
    isOneSlowRequest: service.state === 'slow' && missed === 1,
    active: faultsDuring(run.measures, lost.period),
    harmUs: firstDeadlineUs(run),
    untilUs: span.untilUs,
  })
  return {
    lost,
    observed,
    bug: firstStatement(rerunRules, harm),
    statement,
    isTested: blame.method === 'rerun' && rerunsApply(measured, service),
    mixesCauses: statement.state !== 'several' && coversSeveralCauses(lost),
    harm,
    untilUs: span.untilUs,
  }
}

/** The period begins when a late request was sent, which can precede the fault. By its deadline, the harm has begun. */
function firstDeadlineUs({ measures }: MeasuredRun): number {
  return degradedPeriod(measures).fromUs + 1000 * measures.deadlineMs
}

/** Settings can change during a run. The explanation uses those at the end of its worst stretch, the `impact`. */
function withConfigOfHarm(run: MeasuredRun): MeasuredRun {
  const { config } = settingsAt(run.experiment, run.measures.impact?.untilUs ?? firstDeadlineUs(run))
  return { ...run, config: completeConfig(run.info.configFields, config) }
}

/** The result of the re-runs or, without one, the faults behind the disruptions that the explanation describes. */
function blameOf(lost: LostService, observed: Chosen<Mechanism>): Blame<ServiceRemainder> {
  const recorded = lost.run.measures.serviceBlame
  if (recorded?.method === 'rerun') return recorded
  const suspects = describedDisruptions(lost, observed).flatMap(({ faults }) => faults)
  // The recorded blame still says why there were no re-runs.
  return { ...recorded, ...inferredBlame([...new Set(suspects)]) }
}

/** A mechanism describes one disruption, such as a failover, or else all of them, as a livelock does. */
function describedDisruptions(lost: LostService, observed: Chosen<Mechanism>): readonly Disruption[] {
  if (observed === null) {
    const main = mainDisruption(lost.run.measures)
    return main === undefined ? [] : [main]
  }
  const { disruption } = observed.statement
  return disruption === undefined ? lost.disruptions : [disruption]
}

/**
 * The period can be the whole run, so this trims it to the part with the disruptions and the worst stretch (`impact`).
 * If the result reports an outage, the harm begins with that.
 */
function harmSpan({ run, period, disruptions }: LostService, service: ServiceAnswer): Span {
  const { impact } = run.measures
  const [first] = disruptions
  const trimmed = common(period, {
    fromUs: first ? Math.min(first.fromUs, (impact ?? first).fromUs) : period.fromUs,
    untilUs: impact ? Math.max(impact.untilUs, ...disruptions.map(({ untilUs }) => untilUs)) : period.untilUs,
  })
  return { fromUs: reportedOutage(service)?.fromUs ?? trimmed.fromUs, untilUs: trimmed.untilUs }
}

/** Words the outage that is left in a re-run without a fault. */
function remainingOutage({ outageUs, missed }: ServiceRemainder): Outcome {
  if (outageUs > 0) return { name: 'outage', values: { time: seconds(outageUs) } }
  // The re-run's missed requests may belong to an outage at another time.
  return { name: missed === 0 ? 'outage.none' : 'outage.notThen', values: { count: missed }, isGone: true }
}

/** Words the slow or unanswered requests that are left in a re-run without a fault. */
function remainingMisses({ missed }: ServiceRemainder): Outcome {
  return missed === 0 ? { name: 'missed.none', isGone: true } : { name: 'missed', values: { count: missed } }
}

/** Whether leaving out any one of the blamed faults lets every request meet its deadline. */
function needsEveryFault({ sets, without = [] }: Blame<ServiceRemainder>): boolean {
  return sets.flat().every((id) => without.find(({ fault }) => fault === id)?.missed === 0)
}

/** Whether the period is the whole run, and the run's disruptions are not all blamed on the same faults. */
function coversSeveralCauses({ run, period }: LostService): boolean {
  const isWholeRun = period.untilUs === Infinity
  const causes = new Set(run.measures.disruptions.map(({ blame }) => JSON.stringify(blame.sets)))
  return isWholeRun && causes.size > 1
}
