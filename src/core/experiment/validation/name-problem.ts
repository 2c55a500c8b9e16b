/**
 * Validates the message types and timers that interventions name. Earlier releases accepted any name, so this check applies
 * when a run is started, not when a stored experiment is opened or replayed.
 */
import { detectorTimers } from '../../detect/settings.ts'
import type { InterventionAction, MessagePattern } from '../../model/intervention.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import type { Experiment } from '../experiment.ts'

type Setup = Pick<Experiment, 'detector'>

/** The first unknown name in the experiment's interventions, with its path, or null. */
export function namesProblem(experiment: Experiment, info: ProtocolInfo): CatalogueText | null {
  for (const [index, intervention] of (experiment.deeds ?? []).entries()) {
    const problem = nameProblem(intervention, experiment, info)
    if (problem !== null) return prefixed(`deeds[${index}].`, problem)
  }
  return null
}

export function nameProblem(
  intervention: InterventionAction,
  setup: Setup,
  info: ProtocolInfo,
): CatalogueText | null {
  if (info.timers === undefined) return null
  if ('timer' in intervention) return timerProblem(intervention.timer, setup, info)
  if (intervention.kind === 'intercept') return typeProblem('next', intervention.next, setup, info)
  if (intervention.kind === 'handle' && typeof intervention.message !== 'number')
    return typeProblem('message', intervention.message, setup, info)
  return null
}

function timerProblem(
  timer: string,
  { detector }: Setup,
  { id, timers = [] }: ProtocolInfo,
): CatalogueText | null {
  const validNames = [...timers, ...(detector ? detectorTimers.map((name) => `detector ${name}`) : [])]
  const isMatch = (name: string): boolean =>
    new RegExp(`^${name.replaceAll('.', '\\.').replace(/\b[A-Z]+\b/g, '.+')}$`).test(timer)
  if (validNames.some(isMatch)) return null
  return problemAt(
    'timer',
    textFor('experiment.unknownTimer', { timer, protocol: id, validNames: validNames.join(', ') }),
  )
}

function typeProblem(
  path: string,
  { type }: MessagePattern,
  { detector }: Setup,
  { id, messages }: ProtocolInfo,
): CatalogueText | null {
  const validNames = [...Object.keys(messages), 'Request', 'Response', ...(detector ? ['Detector'] : [])]
  if (type === undefined || validNames.includes(type)) return null
  return problemAt(
    `${path}.type`,
    textFor('experiment.unknownMessageType', { type, protocol: id, validNames: validNames.join(', ') }),
  )
}
