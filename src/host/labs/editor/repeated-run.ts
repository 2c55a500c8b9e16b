/** Makes the task whose solution, when the simulator repeats it, does what its author's run did. */
import type { AttemptSpec } from '../../../contract/guard/lab-guard.ts'
import { withMembers, type EditedText } from '../../../core/lab/editing/edited-lab.ts'
import { differingAnomalies } from '../../../core/lab/editing/goal-values.ts'
import type { GoalValues } from '../../../core/lab/editing/goals.ts'
import { isSame } from '../../../core/lab/editing/merged-lab.ts'
import { endMsOf, stepFromRun, type RunStep } from '../../../core/lab/editing/run-task.ts'
import type { SolvedRun } from '../../../core/lab/editing/timed-moves.ts'
import { labFormat, type ExperimentStep } from '../../../core/lab/lab.ts'
import { UserError } from '../../../contract/user-error.ts'
import { resolveAttempt } from '../verification/lab-solutions.ts'
import { seedsToTry } from '../verification/task-trial.ts'
import { lateAttempt } from '../verification/trial-attempts.ts'
import { keptRun, valuesOf } from './kept-runs.ts'
import { parseEditedLab } from './lab-problems.ts'

/** A long run is repeated with fewer seeds, so that its task opens soon. */
const repeatedMsMax = 150_000
/** A move whose effect is missing in fewer of the repeats than this share was not timed, and only needs luck. */
const timedShare = 0.25
/** Nobody makes two moves within this time, unless she has paused or slowed the run. */
const steppedUsMax = 200_000

/** The code of the run's protocol must be loaded. The step has the run's own figures, unless the repeat has the same. */
export function repeatingTask(run: SolvedRun, id: string, text: EditedText): RunStep {
  const timesUs = run.moveRows.filter(({ isManual }) => isManual).map(({ timeUs }) => timeUs)
  const isStepped = timesUs.some((us, index) => us - (timesUs[index - 1] ?? -Infinity) < steppedUsMax)
  const breadth = run.tiedRows.length === 0 ? 'own' : isStepped ? 'late' : 'seeds'
  const tried = (moveRows: SolvedRun['moveRows']): Repeats =>
    repeatsOf(stepFromRun({ ...run, moveRows }, id, text), run.values, breadth)
  const byTime = tried(run.moveRows)
  let best = byTime
  for (const rows of isStepped || best.difference >= timedShare ? run.tiedRows : []) {
    if (best.difference === 0) break
    const tied = tried(rows)
    if (tied.own !== undefined && tied.difference <= best.difference / 2) best = tied
  }
  // A timed move may meet a request with which it has no effect, and a student with that seed would do the same in vain.
  const isTimed = best !== byTime || breadth === 'late'
  return withMembers(best.step, {
    seeds: isTimed ? repeatsOf(best.step, run.values, 'late').seeds : undefined,
    recorded: isSame(best.own, run.values) ? undefined : run.values,
  })
}

interface Repeats {
  readonly step: RunStep
  /** With the author's seed. Undefined if the step is invalid, which its trial will say. */
  readonly own?: GoalValues
  /** The share of the repeats whose anomalies are not those of her run, plus 1 if that with her own seed is among them. */
  readonly difference: number
  /** Those without such a repeat, if they are most, but not all. */
  readonly seeds?: readonly number[] | undefined
}

/** With `late`, each seed is also tried a minute later, when other requests are under way. */
function repeatsOf(step: RunStep, recorded: GoalValues, breadth: 'own' | 'seeds' | 'late'): Repeats {
  try {
    const lab = parseEditedLab({ format: labFormat, id: 'repeat', title: step.text!, steps: [step] }, '')
    const read = lab.steps[0] as ExperimentStep
    const solution = resolveAttempt('solution', step.solution as AttemptSpec, read)
    const attempts = [solution, (breadth === 'late' && lateAttempt(read, solution)) || []].flat()
    const seeds = seedsToTry(read).slice(0, breadth === 'own' ? 1 : Math.ceil(repeatedMsMax / endMsOf(step)))
    const values = attempts.flatMap((attempt) => seeds.map((seed) => valuesOf(keptRun(read, attempt, seed))))
    const differs = values.map((repeated) => differingAnomalies(recorded, repeated).length > 0)
    const difference = Number(differs[0]) + differs.filter(Boolean).length / differs.length
    const bad = new Set(
      differs.flatMap((isDifferent, index) => (isDifferent ? seeds[index % seeds.length]! : [])),
    )
    const isFewBad = bad.size > 0 && 2 * bad.size < seeds.length && !bad.has(seeds[0]!)
    return {
      step,
      own: values[0]!,
      difference,
      seeds: isFewBad ? seedsToTry(read).filter((seed) => !bad.has(seed)) : undefined,
    }
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return { step, difference: Infinity }
  }
}
