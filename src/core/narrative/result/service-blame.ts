/** The faults behind the period that the answer about service covers, as far as re-runs or the cluster's states tell. */
import { answeredPeriod } from '../../measure/availability/impact.ts'
import { countsAtEnd } from '../../measure/availability/request-counts.ts'
import { overlapUs, type Span } from '../../measure/availability/spans.ts'
import { faultsDuring, mainDisruption } from '../../measure/disruption/suspects.ts'
import type { Measures } from '../../measure/measures.ts'
import { inferredBlame, type Blame, type ServiceRemainder } from '../../model/results/blame.ts'
import { settingsAt } from '../../moves/in-force.ts'
import { completeConfig } from '../../protocol/contract.ts'
import { wasSandbox } from '../../workload/workload.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { blameStatement, type BlameStatement, type Outcome } from './blame-statement.ts'
import { rerunRules, type Harm } from './harm-facts.ts'
import { switchedOff } from './moves-in-force.ts'
import type { Mechanism, ServiceAnswer } from './result.ts'
import { firstStatement, type Chosen } from './rule.ts'
import { seconds, serviceAnswer } from './service-answer.ts'
import { lostServiceOf, serviceRules, type LostService } from './service-mechanism.ts'

export interface ServiceBlame {
  readonly lost: LostService
  /** The mechanism that the cluster's states show in that period. */
  readonly observed: Chosen<Mechanism>
  readonly harm: Harm
  /** Set if re-runs have shown that the harm needs an injected bug. */
  readonly bug: Chosen<Mechanism>
  readonly statement: BlameStatement
  /** Whether re-runs of this period have tested the faults. A sandbox's moves are never blamed. */
  readonly isTested: boolean
  /** The statement is about a sum of different harms, and need not hold for an outage among them. */
  readonly isOfSum: boolean
  readonly untilUs: number
}

type Measured = Pick<MeasuredRun, 'experiment' | 'measures'>

/** The period of the workload that `why.wait` is about. Null if there is nothing to explain. */
export function explainedPeriod(run: Measured): Span | null {
  const service = serviceAnswer(run)
  if (service.state === 'served' || service.state === 'unknown' || service.state === 'overloaded') return null
  const { fromUs, untilUs } = answeredPeriod(scopeOf(run, service).measures)
  return { fromUs, untilUs: Math.min(untilUs, 1_000_000 * run.experiment.durationSeconds) }
}

interface Scope {
  readonly isOutage: boolean
  readonly outage: ServiceAnswer['outage']
  readonly blamesNothing: boolean
  readonly measures: Measures
}

function scopeOf({ experiment, measures }: Measured, service: ServiceAnswer): Scope {
  const isOutage = service.state === 'outage' || service.state === 'paused'
  const outage = isOutage ? service.outage : undefined
  // The re-runs are about the period that cost the requests most, which may be another.
  const isOther = outage !== undefined && overlapUs(outage, answeredPeriod(measures)) === 0
  const blamesNothing = isOther || wasSandbox(experiment)
  return {
    isOutage,
    outage,
    blamesNothing,
    measures: outage && blamesNothing ? aboutOutage(measures, outage) : measures,
  }
}

export function serviceBlame(whole: MeasuredRun, service: ServiceAnswer, hasReason: boolean): ServiceBlame {
  const { isOutage, outage, blamesNothing, measures } = scopeOf(whole, service)
  const run = { ...whole, measures }
  const outcomeOf = ({ outageUs, missed }: ServiceRemainder): Outcome => {
    if (!isOutage)
      return missed === 0
        ? { name: 'missed.none', isGone: true }
        : { name: 'missed', values: { count: missed } }
    if (outageUs > 0) return { name: 'outage', values: { time: seconds(outageUs) } }
    // The re-run's missed requests may belong to an outage at another time.
    return { name: missed === 0 ? 'outage.none' : 'outage.notThen', values: { count: missed }, isGone: true }
  }
  const period = answeredPeriod(measures)
  // A wait counts from its request's start, which can precede its cause.
  const harmUs = period.fromUs + 1000 * measures.deadlineMs
  const config = completeConfig(
    run.info.configFields,
    settingsAt(run.experiment, measures.impact?.untilUs ?? harmUs).config,
  )
  const lost = lostServiceOf({ ...run, config })
  const observed = firstStatement(serviceRules, lost)
  const disruption = observed?.statement.disruption ?? mainDisruption(measures)
  // A statement about the whole period rests on all of its disruptions.
  const described = observed !== null && !observed.statement.disruption ? lost.disruptions : [disruption]
  const suspects = [...new Set(described.flatMap((item) => item?.faults ?? []))]
  const found = measures.serviceBlame
  const blame: Blame<ServiceRemainder> =
    found?.method === 'rerun' ? found : { ...found, ...inferredBlame(suspects) }
  // Outside an outage, effects add up. Faults act together only if no request is missed without any one of them.
  const isNeeded = (id: string): boolean => blame.without?.find(({ fault }) => fault === id)?.missed === 0
  const areSeparate = !isOutage && !blame.sets.flat().every(isNeeded)
  const span = {
    fromUs:
      outage?.fromUs ??
      Math.max(
        period.fromUs,
        Math.min(measures.impact?.fromUs ?? Infinity, lost.disruptions[0]?.fromUs ?? 0),
      ),
    untilUs: Math.min(
      period.untilUs,
      Math.max(measures.impact?.untilUs ?? Infinity, ...lost.disruptions.map(({ untilUs }) => untilUs)),
    ),
  }
  const harm = {
    run,
    blame,
    rules: switchedOff(run, span).filter(({ isRestored }) => !isRestored || blame.needsBug),
  }
  const statement = blameStatement(blame, outcomeOf, run, {
    hasMechanism: hasReason || observed !== null,
    areSeparate,
    active: faultsDuring(measures, period),
    harmUs,
    untilUs: span.untilUs,
    needsFault: !isOutage && blame.without?.some(({ missed }) => 2 * missed < countsAtEnd(service).missed),
    isSlight: service.state === 'slow' && countsAtEnd(service).missed === 1,
  })
  return {
    lost,
    observed,
    harm,
    bug: firstStatement(rerunRules, harm),
    statement,
    isTested: blame.method === 'rerun' && !blamesNothing,
    isOfSum: statement.state !== 'several' && mixesHarms(measures),
    untilUs: span.untilUs,
  }
}

/** Whether the re-runs have compared the sum of harms that have different causes. */
function mixesHarms(measures: Measures): boolean {
  if (answeredPeriod(measures).untilUs !== Infinity) return false
  const blames = measures.disruptions.map(({ blame }) => JSON.stringify(blame.sets))
  return new Set(blames).size > 1
}

function aboutOutage(
  { said, ...measures }: Measures,
  outage: NonNullable<ServiceAnswer['outage']>,
): Measures {
  const quotations = said?.quotations.filter(
    ({ timeUs }) => outage.fromUs <= timeUs && timeUs < outage.untilUs,
  )
  return {
    ...measures,
    impact: { clients: [], ...measures.impact, ...outage, kind: 'outage' },
    ...(quotations && { said: { ...said!, quotations } }),
  }
}
