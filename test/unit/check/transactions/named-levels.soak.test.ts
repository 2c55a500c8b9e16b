import { describe, expect, test } from 'vitest'
import { prng } from '../../../../src/core/base/prng.ts'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import {
  listAppendModel,
  rwRegisterModel,
} from '../../../../src/core/check/transactions/transaction-models.ts'
import type { RecordedHistory } from '../../../../src/core/history/recorded-history.ts'
import { checkLog } from '../../../tools/histories/unit/reading/check-log.ts'
import { breadth } from '../../../soak.ts'
import { english } from '../history-script.ts'
import { transactionHistory } from './transaction-history.ts'

const levels = ['read-committed', 'read-atomic', 'causal', 'prefix', 'snapshot-isolation', 'serializable']

/** The answers of `--level` and of `--check`. */
function answers(history: RecordedHistory, level: string): string[] {
  return [{ level }, { checks: [level] }].map(
    (options) => checkRecordedHistory(history, rwRegisterModel, options)[0]!.answer,
  )
}

test.each(levels)('missing one’s own write violates %s, as a level and as a check', (level) => {
  expect(answers(transactionHistory('rw-register', ['p0 w x 1 r x null']), level)).toEqual([
    'illegal',
    'illegal',
  ])
})

test.each([
  ['read-committed', 'ok'],
  ['read-atomic', 'illegal'],
])('a non-repeatable read at %s is %s', (level, answer) => {
  const history = transactionHistory('rw-register', ['p0 r x null r x 1 @ 0 3', 'p1 w x 1 @ 1 2'])
  expect(answers(history, level)).toEqual([answer, answer])
})

test.each([
  ['causal', 'illegal'],
  ['serializable', 'ok'],
])('missing an earlier transaction of one’s own session at %s is %s', (level, answer) => {
  expect(answers(transactionHistory('rw-register', ['p0 w x 1', 'p0 r x null']), level)).toEqual([
    answer,
    answer,
  ])
})

test.each([
  ['a repeated value that nobody reads', 'ok', ['p0 w x 1', 'p1 w x 1 w y 2', 'p2 r y 2']],
  ['the same with a non-repeatable read', 'ok', ['p0 w x 1', 'p1 w x 1 w y 2', 'p2 r y null r y 2 @ 0 9']],
  ['a write that is repeated after an abort', 'ok', ['fail p0 w x 1', 'p0 w x 1', 'p1 r x 1']],
  ['a read of a value that has two writers', 'unknown', ['p0 w x 1 w x 2', 'p1 w x 1', 'p2 r x 1']],
])('%s is %s at read committed and below', (_, answer, lines) => {
  const history = transactionHistory('rw-register', lines)
  expect(answers(history, 'read-committed')).toEqual([answer, answer])
  expect(checkRecordedHistory(history, rwRegisterModel, { level: 'read-uncommitted' })[0]!.answer).toBe(
    answer,
  )
})

test('a repeated value does not let a cycle through a session pass at strong-session-read-committed', () => {
  const history = transactionHistory('rw-register', ['p0 r y 2', 'p0 w y 2 w x 1', 'p1 w x 1'])
  const level = 'strong-session-read-committed'
  expect(checkRecordedHistory(history, rwRegisterModel, { level })[0]!.answer).toBe('illegal')
})

test.each(['read-committed', 'snapshot-isolation', 'serializable'])(
  'an ok of the check %s names the session level that is violated',
  (level) => {
    const history = transactionHistory('rw-register', ['p0 r x 1', 'p0 w x 1'])
    const [verdict] = checkRecordedHistory(history, rwRegisterModel, { checks: [level] })
    expect(english(verdict!.sentence)).toContain(`--level strong-session-${level}`)
    expect(
      checkRecordedHistory(history, rwRegisterModel, { level: `strong-session-${level}` })[0]!.answer,
    ).toBe('illegal')
  },
)

test('a level and the check of its name agree on random histories, and with the levels said to be possible', () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= breadth(300, 2_000); seed++) {
    const random = prng(seed, 'named levels')
    const written = { x: [] as number[], y: [] as number[] }
    const transactions = Array.from({ length: random.integer(2, 4) }, (_, t) =>
      Array.from({ length: random.integer(1, 3) }, (__, s) => {
        const [key, value] = [random.pick(['x', 'y'] as const), random.chance(0.1) ? 1 : 10 * t + s + 1]
        if (random.chance(0.5)) return () => `r ${key} ${random.pick([null, ...written[key]])}`
        written[key].push(value)
        return () => `w ${key} ${value}`
      }),
    )
    const lines = transactions.map(
      (steps) => `p${random.integer(0, 2)} ${steps.map((step) => step()).join(' ')}`,
    )
    const history = transactionHistory(
      'rw-register',
      lines,
      random.pick(['realtime', 'session', 'completions']),
    )
    const { data } = checkRecordedHistory(history, rwRegisterModel)[0]!.witness
    for (const level of levels) {
      const [byLevel, byCheck] = answers(history, level)
      const message = `${level}, ${history.order}: ${lines.join('; ')}`
      expect(byCheck, message).toBe(byLevel)
      if (byLevel === 'illegal')
        expect((data as { possible: string[] }).possible, message).not.toContain(level)
      seen.add(`${level} ${byLevel}`)
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(levels.flatMap((level) => [`${level} ok`, `${level} illegal`])),
  )
})

describe('over lists', () => {
  const answerAt = (level: string, lines: readonly string[]) =>
    checkRecordedHistory(transactionHistory('list-append', lines), listAppendModel, { level })[0]!.answer
  const levels = [
    'read-committed',
    'read-atomic',
    'causal',
    'parallel-snapshot-isolation',
    'snapshot-isolation',
  ]

  // The anomalies are those of Cerone, Bernardi and Gotsman 2015, figure 3.
  test.each([
    ['a fractured read', ['p0 append x 1 append y 1', 'p1 r x [1] r y []'], 1],
    ['a violation of causality', ['p0 append x 1', 'p1 r x [1] append y 1', 'p2 r y [1] r x []'], 2],
    ['a lost update', ['p0 r x [] append x 1', 'p1 r x [] append x 2', 'p2 r x [1,2]'], 3],
    ['a long fork', ['p0 append x 1', 'p1 append y 1', 'p2 r x [1] r y []', 'p3 r x [] r y [1]'], 4],
  ])('%s is illegal at exactly the levels that forbid it', (_, lines, weakest) => {
    expect(levels.filter((level) => answerAt(level, lines) === 'illegal')).toEqual(levels.slice(weakest))
  })

  test('a level may be named as a check', async () => {
    const log = ['[[:append :x 1] [:append :y 1]]', '[[:r :x [1]] [:r :y []]]']
      .map((steps, process) => `{:process ${process} :type :ok :f :txn :value ${steps}}`)
      .join('\n')
    expect((await checkLog(log, { checks: ['read-committed'] })).answer).toBe('ok')
    expect((await checkLog(log, { checks: ['repeatable-read'] })).answer).toBe('illegal')
  })

  test('a level that is only partly checked is ok only if a stronger one is', () => {
    expect(answerAt('causal', ['p0 append x 1', 'p1 r x [1]'])).toBe('ok')
    expect(answerAt('causal', ['p0 append x 1', 'p0 r x []', 'p1 r x [1]'])).toBe('unknown')
    expect(answerAt('monotonic-atomic-view', ['p0 append x 1 append y 1', 'p1 r x [1] r y []'])).toBe(
      'unknown',
    )
  })
})
