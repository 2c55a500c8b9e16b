/** Personalizes a lab by deriving seeds from the student's name. */
import { hashOf } from '../base/hash.ts'
import type { Lab } from './lab.ts'
import { differsByStudent } from './board/puzzle.ts'
import { illustrationOf, isDrawn } from './display/illustration.ts'
import { isIncidentStep } from './incident/incident.ts'
import { shufflesOf, withShuffle } from './incident/shuffle.ts'

/**
 * Per-student experiments, puzzles and drawn states derive their seed from the name, and incidents the order of their
 * nodes. The host's `forStudent` then adds the keys that depend on these seeds.
 */
export function withStudentSeeds(lab: Lab, student: string): Lab {
  if (!isPersonalized(lab)) return lab
  const seed = studentSeed(lab.id, student)
  const steps = lab.steps.map((step) => {
    const subject = lab.steps.find(({ id }) => id === (illustrationOf(step).whatHappened ?? step.id))
    if (isIncidentStep(subject)) {
      const orders = shufflesOf(subject.incident)
      return withShuffle(step, subject.incident, orders[seed % orders.length]!)
    }
    if (isDrawn(step)) return { ...step, position: { ...step.position, seed } }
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
  return (
    steps.some(isDrawn) ||
    steps.some((step) =>
      step.kind === 'puzzle'
        ? differsByStudent(step)
        : step.kind === 'experiment' && (step.perStudent || (step.incident?.shuffled.length ?? 0) > 1),
    )
  )
}

/** Normalizes a name, so that case and spacing do not matter. */
export function normalizeName(name: string): string {
  return name.trim().toLowerCase().replace(/\s+/g, ' ')
}
