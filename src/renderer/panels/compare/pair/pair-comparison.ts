/** Two saved runs as a comparison of two rows, with one run each. */
import { compareRows, type Comparison } from '../../../../core/comparison/comparison.ts'
import type { Conclusion } from '../../../../core/comparison/conclusion.ts'
import { assumptionOf, checksFreshness } from '../../../../core/comparison/guarantees.ts'
import { runFacts } from '../../../../core/comparison/run-facts.ts'
import type { SampleRun } from '../../../../core/comparison/sample-run.ts'
import { rowLabel } from '../../../../core/comparison/setting-label.ts'
import { changesBetween } from '../../../../core/comparison/varied-settings.ts'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { changesPath } from '../../../../core/experiment/setting-value.ts'
import { campaignValues } from '../../../../core/measure/metric-keys.ts'
import type { RowName } from '../../../../core/report/comparison/row-views.ts'
import type { ResultPage } from '../../../../core/report/result/result-page.ts'
import { idleRatePerSecond } from '../../../../core/workload/client-timing.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import { reconfigurationText } from '../../../../core/narrative/intervention-text.ts'

export interface PairComparison {
  readonly comparison: Comparison
  readonly conclusion: Conclusion
  readonly names: readonly RowName[]
  readonly samples: readonly SampleRun[]
}

/** The settings in which the experiment differs from the other, by their titles; null if more than settings differ. */
export function differenceText(experiment: Experiment, other: Experiment): string | null {
  const changes = changesBetween(other, experiment)
  return (
    changes &&
    rowLabel(experiment, [{ path: changesPath, value: changes.join('; ') }], currentLanguage.value).change
  )
}

/** One run cannot show that a design is better, but it can show that one is unsafe. */
function leadOf(pages: readonly ResultPage[]): Pick<Conclusion, 'headline' | 'details'> {
  const harmed = pages.findIndex(
    ({ experiment, result: { data } }) =>
      experiment.mutant !== null && !data.allowed && ['lost', 'wrong'].includes(data.state),
  )
  const other = pages[1 - harmed]
  return other?.experiment.mutant === null && other.result.data.state === 'safe'
    ? {
        headline: [{ text: t('comparison.pair.onlyUnsafe', { run: 'AB'[harmed]! }) }],
        details: [t('comparison.pair.counterexample')],
      }
    : { headline: [{ text: t('comparison.oneRunEach') }], details: [t('comparison.pair.support')] }
}

/** `titles` tell the runs apart. */
export function pairComparison(
  pages: readonly [ResultPage, ResultPage],
  titles: readonly string[],
): PairComparison {
  const [a, b] = pages
  const facts = pages.map(({ experiment, measures, result }) => runFacts(experiment, measures, result.data))
  const comparison = compareRows(
    pages.map(({ experiment, measures }, i) => ({
      settings: [],
      problem: null,
      rejectsOperations: false,
      assumption: assumptionOf(experiment),
      checksFreshness: checksFreshness(experiment),
      runs: [{ ...facts[i]!, seed: experiment.seed, measures: campaignValues(measures) }],
    })),
  )
  // Without traffic, a longer run has no more load.
  const loadOf = ({ experiment: { workload, durationSeconds } }: ResultPage): string =>
    JSON.stringify([
      workload.kind,
      workload.clients,
      workload.ratePerSecond,
      workload.mix,
      workload.ratePerSecond === idleRatePerSecond || durationSeconds,
    ])
  return {
    comparison,
    conclusion: {
      ...leadOf(pages),
      warnings: [
        ...pages.flatMap(({ experiment }, i) => {
          const changes = reconfigurationText(experiment)
          return changes === null ? [] : t('comparison.pair.reconfigured', { run: 'AB'[i]!, changes })
        }),
        ...(facts[0]!.schedule === facts[1]!.schedule ? [] : [t('comparison.pair.faults')]),
        ...(loadOf(a) === loadOf(b) ? [] : [t('comparison.pair.workload')]),
      ],
    },
    names: titles.map((gloss, i) => ({ name: 'AB'[i]!, gloss })),
    samples: pages.map(({ experiment, measures, verdicts, result, periods }) => ({
      experiment,
      measures,
      verdicts: verdicts ?? [],
      data: result.data,
      periods,
    })),
  }
}
