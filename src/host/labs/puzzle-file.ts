/** Checks the names that a puzzle uses whenever its lab is loaded. `labs check-file` also plays it. */
import { checkNames } from '../../core/check/run/check-names.ts'
import { driverCapabilities } from '../../core/experiment/experiment.ts'
import { checkSetup, runSetup } from '../../core/experiment/run-setup.ts'
import { configProblem } from '../../core/experiment/validation/config-problem.ts'
import { interventionProblem } from '../../core/experiment/validation/intervention-problem.ts'
import type { GoalCondition, PuzzleStep } from '../../core/lab/puzzle.ts'
import { clientIds, nodeIdsOf } from '../../core/model/identity.ts'
import type { Operation } from '../../core/model/operation.ts'
import { correctRules } from '../../core/puzzle/correct-replay.ts'
import { prefixed, problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { keysOfFinalReads, unreadKeyOf } from '../../core/workload/unread-key.ts'

/** Each problem begins with its path in the step. */
export function puzzleProblems(step: PuzzleStep): CatalogueText[] {
  const { experiment, correct } = step
  if (!driverCapabilities[experiment.driver].isDeterministic || experiment.code !== undefined)
    return [problemAt('experiment', textFor('puzzle.needsBuiltIn'))]
  const { protocol, workload, faults, deeds = [] } = runSetup(experiment)
  if (faults.length + deeds.length > 0) return [problemAt('experiment', textFor('puzzle.hasSchedule'))]
  const types = [...Object.keys(protocol.messages), 'Request', 'Response']
  const timers = (protocol.timers ?? []).map((timer) => timer.split(' ')[0]!)
  const notes = Object.keys(protocol.notes)
  const unknown = (path: string, name: string, known: readonly string[]): CatalogueText[] =>
    known.includes(name)
      ? []
      : [
          problemAt(
            path,
            textFor('validation.unknownChoice', { input: JSON.stringify(name), options: known.join(', ') }),
          ),
        ]
  const unknownIn = (path: string, names: readonly string[], known: readonly string[]): CatalogueText[] =>
    names.flatMap((name, index) => unknown(`${path}[${index}]`, name, known))
  const within = (path: string, problem: CatalogueText | null): CatalogueText[] =>
    problem === null ? [] : [prefixed(`${path}.`, problem)]
  const keyProblems = (path: string, operation: Operation): CatalogueText[] => {
    const key = unreadKeyOf(operation, workload)
    return key === null ? [] : unknown(path, key, keysOfFinalReads(workload))
  }
  const conditionProblems = (condition: GoalCondition, index: number): CatalogueText[] => {
    const path = `goal[${index}]`
    if (condition.kind === 'violated')
      return unknown(`${path}.check`, condition.check, checkNames(checkSetup(experiment)))
    if (condition.kind === 'noted') return unknown(`${path}.note`, condition.note, notes)
    return condition.kind === 'stored' ? unknown(`${path}.node`, condition.node, nodeIdsOf(experiment)) : []
  }
  return [
    ...unknownIn('automatic', step.automatic, [...types, ...timers]),
    ...unknownIn('hidden', step.hidden, types),
    ...unknownIn('timers', step.timers, timers),
    ...unknownIn('correct.differsIn', correct?.differsIn ?? [], [...types, ...notes]),
    ...within(
      'correct',
      correct === undefined ? null : configProblem(correctRules(step, correct).experiment, protocol),
    ),
    ...Object.entries(step.requests).flatMap(([name, request]) => [
      ...within(`requests.${name}`, interventionProblem({ kind: 'ask', ...request }, experiment, protocol)),
      ...keyProblems(`requests.${name}.operation.key`, request.operation),
    ]),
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
