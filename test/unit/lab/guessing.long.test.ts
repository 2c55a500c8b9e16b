import { readFileSync } from 'node:fs'
import { beforeAll, expect, test } from 'vitest'
import type { LabHistory } from '../../../src/contract/lab.ts'
import { isClose } from '../../../src/core/lab/grading/answers.ts'
import type { Lab } from '../../../src/core/lab/lab.ts'
import { pointsOf } from '../../../src/core/lab/grading/score.ts'
import { checkedHistory } from '../../../src/host/labs/lab-history.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'
import { solutionsOf } from '../../../src/host/labs/verification/lab-solutions.ts'
import {
  atRandom,
  attemptsBy,
  probabilityOf,
  deviationOf,
  historyRules,
  mean,
  optionRules,
  ordersOf,
  pointsAt,
  pointsByClicking,
  stepsOf,
  sum,
} from './guessing.ts'
import { usePooledThreads } from '../../pooled-threads.ts'

usePooledThreads('history-check')

const labs = readLabs((problem) => expect.fail(problem))
const steps = stepsOf(labs)
const withOptions = steps.filter((step) => 'options' in step)
const choices = withOptions.filter(({ isMultiple }) => !isMultiple)
const orders = choices.map(ordersOf)
const historySteps = steps.filter((step) => step.kind === 'history')
const histories: LabHistory[] = []
beforeAll(async () => {
  for (const step of historySteps) histories.push(await checkedHistory(step))
})
const historyProbabilities = (rule: typeof atRandom) =>
  historySteps.map((step, i) => probabilityOf(rule, step, histories[i]!))

/** The steps whose model solution changes no setting and injects no fault. `students.long.test.ts` tries the others. */
function watchedSteps(lab: Lab) {
  const solutions = solutionsOf(readFileSync(`resources/labs/${lab.id}/lab.json`, 'utf8'), lab)
  return lab.steps
    .filter((step) => step.kind === 'experiment')
    .filter(({ incident }) => incident === undefined)
    .filter(({ id, experiment }) => {
      const solution = solutions.get(id)!.solution!
      return (
        solution.faults.length === 0 && JSON.stringify(solution.experiment) === JSON.stringify(experiment)
      )
    })
}

test('clicking Run and answering by the best rule of length or position earns under 25 % of the points', () => {
  const forRuns = sum(labs.flatMap(watchedSteps).map(pointsOf))
  const forOptions = optionRules.map(([, rule]) =>
    sum(choices.map((step, i) => mean(attemptsBy(rule, step, orders[i]!).map((at) => pointsAt(step, at))))),
  )
  // In the student's favour, the second answer to a history is always right, and every estimate is close.
  const forHistories = Object.values(historyRules).map((rule) =>
    sum(
      historyProbabilities(rule).map(
        (p, i) => p * pointsAt(historySteps[i]!, 1) + (1 - p) * pointsAt(historySteps[i]!, 2),
      ),
    ),
  )
  const forEstimates = sum(steps.filter(({ kind }) => kind === 'estimate').map(pointsOf))
  // Likewise, the event list has only ten lines, of which the student tries two.
  const forEvents = sum(
    steps
      .filter((step) => step.kind === 'observation')
      .map((step) => pointsOf(step) * mean(step.figures.map((figure) => ('event' in figure ? 1.5 / 10 : 0)))),
  )
  const forPuzzles = sum(
    steps.filter((step) => step.kind === 'puzzle').map((step) => pointsByClicking(step, 10)),
  )
  // A question with several correct options gets two of its possible selections.
  const forSelections = sum(
    withOptions
      .filter(({ isMultiple }) => isMultiple)
      .map((step) => (1.5 * pointsOf(step)) / (2 ** step.options.length - 1)),
  )
  const earned =
    forSelections +
    forPuzzles +
    forRuns +
    forEvents +
    Math.max(...forOptions) +
    Math.max(...forHistories) +
    forEstimates
  expect(forRuns).toBeGreaterThan(0)
  expect(forPuzzles).toBeGreaterThan(0)
  expect(earned / sum(steps.map(pointsOf))).toBeLessThan(0.25)
})

// The rules of one kind share the points among them, so they cannot all lie below the mean of guessing.
test.each(optionRules)('the rule "%s" is within one standard deviation of guessing', (_name, rule) => {
  const probabilities = choices.map(({ options }) => 1 / options.length)
  const atRandomPoints = sum(choices.map((step, i) => pointsOf(step) * probabilities[i]!))
  const byRule = sum(
    choices.map(
      (step, i) => pointsOf(step) * mean(attemptsBy(rule, step, orders[i]!).map((at) => Number(at === 1))),
    ),
  )
  expect(Math.abs(byRule - atRandomPoints)).toBeLessThan(deviationOf(choices, probabilities))
})

test.each(Object.entries(historyRules))(
  'answering "%s" to every history does not beat guessing',
  (_name, rule) => {
    const points = (probabilities: number[]) =>
      sum(historySteps.map((step, i) => pointsOf(step) * probabilities[i]!))
    expect(points(historyProbabilities(rule))).toBeLessThanOrEqual(points(historyProbabilities(atRandom)))
  },
)

test('an estimate that can be calculated accepts neither a number of its question nor an error of a fifth', () => {
  for (const step of steps.filter((candidate) => candidate.kind === 'estimate')) {
    const { theoretical, question, id } = step
    if (theoretical === undefined) continue
    const stated = [...question.en.matchAll(/\d+(\.\d+)?/g)].flatMap(([text]) => [
      Number(text),
      Number(text) * 1000,
    ])
    const wrong = [...stated, theoretical * 0.8, theoretical * 1.2]
    expect(
      wrong.filter((guess) => isClose(step, guess, theoretical)),
      id,
    ).toEqual([])
  }
})
