/**
 * Validates the message types and timers that interventions name. Earlier releases accepted any name, so this check applies
 * when a run is started, not when a stored experiment is opened or replayed.
 */
import { detectorTimers } from '../../detect/settings.ts'
import type { InterventionAction, MessagePattern } from '../../model/intervention.ts'
import { phrase, type Sentence } from '../../model/sentence.ts'
import type { Card } from '../../protocol/contract.ts'
import type { Experiment } from '../experiment.ts'

type Setup = Pick<Experiment, 'detector'>

/** The first unknown name in the experiment's interventions, with its path, or null. */
export function namesProblem(experiment: Experiment, card: Card): Sentence | null {
  for (const [index, intervention] of (experiment.deeds ?? []).entries()) {
    const problem = nameProblem(intervention, experiment, card)
    if (problem !== null) return phrase`deeds[${index}].${problem}`
  }
  return null
}

export function nameProblem(intervention: InterventionAction, setup: Setup, card: Card): Sentence | null {
  if (card.timers === undefined) return null
  if (intervention.kind === 'fire') return timerProblem(intervention.timer, setup, card)
  if (intervention.kind === 'intercept') return typeProblem('next', intervention.next, setup, card)
  if (intervention.kind === 'handle' && typeof intervention.message !== 'number')
    return typeProblem('message', intervention.message, setup, card)
  return null
}

function timerProblem(timer: string, { detector }: Setup, { id, timers = [] }: Card): Sentence | null {
  const known = [...timers, ...(detector ? detectorTimers.map((name) => `detector ${name}`) : [])]
  const isMatch = (name: string): boolean =>
    new RegExp(`^${name.replaceAll('.', '\\.').replace(/\b[A-Z]+\b/g, '.+')}$`).test(timer)
  if (known.some(isMatch)) return null
  return phrase`timer: "${timer}" is not a timer of ${id}, expected one of ${known.join(', ')}`
}

function typeProblem(
  place: string,
  { type }: MessagePattern,
  { detector }: Setup,
  { id, messages }: Card,
): Sentence | null {
  const known = [...Object.keys(messages), 'Request', 'Response', ...(detector ? ['Detector'] : [])]
  if (type === undefined || known.includes(type)) return null
  return phrase`${place}.type: "${type}" is not a message type of ${id}, expected one of ${known.join(', ')}`
}
