/** The parts of a run's result page. The app and reports arrange the same parts. */
import { interventionResult } from '../../narrative/intervention-text.ts'
import { toneOf, type Verdict } from '../../model/verdict.ts'
import { faultPeriods, type FaultPeriod } from '../../narrative/fault-periods.ts'
import type { RunNarrative } from '../../narrative/run-summary.ts'
import { findProtocolInfo } from '../../protocol/protocol-info-of.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { chartFaults, interventionBars } from './chart-faults.ts'
import type { ChartRun } from './chart-rows.ts'
import type { PicturedRun } from './pictured-cluster.ts'

export type ResultPage = Omit<ChartRun, keyof PicturedRun | 'result'> &
  PicturedRun & {
    readonly result: RunNarrative['result']
    readonly periods: readonly FaultPeriod[]
  }

export function resultPage(
  run: PicturedRun & { readonly verdicts: readonly Verdict[] | null; readonly durationUs: number },
  { result }: Pick<RunNarrative, 'result'> & Partial<RunNarrative>,
  language: Language,
): ResultPage {
  const { experiment, measures, events, verdicts, durationUs } = run
  const periods = faultPeriods({
    experiment,
    faults: measures.faults,
    narratedEvents: events,
    why: result.why,
  })
  const interventions = (measures.interventions ?? []).map((item) => ({
    atUs: item.atUs,
    label: formatText(interventionResult(item, experiment.protocol), language),
  }))
  return {
    experiment,
    measures,
    periods,
    events,
    verdicts,
    result,
    protocol: findProtocolInfo(experiment),
    faults: [
      ...chartFaults(
        periods.filter((period) => !isNetwork(period)),
        true,
        language,
      ),
      ...interventionBars(interventions, language),
    ],
    endUs: Math.max(1, Math.min(durationUs, experiment.durationSeconds * 1_000_000)),
  }
}

/** A delay on all links throughout is the distance between the machines. It gets a bar only if it is blamed. */
export function isNetwork({ isBackground, isBlamed, faults: [report] }: FaultPeriod): boolean {
  if (!isBackground || isBlamed || !('action' in report)) return false
  return report.action.kind === 'delay' && report.action.links === 'all'
}

/** Whether the steps to a violation follow the pictures. What the settings allow is no bug to trace. */
export function showsSequence(verdicts: readonly Verdict[] | null): boolean {
  return verdicts?.some((verdict) => toneOf(verdict) === 'illegal') ?? false
}
