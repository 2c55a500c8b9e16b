/**
 * A board is a paused cluster on which the learner delivers each message and fires each timer, as in a puzzle. Whenever
 * one is loaded, this checks that the messages, timers, nodes and keys which it names exist.
 */
import { driverCapabilities, type Experiment } from '../../core/experiment/experiment.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { interventionProblem } from '../../core/experiment/validation/intervention-problem.ts'
import type { BoardRules } from '../../core/lab/board/board.ts'
import { nodeIdsOf } from '../../core/model/identity.ts'
import { isReadOnly, type Operation } from '../../core/model/operation.ts'
import type { Protocol, ProtocolInfo } from '../../core/protocol/contract.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { keysOfFinalReads, unreadKeyOf } from '../../core/workload/unread-key.ts'
import type { WorkloadSettings } from '../../core/workload/workload.ts'

/** Each problem begins with its path in the board. */
export function boardProblems(board: BoardRules): CatalogueText[] {
  const { experiment } = board
  const problem = experimentProblem(experiment)
  if (problem !== null) return [problem]
  const { protocol, workload } = runSetup(experiment)
  const types = messageTypes(protocol)
  // A board names a timer by its first word: `votes` for `votes TXID`.
  const timers = (protocol.timers ?? []).map((timer) => timer.split(' ')[0]!)
  return [
    ...nameListProblems('automatic', board.automatic, [...types, ...timers]),
    ...nameListProblems('hidden', board.hidden, types),
    ...nameListProblems('timers', board.timers ?? [], timers),
    ...liarProblems(board, protocol),
    ...Object.entries(board.requests).flatMap(([name, request]) => [
      ...nestedProblems(
        `requests.${name}`,
        interventionProblem({ kind: 'ask', ...request }, experiment, protocol),
      ),
      ...unreadKeyProblems(`requests.${name}.operation.key`, request.operation, board, workload),
    ]),
  ]
}

/** The liars are the nodes whose messages the learner may falsify. The protocol must define such lies. */
function liarProblems({ liars, experiment }: BoardRules, protocol: Protocol): CatalogueText[] {
  if (liars === undefined) return []
  if (protocol.guide?.lies === undefined)
    return [problemAt('liars', textFor('puzzle.noLies', { protocol: protocol.id }))]
  return nameListProblems('liars', liars, nodeIdsOf(experiment))
}

/** An update's key must be read by the run's final reads or by one of the board's requests, or its loss could not show. */
function unreadKeyProblems(
  path: string,
  update: Operation,
  { requests }: BoardRules,
  workload: WorkloadSettings,
): CatalogueText[] {
  const key = unreadKeyOf(update, workload)
  if (key === null) return []
  const isReadOnBoard = Object.values(requests).some(
    ({ operation }) => isReadOnly(operation) && 'key' in operation && operation.key === key,
  )
  return isReadOnBoard ? [] : nameProblems(path, key, keysOfFinalReads(workload))
}

/** A board needs a built-in protocol in the simulator, without scheduled faults or interventions (`deeds`). */
export function experimentProblem(experiment: Experiment): CatalogueText | null {
  if (!driverCapabilities[experiment.driver].isDeterministic || experiment.code !== undefined)
    return problemAt('experiment', textFor('puzzle.needsBuiltIn'))
  const { faults, deeds = [] } = runSetup(experiment)
  return faults.length + deeds.length > 0 ? problemAt('experiment', textFor('puzzle.hasSchedule')) : null
}

export function messageTypes({ messages }: ProtocolInfo): string[] {
  return [...Object.keys(messages), 'Request', 'Response']
}

/** One problem if the name is not among the known ones, and otherwise none. */
export function nameProblems(path: string, name: string, known: readonly string[]): CatalogueText[] {
  const values = { input: JSON.stringify(name), options: known.join(', ') }
  return known.includes(name) ? [] : [problemAt(path, textFor('validation.unknownChoice', values))]
}

/** One problem for each name in the list that is not among the known ones. */
export function nameListProblems(
  path: string,
  names: readonly string[],
  known: readonly string[],
): CatalogueText[] {
  return names.flatMap((name, index) => nameProblems(`${path}[${index}]`, name, known))
}

/** The problem of the value at `path`, if it has one, with that path put before its own. */
export function nestedProblems(path: string, problem: CatalogueText | null): CatalogueText[] {
  return problem === null ? [] : [prefixed(`${path}.`, problem)]
}
