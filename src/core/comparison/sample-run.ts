import type { Experiment } from '../experiment/experiment.ts'
import type { Measures } from '../measure/measures.ts'
import type { Verdict } from '../model/verdict.ts'
import type { FaultPeriod } from '../narrative/fault-periods.ts'
import type { DataAnswer, WhyAnswer } from '../narrative/result/result.ts'

/** One run of a comparison's row, with what its chart needs. */
export interface SampleRun {
  readonly experiment: Experiment
  readonly measures: Measures
  readonly verdicts: readonly Verdict[]
  readonly data: DataAnswer
  readonly why?: WhyAnswer
  readonly periods: readonly FaultPeriod[]
}
