/** Saved runs as a comparison of rows, with one run each. A run is named by its letter. */
import { compareRows, type Comparison } from '../../../../core/comparison/comparison.ts'
import type { Conclusion } from '../../../../core/comparison/conclusion.ts'
import { assumptionOf, checksFreshness } from '../../../../core/comparison/guarantees.ts'
import { runCurves } from '../../../../core/comparison/mean-curves.ts'
import { runFacts } from '../../../../core/comparison/run-facts.ts'
import { rowLabel } from '../../../../core/comparison/setting-label.ts'
import { changesBetween } from '../../../../core/comparison/varied-settings.ts'
import type { Experiment } from '../../../../core/experiment/experiment.ts'
import { changesPath } from '../../../../core/experiment/setting-value.ts'
import { campaignValues } from '../../../../core/measure/metric-keys.ts'
import { reconfigurationText } from '../../../../core/narrative/intervention-text.ts'
import { idleRatePerSecond } from '../../../../core/workload/client-timing.ts'
import { currentLanguage, t } from '../../../kit/text/text.ts'
import type { ComparedDetail } from './use-compared-details.ts'

export interface SavedComparison {
  readonly comparison: Comparison
  readonly conclusion: Pick<Conclusion, 'headline' | 'notes'>
}

const letters = 'ABCDEF'

/** The settings in which the experiment differs from the other, by their titles; null if more than settings differ. */
export function differenceText(experiment: Experiment, other: Experiment): string | null {
  const changes = changesBetween(other, experiment)
  return (
    changes &&
    rowLabel(experiment, [{ path: changesPath, value: changes.join('; ') }], currentLanguage.value).change
  )
}

/** `Raft · 5 nodes · live` */
export function setupText(experiment: Experiment): string {
  const system = rowLabel(experiment, [], currentLanguage.value).name
  return [system, t('bench.nodes', { count: experiment.nodes }), t(`bench.${experiment.driver}`)].join(' · ')
}

export function savedComparison(runs: readonly ComparedDetail[]): SavedComparison {
  const facts = runs.map(({ experiment, measures, result }) => runFacts(experiment, measures, result.data))
  const comparison = compareRows(
    runs.map(({ experiment, measures, verdicts, result: { data } }, i) => ({
      settings: [],
      problem: null,
      rejectsOperations: false,
      assumption: assumptionOf(experiment),
      checksFreshness: checksFreshness(experiment),
      runs: [
        {
          ...facts[i]!,
          seed: experiment.seed,
          measures: campaignValues(measures),
          curves: runCurves({ experiment, measures, verdicts, data }),
        },
      ],
    })),
  )
  // Without traffic, a longer run has no more load.
  const loads = runs.map(({ experiment: { workload, durationSeconds } }) =>
    JSON.stringify([
      workload.kind,
      workload.clients,
      workload.ratePerSecond,
      workload.mix,
      workload.ratePerSecond === idleRatePerSecond || durationSeconds,
    ]),
  )
  const [headline, support] = leadOf(runs)
  const notes = [
    support,
    ...runs.flatMap(({ experiment }, i) => {
      const changes = reconfigurationText(experiment)
      return changes === null ? [] : t('comparison.pair.reconfigured', { run: letters[i]!, changes })
    }),
    ...(new Set(facts.map(({ schedule }) => schedule)).size > 1 ? [t('comparison.pair.faults')] : []),
    ...(new Set(loads).size > 1 ? [t('comparison.pair.workload')] : []),
  ]
  return { comparison, conclusion: { headline: [{ text: headline }], notes } }
}

/** One run cannot show that a design is better, but it can show that one is unsafe. */
function leadOf(runs: readonly ComparedDetail[]): readonly [headline: string, support: string] {
  const harmed = runs.findIndex(
    ({ experiment, result: { data } }) =>
      experiment.mutant !== null && !data.allowed && ['lost', 'wrong'].includes(data.state),
  )
  const areOthersSafe = runs.every(
    ({ experiment, result }, i) =>
      i === harmed || (experiment.mutant === null && result.data.state === 'safe'),
  )
  return harmed >= 0 && areOthersSafe
    ? [t('comparison.pair.onlyUnsafe', { run: letters[harmed]! }), t('comparison.pair.counterexample')]
    : [t('comparison.oneRunEach'), t('comparison.pair.support')]
}
