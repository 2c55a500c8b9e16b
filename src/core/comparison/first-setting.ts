/**
 * Chooses the setting that a new comparison varies. Each value of each candidate setting is run once, and the setting
 * whose values differ most in their results wins.
 */
import { greatest, min } from 'd3-array'
import type { Experiment } from '../experiment/experiment.ts'
import { valueOf, worstDamage, type ComparedMeasure, type ComparedRun } from './compared-run.ts'
import { badness, differenceRules, isLarge } from './differences.ts'
import type { OfferedSetting } from './varied-settings.ts'

export interface TriedSetting {
  readonly setting: OfferedSetting
  readonly runs: readonly ComparedRun[]
}

/** These measures differ between most values of any setting, whatever the faults, so they are not used to choose. */
const faultFreeCosts: readonly ComparedMeasure[] = ['latencyP50Ms', 'latencyP99Ms', 'messagesPerAnswer']

/**
 * The candidates: the protocol's strategies and the cluster's settings. There are none in a run without faults, with an
 * injected bug (which is varied instead), with a user's code (too slow), or with a lab's secret (the learner's task).
 */
export function settingsToTry(experiment: Experiment, offered: readonly OfferedSetting[]): OfferedSetting[] {
  const { faults, storm, deeds = [], mutant, code, secret } = experiment
  const hasMoves = faults.length + deeds.length > 0 || storm !== null
  if (!hasMoves || mutant !== null || code !== undefined || secret !== undefined) return []
  return offered.filter(
    ({ group, path }) => group === 'strategy' || (group === 'cluster' && path !== 'protocol'),
  )
}

/**
 * Goes through the measures from the most important one. At the first that any setting changes by much, returns the
 * setting with the widest gap between its values. `baseline` is the run of the unchanged experiment.
 */
export function settingThatMatters(
  baseline: ComparedRun,
  tried: readonly TriedSetting[],
): OfferedSetting | null {
  for (const { measure } of differenceRules) {
    if (faultFreeCosts.includes(measure)) continue
    const widest = greatest(tried, (one) => gapIn(measure, baseline, one))
    if (widest !== undefined && gapIn(measure, baseline, widest) > 0) return widest.setting
  }
  return null
}

/**
 * The largest gap in that measure between two of the setting's runs, or 0 if none is large. Runs in which more faults were
 * inert (had no effect) than in the others are left out, because they would look better for no merit of the setting.
 */
function gapIn(measure: ComparedMeasure, baseline: ComparedRun, { setting, runs }: TriedSetting): number {
  const fewestInert = min(runs, ({ inertFaults }) => inertFaults)
  const affected = runs.filter(({ inertFaults }) => inertFaults === fewestInert)
  // Another cluster can be worse just because the faults name other nodes of it, so it counts only if it helps.
  const worseRuns = setting.group === 'cluster' ? [baseline] : affected
  const damage = worstDamage([baseline, ...affected])

  function gapBetween(worseRun: ComparedRun, betterRun: ComparedRun): number {
    const worse = valueOf(worseRun, measure, damage)
    const better = valueOf(betterRun, measure, damage)
    return isLarge(measure, worse, better) ? badness(measure, worse!) - badness(measure, better!) : 0
  }
  const gaps = worseRuns.flatMap((worseRun) => affected.map((betterRun) => gapBetween(worseRun, betterRun)))
  return Math.max(0, ...gaps)
}
