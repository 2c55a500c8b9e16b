/** The figures and verdicts of one run, with which goals are compared. */
import { labMetrics, type LabMeasure } from '../../measure/metric-keys.ts'
import { metrics } from '../../measure/metrics.ts'
import { measureReading } from '../run/quantity.ts'
import { collectRunData, type LabRun } from '../run/run-data.ts'
import { goalMeasures, numberOf, type GoalValue, type GoalValues, type PlainGoal } from './goals.ts'

export function goalValuesOf(run: LabRun): GoalValues {
  const runData = collectRunData(run)
  const figures = goalMeasures.map((measure): [string, GoalValue] => {
    const reading = measureReading({ measure }, runData)
    return [measure, typeof reading !== 'number' ? null : reading === Infinity ? 'unended' : reading]
  })
  const answers = run.verdicts.map(({ check, answer }): [string, GoalValue] => [
    `verdict ${check}`,
    answer === 'ok' || answer === 'illegal' ? answer : null,
  ])
  return Object.fromEntries([...figures, ...answers])
}

/** The anomalies and violations that only one of the two runs has, by `goalKey`. */
export function differingAnomalies(first: GoalValues, second: GoalValues): string[] {
  const isAnomalyKey = (key: string): boolean =>
    key.startsWith('verdict ') || isAnomaly({ kind: 'measure', measure: key as LabMeasure })
  const has = (value: GoalValue = null): boolean => value === 'illegal' || (numberOf(value) ?? 0) > 0
  return Object.keys(first).filter((key) => isAnomalyKey(key) && has(first[key]) !== has(second[key]))
}

/** Whether the goal is about a violation, or about a count such as that of lost writes. */
export function isAnomaly(goal: PlainGoal): boolean {
  return goal.kind === 'verdict' || metrics[labMetrics[goal.measure]].isAnomaly === true
}
