/**
 * Finds the faults to blame for an outage or for slow requests, as in "Caused by the crash of n1."
 * Re-runs that leave out faults decide this. Where there are none, it is inferred from the run's disruptions, such as a
 * lost quorum. All of it is about the worst period.
 */
import { wasSandbox } from '../../workload/workload.ts'
import { countsAtEnd } from '../../measure/availability/request-counts.ts'
import type { Span } from '../../measure/availability/spans.ts'
import { faultsDuring, mainDisruption } from '../../measure/disruption/suspects.ts'
import { inferredBlame, type Blame, type ServiceRemainder } from '../../model/results/blame.ts'
import { settingsAt } from '../../moves/in-force.ts'
import { completeConfig } from '../../protocol/contract.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import { blameStatement, type BlameStatement, type Outcome } from './blame-statement.ts'
import { rerunRules, type Harm } from './harm-facts.ts'
import { switchedOff } from './moves-in-force.ts'
import type { Mechanism, ServiceAnswer } from './result.ts'
import { firstStatement, type Chosen } from './rule.ts'
import { seconds } from './service-answer.ts'

export interface ServiceBlame {
  /** Set if re-runs have shown that service is lost only with an injected bug. */
  readonly bug: Chosen<Mechanism>
  /** The blamed faults, and the sentences that name them. */
  readonly statement: BlameStatement
  /** Whether the statement rests on re-runs. Those never blame a sandbox's faults. */
  readonly isTested: boolean
  /** For the sentences about the protocol's rules and settings at the time. */
  readonly harm: Harm
}

/** With `hasMechanism`, the caller already has a sentence on how service was lost. */
export function serviceBlame(
  measured: MeasuredRun,
  service: ServiceAnswer,
  hasMechanism: boolean,
): ServiceBlame {
  const { worst, deadlineMs, serviceBlame: recorded } = measured.measures
  const period: Span = worst!
  // Settings can change during a run. The explanation uses those at the period's end.
  const { config } = settingsAt(measured.experiment, period.untilUs - 1)
  const run = { ...measured, config: completeConfig(measured.info.configFields, config) }
  // Without re-runs, the recorded blame still says why there were none.
  const blame =
    recorded?.method === 'rerun'
      ? recorded
      : { ...recorded, ...inferredBlame(mainDisruption(run.measures)?.faults ?? []) }
  // A protocol rule that was back on by then is left out, unless re-runs show that an injected bug did the damage.
  const rulesOff = switchedOff(run, period).filter(({ isRestored }) => !isRestored || blame.needsBug)
  const harm = { run, blame, rulesOff }

  const isOutage = service.state === 'outage' || service.state === 'paused'
  const { missed } = countsAtEnd(service)
  const statement = blameStatement(blame, isOutage ? remainingOutage : remainingMisses, run, {
    hasMechanism,
    effectsAddUp: !isOutage && !needsEveryFault(blame),
    isHalvedWithoutOneFault: !isOutage && blame.without?.some((rerun) => rerun.missed < missed / 2),
    isOneSlowRequest: service.state === 'slow' && missed === 1,
    active: faultsDuring(run.measures, period),
    // The period can begin with a request that was sent before the fault. By its deadline, the harm has begun.
    harmUs: period.fromUs + 1000 * deadlineMs,
    untilUs: period.untilUs,
  })
  return {
    bug: firstStatement(rerunRules, harm),
    statement,
    isTested: blame.method === 'rerun' && !wasSandbox(run.experiment),
    harm,
  }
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
