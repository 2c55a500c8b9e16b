/** Checks the names that a board or a puzzle uses whenever it is loaded. `labs check-file` also plays it. */
import { correctRules } from '../../../core/board/correct-replay.ts'
import { checkNames } from '../../../core/check/run/check-names.ts'
import { driverCapabilities, type Experiment } from '../../../core/experiment/experiment.ts'
import { checkSetup, runSetup } from '../../../core/experiment/run-setup.ts'
import { configProblem } from '../../../core/experiment/validation/config-problem.ts'
import { interventionProblem } from '../../../core/experiment/validation/intervention-problem.ts'
import type { BoardRules } from '../../../core/lab/board.ts'
import type { GoalCondition, PuzzleStep } from '../../../core/lab/puzzle.ts'
import { clientIds, nodeIdsOf } from '../../../core/model/identity.ts'
import { isReadOnly, type Operation } from '../../../core/model/operation.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { keysOfFinalReads, unreadKeyOf } from '../../../core/workload/unread-key.ts'

/** Each problem begins with its path in the board. */
export function boardProblems(board: BoardRules): CatalogueText[] {
  const { experiment } = board
  const problem = experimentProblem(experiment)
  if (problem !== null) return [problem]
  const { protocol, workload } = runSetup(experiment)
  const types = messageTypes(protocol)
  const timers = (protocol.timers ?? []).map((timer) => timer.split(' ')[0]!)
  const keysRead = Object.values(board.requests).flatMap(({ operation }) =>
    isReadOnly(operation) && 'key' in operation ? operation.key : [],
  )
  const keyProblems = (path: string, operation: Operation): CatalogueText[] => {
    const key = unreadKeyOf(operation, workload)
    return key === null || keysRead.includes(key) ? [] : unknown(path, key, keysOfFinalReads(workload))
  }
  return [
    ...unknownIn('automatic', board.automatic, [...types, ...timers]),
    ...unknownIn('hidden', board.hidden, types),
    ...unknownIn('timers', board.timers ?? [], timers),
    ...(board.liars !== undefined && protocol.guide?.lies === undefined
      ? [problemAt('liars', textFor('puzzle.noLies', { protocol: protocol.id }))]
      : unknownIn('liars', board.liars ?? [], nodeIdsOf(experiment))),
    ...Object.entries(board.requests).flatMap(([name, request]) => [
      ...within(`requests.${name}`, interventionProblem({ kind: 'ask', ...request }, experiment, protocol)),
      ...keyProblems(`requests.${name}.operation.key`, request.operation),
    ]),
  ]
}

/** Each problem begins with its path in the step. */
export function puzzleProblems(step: PuzzleStep): CatalogueText[] {
  const { experiment, correct } = step
  if (experimentProblem(experiment) !== null) return boardProblems(step)
  const { protocol } = runSetup(experiment)
  const notes = Object.keys(protocol.notes)
  const conditionProblems = (condition: GoalCondition, index: number): CatalogueText[] => {
    const path = `goal[${index}]`
    if (condition.kind === 'violated')
      return unknown(`${path}.check`, condition.check, checkNames(checkSetup(experiment)))
    if (condition.kind === 'noted') return unknown(`${path}.note`, condition.note, notes)
    return condition.kind === 'stored' ? unknown(`${path}.node`, condition.node, nodeIdsOf(experiment)) : []
  }
  return [
    ...boardProblems(step),
    ...unknownIn('correct.differsIn', correct?.differsIn ?? [], [...messageTypes(protocol), ...notes]),
    ...within(
      'correct',
      correct === undefined ? null : configProblem(correctRules(step, correct).experiment, protocol),
    ),
    ...step.goal.flatMap(conditionProblems),
    ...step.roles.flatMap((group, index) => {
      const members = group.map((member) => member.split(' '))
      return members.some(({ length }) => length !== members[0]!.length)
        ? [problemAt(`roles[${index}]`, textFor('puzzle.unequalRoles'))]
        : unknownIn(
            `roles[${index}]`,
            members.map(([node]) => node!),
            [...nodeIdsOf(experiment), ...clientIds(experiment.workload.clients)],
          )
    }),
  ]
}

function experimentProblem(experiment: Experiment): CatalogueText | null {
  if (!driverCapabilities[experiment.driver].isDeterministic || experiment.code !== undefined)
    return problemAt('experiment', textFor('puzzle.needsBuiltIn'))
  const { faults, deeds = [] } = runSetup(experiment)
  return faults.length + deeds.length > 0 ? problemAt('experiment', textFor('puzzle.hasSchedule')) : null
}

function messageTypes({ messages }: ProtocolInfo): string[] {
  return [...Object.keys(messages), 'Request', 'Response']
}

function unknown(path: string, name: string, known: readonly string[]): CatalogueText[] {
  const values = { input: JSON.stringify(name), options: known.join(', ') }
  return known.includes(name) ? [] : [problemAt(path, textFor('validation.unknownChoice', values))]
}

function unknownIn(path: string, names: readonly string[], known: readonly string[]): CatalogueText[] {
  return names.flatMap((name, index) => unknown(`${path}[${index}]`, name, known))
}

function within(path: string, problem: CatalogueText | null): CatalogueText[] {
  return problem === null ? [] : [prefixed(`${path}.`, problem)]
}
