/** Finds the names in an event goal that its protocol does not have. */
import type { Experiment } from '../../experiment/experiment.ts'
import { clientIds, nodeIdsOf } from '../../model/identity.ts'
import { moveRoles } from '../../model/meaning.ts'
import { ruleTitleKey } from '../../protocol/_parts/guide.ts'
import { keyMomentsOf } from '../../protocol/_parts/key-moment.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { hasMessage } from '../../text/catalogue.ts'
import { problemAt, textFor, verbatim, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventGoal } from './event-goal.ts'

/** The problem begins with its path in the goal. */
export function eventProblem({ event, nodes = {} }: EventGoal, experiment: Experiment): CatalogueText | null {
  const parties = [
    ...nodeIdsOf(experiment),
    ...clientIds(experiment.workload.clients),
    ...moveRoles.filter((role) => role !== 'same'),
  ]
  const info = protocolInfoOf(experiment)
  const moments = keyMomentsOf(info).map(({ id }) => id)
  const known = { node: parties, from: parties, to: parties, moment: moments, after: moments }
  for (const [name, options] of Object.entries(known)) {
    const word = Reflect.get(event, name) as string | undefined
    if (word !== undefined && !options.includes(word)) return unknownWord(`event.${name}`, word, options)
  }
  if (event.kind === 'sent' && event.rule !== undefined && !hasMessage(ruleTitleKey(info.id, event.rule)))
    return problemAt('event.rule', textFor('eventGoal.noSuchRule', { rule: verbatim(event.rule) }))
  const names = nodeIdsOf(experiment)
  const stranger = Object.entries(nodes).find(([, node]) => !names.includes(node))
  return stranger === undefined ? null : unknownWord(`nodes.${stranger[0]}`, stranger[1], names)
}

function unknownWord(path: string, word: string, options: readonly string[]): CatalogueText {
  const values = { input: JSON.stringify(word), options: options.join(', ') }
  return problemAt(path, textFor('validation.unknownChoice', values))
}
