import type { LabProgress } from '../../../contract/lab.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { isScored } from '../../../core/lab/score.ts'
import { lastReadableStep } from '../../../core/lab/spoilers.ts'

/** The state of the step at `index`, while the one at `current` is shown. */
export function stepState(
  lab: Lab,
  index: number,
  current: number,
  progress: LabProgress,
): 'now' | 'locked' | 'done' | 'open' {
  const step = lab.steps[index]!
  if (index === current) return 'now'
  if (progress.passed.includes(step.id)) return 'done'
  if (index > lastReadableStep(lab, progress)) return 'locked'
  return !isScored(step) && index < current ? 'done' : 'open'
}
