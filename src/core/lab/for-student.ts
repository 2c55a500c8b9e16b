/** Personalizes a lab by deriving seeds from the student's name. */
import { hashOf } from '../base/hash.ts'
import type { Lab } from './lab.ts'
import { differsByStudent } from './puzzle.ts'

/**
 * The lab for one student: per-student experiments and puzzles derive their seed from the name. The grader derives the same
 * seed from the submission.
 */
export function forStudent(lab: Lab, student: string): Lab {
  if (!isPersonalized(lab)) return lab
  const seed = studentSeed(lab.id, student)
  const steps = lab.steps.map((step) => {
    if (step.kind === 'puzzle') return differsByStudent(step) ? { ...step, seed } : step
    return step.kind === 'experiment' && step.perStudent
      ? { ...step, experiment: { ...step.experiment, seed } }
      : step
  })
  return { ...lab, steps }
}

export function studentSeed(lab: string, student: string): number {
  return 1 + (Number.parseInt(hashOf(`${lab} ${normalizeName(student)}`).slice(0, 8), 16) % seedMax)
}

/** Short enough to read aloud. */
const seedMax = 999_999

/** Whether the lab needs the student's name. */
export function isPersonalized({ steps }: Pick<Lab, 'steps'>): boolean {
  return steps.some((step) =>
    step.kind === 'puzzle' ? differsByStudent(step) : step.kind === 'experiment' && step.perStudent,
  )
}

/** Normalizes a name, so that case and spacing do not matter. */
export function normalizeName(name: string): string {
  return name.trim().toLowerCase().replace(/\s+/g, ' ')
}
