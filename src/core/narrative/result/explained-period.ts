/**
 * Chooses the period of lost service that a result explains. That is the run's `degradedPeriod`, which the re-runs have
 * compared too. But the result may report an outage to which the re-runs do not apply, and then it explains that outage.
 */
import { degradedPeriod } from '../../measure/availability/impact.ts'
import { overlapUs, type Span } from '../../measure/availability/spans.ts'
import type { Measures } from '../../measure/measures.ts'
import { wasSandbox } from '../../workload/workload.ts'
import type { MeasuredRun } from '../key-figures/figure-source.ts'
import type { ServiceAnswer } from './result.ts'
import { serviceAnswer } from './service-answer.ts'

type Measured = Pick<MeasuredRun, 'experiment' | 'measures'>
type Outage = NonNullable<ServiceAnswer['outage']>

/** Ends with the workload at the latest. Null if there is nothing to explain. */
export function explainedPeriod(run: Measured): Span | null {
  const service = serviceAnswer(run)
  if (service.state === 'served' || service.state === 'unknown' || service.state === 'overloaded') return null
  const { fromUs, untilUs } = degradedPeriod(measuresToExplain(run, service))
  return { fromUs, untilUs: Math.min(untilUs, 1_000_000 * run.experiment.durationSeconds) }
}

/** The run's measures, changed where needed so that their `degradedPeriod` is the period to explain. */
export function measuresToExplain(run: Measured, service: ServiceAnswer): Measures {
  const outage = reportedOutage(service)
  return outage === undefined || rerunsApply(run, service) ? run.measures : narrowedTo(outage, run.measures)
}

/** Re-runs never blame a sandbox's faults, and say nothing about an outage outside the period that they compared. */
export function rerunsApply({ experiment, measures }: Measured, service: ServiceAnswer): boolean {
  const outage = reportedOutage(service)
  const isOutageElsewhere = outage !== undefined && overlapUs(outage, degradedPeriod(measures)) === 0
  return !wasSandbox(experiment) && !isOutageElsewhere
}

/** Whether the result says that responses stopped altogether, and not just that some requests were slow or failed. */
export function reportsOutage({ state }: ServiceAnswer): boolean {
  return state === 'outage' || state === 'paused'
}

export function reportedOutage(service: ServiceAnswer): Outage | undefined {
  return reportsOutage(service) ? service.outage : undefined
}

/** Makes the outage the run's `impact`, and keeps only those of the nodes' log lines (`said`) that fall within it. */
function narrowedTo(outage: Outage, { said, ...measures }: Measures): Measures {
  const impact = { clients: [], ...measures.impact, ...outage, kind: 'outage' } as const
  if (said === undefined) return { ...measures, impact }
  const quotations = said.quotations.filter(
    ({ timeUs }) => outage.fromUs <= timeUs && timeUs < outage.untilUs,
  )
  return { ...measures, impact, said: { ...said, quotations } }
}
