import { expect, onTestFinished, test, vi } from 'vitest'
import type { LabHistory } from '../../../src/contract/lab.ts'
import type { HistoryStep } from '../../../src/core/lab/lab.ts'
import type { Verdict } from '../../../src/core/model/verdict.ts'
import { formatText } from '../../../src/core/text/format.ts'
import * as historyCheck from '../../../src/tools/histories/host/history-check.ts'
import { historyProblem, isCorrectAnswer, withMarkedOperations } from '../../../src/host/labs/lab-history.ts'
import { verdict } from './run-builder.ts'

const step = { kind: 'history', history: { name: 'a.csv', text: '' }, correct: 'legal' } as HistoryStep
const verdictsOf = (answers: readonly Verdict['answer'][]) => answers.map((answer) => verdict('any', answer))

test.each([
  [['ok', 'ok'], true],
  [['ok', 'illegal'], false],
  [['unknown'], false],
] as const)('with the verdicts %j, the answer “legal” is right: %s', (answers, isRight) => {
  const history = { operations: [], clock: 'real', verdicts: verdictsOf(answers) } as const
  expect(isCorrectAnswer(step, history, 'legal')).toBe(isRight)
})

test.each([
  [['ok'], null],
  [['ok', 'unknown'], expect.stringContaining('cannot decide')],
  [['illegal', 'unknown'], expect.stringContaining('is not legal')],
] as const)('a teacher’s key “legal” is checked against the verdicts %j', async (answers, expected) => {
  // The real checkers need a thread.
  const open = vi.spyOn(historyCheck, 'openHistory').mockResolvedValue({
    summary: { clock: 'real' },
    operations: async () => [],
    runChecks: async () => ({ verdicts: verdictsOf(answers) }),
    close: async () => undefined,
  } as never)
  onTestFinished(() => open.mockRestore())
  const problem = await historyProblem(step, 'steps[0]')
  expect(problem && formatText(problem, 'en')).toEqual(expected)
})

test.each([
  ['a cycle, and a key without its source', true, [1, 2], [1, 2]],
  ['a cycle, and a key outside it', true, [3], [1, 2, 3]],
  ['a cycle, and no key', true, undefined, [0, 1, 2, 3]],
  ['no cycle', false, [3], [0, 1, 2, 3]],
])('a counterexample with %s has the right operations marked', (_, hasCycle, correct, marked) => {
  const illegal = verdict('any', 'illegal')
  const cycle = [1, 2].map(
    (from) => ({ from, to: 3 - from, kind: 'rw', sentence: illegal.sentence }) as const,
  )
  const witness = { ...illegal.witness, operations: [0, 1, 2, 3], ...(hasCycle && { cycle }) }
  const history = {
    operations: Array.from({ length: 4 }),
    clock: 'real',
    verdicts: [{ ...illegal, witness }],
  }
  const { verdicts } = withMarkedOperations({ ...step, correct } as HistoryStep, history as LabHistory)
  expect(verdicts[0]!.witness.operations).toEqual(marked)
})
