/** Reads the figures of an experiment step from runs in the library. */
import type { LabProgress } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import type { ExperimentStep, Lab } from '../../core/lab/lab.ts'
import {
  figureFacts,
  runFigures,
  type RunFigures,
  type StepFigures,
} from '../../core/lab/display/step-figures.ts'
import { stepFocus } from '../../core/lab/display/step-focus.ts'
import type { LibraryThread } from './lab-library.ts'

/** The baseline is the run that the student has checked for that step. A deleted run has no figures. */
export async function stepFiguresOf(
  { steps }: Lab,
  step: ExperimentStep,
  runId: string | null,
  { runs }: LabProgress,
  library: LibraryThread,
): Promise<StepFigures> {
  const focus = stepFocus(steps, step)
  const figuresOf = async (of: ExperimentStep, id: string | null | undefined): Promise<RunFigures | null> => {
    if (id === null || id === undefined) return null
    try {
      const { experiment } = await library.call('open', id)
      return runFigures(focus, experiment, await library.call('facts', id, figureFacts(focus), of))
    } catch (error) {
      if (error instanceof UserError) return null
      throw error
    }
  }
  return {
    own: await figuresOf(step, runId),
    baseline: focus.baseline && (await figuresOf(focus.baseline.step, runs[focus.baseline.step.id])),
  }
}
