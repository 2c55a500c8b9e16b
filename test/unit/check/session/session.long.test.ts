import { describe, expect, it } from 'vitest'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import {
  kvModel,
  registerModel,
} from '../../../../src/tools/histories/core/check/linearizable/register/register-history.ts'
import type { CatalogueText } from '../../../../src/core/text/catalogue-text.ts'
import type { Verdict } from '../../../../src/core/model/verdict.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../src/core/history/recorded-history.ts'

/** Parses operations such as `a write x 1` and `b read x null`: process, function, key and value. */
function history(...lines: readonly string[]): RecordedHistory {
  const operations = lines.map((line, index): RecordedOperation => {
    const [process, f, key, text] = line.split(' ') as [string, string, string, string]
    const value = JSON.parse(text) as RecordedOperation['input']
    return {
      ...{ index, process, f, key, outputKnown: true, outcome: 'ok' },
      input: f === 'read' ? null : value,
      output: f === 'read' ? value : f === 'cas' ? true : null,
      ...{ call: 2 * index, return: 2 * index + 1 },
    }
  })
  return { operations, clock: 'index', order: 'realtime', initial: null, model: 'kv' }
}

function runCheck(check: string, ...lines: readonly string[]): Verdict {
  return checkRecordedHistory(history(...lines), kvModel, { checks: [check] })[0]!
}

const toEnglish = (text: CatalogueText): string => formatText(text, 'en')

describe('the session guarantee checkers report', () => {
  it("a read older than the session's own write", () => {
    const verdict = runCheck('read-your-writes', 'a write x 1', 'a write x 2', 'a read x 1')
    expect(verdict.answer).toBe('illegal')
    expect(toEnglish(verdict.sentence)).toBe(
      'Read your writes does not hold: T2 (a) read x as 1, after its own session had written 2 (T1 (a)).',
    )
    expect(verdict.witness.operations).toEqual([0, 1, 2])
  })

  it('"the object" instead of a key when the history has no keys', () => {
    const { operations, ...rest } = history('a write x 1', 'a write x 2', 'a read x 1')
    const single = { ...rest, operations: operations.map((item) => ({ ...item, key: null })) }
    const [verdict] = checkRecordedHistory(single, registerModel, { checks: ['read-your-writes'] })
    expect(formatText(verdict!.sentence, 'en')).toContain(
      'T2 (a) read the object as 1, after its own session',
    )
  })

  it('a non-monotonic read, including a return to the initial value', () => {
    const older = ['a write x 1', 'a write x 2', 'b read x 2', 'b read x 1']
    expect(toEnglish(runCheck('monotonic-reads', ...older).sentence)).toContain(
      'T3 (b) read x as 1, after its session had already read the newer 2 of T1 (a).',
    )
    const revertedToInitial = runCheck('monotonic-reads', 'a write x 1', 'b read x 1', 'b read x null')
    expect(toEnglish(revertedToInitial.sentence)).toContain('T2 (b) read x as null')
    expect(runCheck('read-your-writes', ...older).answer).toBe('ok')
  })

  it('a write that is visible without an earlier write of its session', () => {
    const lines = ['a write x 1', 'a write y 2', 'b read y 2', 'b read x null']
    expect(toEnglish(runCheck('monotonic-writes', ...lines).sentence)).toBe(
      'Monotonic writes does not hold: T3 (b) read x as null, although its session had observed a write that follows 1 in the session of T0 (a).',
    )
    expect(runCheck('monotonic-reads', ...lines).answer).toBe('ok')
  })

  it('a write that is visible without the writes its session had read', () => {
    const lines = ['a write x 1', 'b read x 1', 'b write y 2', 'c read y 2', 'c read x null']
    const verdict = runCheck('writes-follow-reads', ...lines)
    expect(toEnglish(verdict.sentence)).toContain('T4 (c) read x as null')
    expect(verdict.witness.operations).toEqual([0, 1, 2, 3, 4])
    expect(runCheck('monotonic-writes', ...lines).answer).toBe('ok')
  })

  it('unknown for monotonic writes when reads are not monotonic', () => {
    const verdict = runCheck('monotonic-writes', 'a write x 1', 'a write x 2', 'b read x 2', 'b read x 1')
    expect(verdict).toMatchObject({ answer: 'unknown', sentence: { key: 'session.needs' } })
    expect(verdict.witness.reasons.map((item) => item.key)).toEqual(['session.monotonic-reads'])
  })
})

describe('a causal consistency violation is reported with its bad pattern', () => {
  it.each([
    ['CyclicCO', ['a read x 2', 'a write y 1', 'b read y 1', 'b write x 2']],
    ['WriteCOInitRead', ['a write x 1', 'b read x 1', 'b write y 2', 'c read y 2', 'c read x null']],
    ['WriteCORead', ['a write x 1', 'a write x 2', 'b read x 2', 'b read x 1']],
    ['CyclicCF', ['a write x 1', 'b write x 2', 'c read x 1', 'c read x 2', 'd read x 2', 'd read x 1']],
  ])('%s', (pattern, lines) => {
    expect(runCheck('causal', ...lines)).toMatchObject({
      answer: 'illegal',
      sentence: { key: `session.causal.${pattern}` },
      witness: { data: { judged: 'causal convergence', pattern } },
    })
  })

  it('a read of an unwritten value violates causal consistency and leaves session guarantees unknown', () => {
    expect(runCheck('causal', 'a read x 7').answer).toBe('illegal')
    expect(runCheck('monotonic-reads', 'a read x 7').answer).toBe('unknown')
  })
})

describe('limits of the session checkers', () => {
  it('a write that restores the initial value yields unknown', () => {
    const verdict = runCheck('causal', 'a write x 1', 'a write x null', 'b read x null')
    expect(verdict).toMatchObject({ answer: 'unknown', sentence: { key: 'isolation.repeated-beginning' } })
  })

  it('an append operation yields unknown', () => {
    const verdict = runCheck('causal', 'a append x "1"')
    expect(verdict).toMatchObject({ answer: 'unknown', sentence: { key: 'session.foreign' } })
  })

  it('session guarantees are checked only on request', () => {
    expect(checkRecordedHistory(history('a write x 1'), registerModel).map((item) => item.check)).toEqual([
      'linearizable',
    ])
    for (const check of registerModel.onRequest)
      expect(runCheck(check, 'a write x 1', 'a cas x [1,2]').answer).toBe('ok')
  })
})
