/** Validates the settings of the supervisor that restarts nodes. */
import { phrase, type Sentence } from '../../model/sentence.ts'
import { supervisorBounds, type SupervisorSettings } from '../../recovery/supervisor.ts'

/** The first problem, with its path, or null. */
export function supervisorProblem(supervisor: SupervisorSettings | null): Sentence | null {
  if (supervisor === null) return null
  for (const [name, [min, max]] of Object.entries(supervisorBounds)) {
    const value = supervisor[name as keyof typeof supervisorBounds]
    if (value < min || value > max)
      return phrase`supervisor.${name}: ${value} is out of range, expected ${min} to ${max}`
  }
  const { backOffMs, backOffMaxMs } = supervisor
  if (backOffMaxMs >= backOffMs) return null
  return phrase`supervisor.backOffMaxMs: ${backOffMaxMs} is shorter than the initial backoff (backOffMs ${backOffMs})`
}
