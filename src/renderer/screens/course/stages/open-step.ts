/** The step at which a lab opens. A lab's progress does not know what has been read, so the tab remembers its step. */
import type { LabProgress } from '../../../../contract/lab.ts'
import type { Lab, LabStep } from '../../../../core/lab/lab.ts'
import { isScored } from '../../../../core/lab/grading/score.ts'

const keyOf = (lab: string): string => `open step ${lab}`

/** Null forgets the step, as leaving the lab does. A reload does not. */
export function noteOpenStep(lab: string, step: string | null): void {
  if (step === null) sessionStorage.removeItem(keyOf(lab))
  else sessionStorage.setItem(keyOf(lab), step)
}

export function openStepOf(lab: string): string | null {
  return sessionStorage.getItem(keyOf(lab))
}

/** The step before a reload; or else a puzzle in progress, or the first of the texts and plays before the next task. */
export function startingStep({ id, steps }: Lab, { passed, plays }: LabProgress): number {
  const isPending = (step: LabStep): boolean => isScored(step) && !passed.includes(step.id)
  const open = steps.findIndex((step) => step.id === openStepOf(id))
  if (open !== -1) return open
  const inPlay = steps.findIndex((step) => isPending(step) && (plays?.[step.id]?.moves.length ?? 0) > 0)
  if (inPlay !== -1) return inPlay
  const pending = steps.findIndex(isPending)
  return pending === -1 ? steps.length - 1 : steps.slice(0, pending).findLastIndex(isScored) + 1
}
