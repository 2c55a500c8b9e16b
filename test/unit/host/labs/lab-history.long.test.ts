import { expect, test } from 'vitest'
import { formatText } from '../../../../src/core/text/format.ts'
import type { HistoryStep } from '../../../../src/core/lab/lab.ts'
import { historyProblem, isCorrectAnswer, checkedHistory } from '../../../../src/host/labs/lab-history.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'

usePooledThreads('history-check')

/** A sequential history in which operation 3 reads 1 after the write of 2 has returned. */
const staleRead = [
  [0, 'read', 'nil'],
  [0, 'write', 1],
  [0, 'write', 2],
  [1, 'read', 1],
]
  .flatMap(([process, f, value]) =>
    ['invoke', 'ok'].map((type) => `{:type :${type}, :process ${process}, :f :${f}, :value ${value}}`),
  )
  .join('\n')

function stepWith(change: Partial<HistoryStep>): HistoryStep {
  const text = { en: '?', 'zh-CN': '?' }
  const history = { name: 'stale.edn', text: staleRead }
  return { kind: 'history', id: 'stale', question: text, hint: text, model: 'register', history, ...change }
}

test.each([
  [{}, [1, 2, 3]],
  [{ correct: [3] }, [3]],
  [{ check: 'sequential', correct: 'legal' }, ['legal']],
] as const)('a stale read with %j accepts the answers %j', async (change, accepted) => {
  const step = stepWith(change)
  const history = await checkedHistory(step)
  expect([0, 1, 2, 3, 4, 'legal'].filter((answer) => isCorrectAnswer(step, history, answer))).toEqual(
    accepted,
  )
})

const why = { en: 'No.', 'zh-CN': '不对。' }

test.each([
  [{ correct: 'legal' }, /^step\.correct: the history is not legal/],
  [{ check: 'sequential' }, /^step\.correct: the history is legal, expected "legal"/],
  [{ correct: [0] }, /^step\.correct: no operation is in the counterexample, expected one of 1, 2, 3/],
  [{ correct: [3, 4] }, /^step\.correct: expected indexes from 0 to 3/],
  [
    { wrongAnswers: [{ answer: [0, 4], why }] },
    /^step\.wrongAnswers\[0\]\.answer: expected indexes from 0 to 3/,
  ],
  [
    {
      wrongAnswers: [
        { answer: 'legal', why },
        { answer: [0, 3], why },
      ],
    },
    /^step\.wrongAnswers\[1\]\.answer: 3 is a correct answer/,
  ],
  [{ model: 'regster' }, /^step: .*regster.*register/],
  [{ check: 'serial' }, /^step: .*serial.*sequential/],
] as const)('a history step with %j is rejected', async (change, message) => {
  expect(formatText((await historyProblem(stepWith(change), 'step'))!, 'en')).toMatch(message)
})
