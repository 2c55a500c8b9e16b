import { isPrediction } from '../grading/answers.ts'
import type { Lab } from '../lab.ts'

/**
 * The index of the last step that a student can read while she may still change a prediction. Any later text or goal could
 * give it away. Predictions that follow each other lock together.
 */
export function lastStepBeforeLock({
  steps,
  lockedPredictions,
}: Pick<Lab, 'steps' | 'lockedPredictions'>): number {
  const last = steps.length - 1
  // Only a student's homework has locks.
  if (lockedPredictions === undefined) return last
  const open = steps.findIndex((step) => isPrediction(step) && !lockedPredictions.includes(step.id))
  if (open === -1) return last
  const hidden = steps.findIndex((step, index) => index > open && !isPrediction(step))
  return hidden === -1 ? last : hidden - 1
}
