import { describe, expect, it } from 'vitest'
import { CheckBudget } from '../../../../src/core/check/check-budget.ts'
import { historyModels } from '../../../../src/tools/histories/core/check/history/history-models.ts'
import { checkRecordedHistory } from '../../../../src/core/check/history/check-history.ts'
import { checkLinearizable } from '../../../../src/core/check/linearizable/linearizable.ts'
import { linearizationPoints } from '../../../../src/core/check/linearizable/linearization-points.ts'
import type { Verdict } from '../../../../src/core/model/verdict.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { english, HistoryScript } from '../history-script.ts'
import { HistoryBuilder } from '../workload/history-builder.ts'

function verdictOf(script: HistoryScript, object: 'register' | 'set' = 'register', steps = 100_000): Verdict {
  return checkLinearizable(script.history(), { object, budget: new CheckBudget(steps) })
}

describe('the linearizability checker accepts', () => {
  it('an empty history', () => {
    expect(verdictOf(new HistoryScript()).answer).toBe('ok')
  })

  it('a history with only indeterminate operations', () => {
    const script = new HistoryScript()
      .open('c1', { f: 'write', key: 'x', value: 1 }, 0)
      .open('c2', { f: 'read', key: 'x' }, 0)
      .open('c3', { f: 'cas', key: 'x', from: 1, to: 2 }, 0)
    expect(verdictOf(script).answer).toBe('ok')
  })

  it('an indeterminate write that is read much later', () => {
    const script = new HistoryScript()
      .open('c1', { f: 'write', key: 'x', value: 1 }, 0)
      .read('c2', null, 10, 11)
      .read('c2', 1, 5_000, 5_001)
    expect(verdictOf(script).answer).toBe('ok')
  })

  it('an indeterminate compare-and-set that makes another one fail', () => {
    const script = new HistoryScript()
      .write('c1', 1, 0, 1)
      .open('c2', { f: 'cas', key: 'x', from: 1, to: 2 }, 2)
      .cas('c3', 1, 3, false, 4, 5)
    expect(verdictOf(script).answer).toBe('ok')
  })

  it('concurrent writes that are read one after the other', () => {
    const script = new HistoryScript()
      .write('c1', 1, 0, 100)
      .write('c2', 2, 0, 100)
      .read('c3', 2, 10, 20)
      .read('c3', 1, 30, 40)
    expect(verdictOf(script).answer).toBe('ok')
  })

  it('a multi-key history, and returns one linearization across all keys', () => {
    const script = new HistoryScript()
      .write('c1', 1, 0, 100)
      .read('c2', 1, 10, 20)
      .write('c3', 5, 15, 30, 'y')
      .read('c4', null, 16, 18, 'y')
    expect(verdictOf(script).witness.order).toEqual([0, 1, 3, 2])
    expect(linearizationPoints([{ call: 5 }, { call: 2 }, { call: 9 }])).toEqual([5, 5, 9])
  })

  it('a valid history, and reports the number of operations and keys', () => {
    const { sentence } = verdictOf(new HistoryScript().write('c1', 1, 0, 1).read('c1', null, 2, 3, 'y'))
    expect(english(sentence)).toBe(
      'Linearizable: a valid linearization exists for all 2 operations (keys: 2).',
    )
  })
})

describe('the linearizability checker reports', () => {
  it('a stale read', () => {
    const verdict = verdictOf(
      new HistoryScript()
        .write('c1', 1, 0, 10)
        .write('c2', 2, 20, 30)
        .read('c4', 2, 31, 32)
        .read('c3', 1, 40, 50)
        .write('c1', 3, 60, 70),
    )
    expect(verdict.answer).toBe('illegal')
    expect(english(verdict.sentence)).toBe(
      'Stale read: the write of 2 to x was acknowledged at 0.030 s, but c3 got 1 from a read invoked at 0.040 s.',
    )
    expect(verdict.witness.operations).toEqual([0, 1, 3])
    expect(verdict.witness.events).toHaveLength(6)
    expect(verdict.witness.reasons.map(english)).toEqual([
      'c1 wrote 1: invoked at 0.000 s, acknowledged at 0.010 s.',
      'c2 wrote 2: invoked at 0.020 s, acknowledged at 0.030 s.',
      'c3 read 1: invoked at 0.040 s, returned at 0.050 s.',
      'Once x held 2, only another write could restore 1, and it was written only once.',
    ])
    expect(verdict.witness).toMatchObject({ order: [0, 1, 2], blocked: 3 })
    expect(verdict.witness.data).toEqual({ key: 'x', keysRefuted: ['x'], isMinimal: true })
  })

  it('a stale read, not a lost write, when the missed value is overwritten unread', () => {
    const script = new HistoryScript().write('c1', 1, 0, 10).read('c2', null, 20, 30).write('c1', 2, 40, 50)
    expect(verdictOf(script.read('c2', 2, 60, 70)).sentence.key).toBe('linearizable.stale-read')
  })

  it('a lost write, although it was read before it disappeared', () => {
    const script = new HistoryScript().write('c1', 1, 0, 10).read('c2', 1, 20, 30).read('c2', null, 40, 50)
    expect(verdictOf(script).sentence.key).toBe('linearizable.lost-write')
  })

  it('a lost acknowledged write', () => {
    const { answer, sentence, witness } = verdictOf(
      new HistoryScript().write('c1', 1, 0, 10).read('c2', null, 20, 30),
    )
    expect(answer).toBe('illegal')
    expect(english(sentence)).toBe(
      'Lost write: the write of 1 to x was acknowledged to c1 at 0.010 s, but is missing from the read by c2 invoked at 0.020 s, which still returned null.',
    )
    expect(witness.operations).toEqual([0, 1])
    expect(english(witness.reasons.at(-1)!)).toBe('Once x held 1, null was never written again.')
  })

  it('a read of a value that was never written', () => {
    const { sentence, witness } = verdictOf(new HistoryScript().write('c1', 1, 0, 10).read('c2', 7, 20, 30))
    expect(english(sentence)).toBe('c2 observed 7 in x at 0.030 s, but that value was never written.')
    expect(witness.operations).toEqual([1])
  })

  it('a read of a value whose only write failed', () => {
    const script = new HistoryScript()
      .fail('c1', { f: 'write', key: 'x', value: 7 }, 0, 10)
      .read('c2', 7, 20, 30)
    expect(english(verdictOf(script).sentence)).toContain('that value was never written')
  })

  it('a read before its write', () => {
    const { sentence } = verdictOf(new HistoryScript().read('c2', 1, 0, 10).write('c1', 1, 20, 30))
    expect(english(sentence)).toBe('c2 observed 1 in x at 0.010 s, before c1 invoked its write at 0.020 s.')
  })

  it('a non-monotonic read', () => {
    const { sentence } = verdictOf(
      new HistoryScript().write('c1', 1, 0, 100).read('c2', 1, 10, 20).read('c3', null, 30, 40),
    )
    expect(english(sentence)).toBe(
      'Non-monotonic read: c3 read null from x at 0.030 s, after c2 had read the newer 1 by 0.020 s.',
    )
  })

  it('two successful compare-and-sets from a value written only once', () => {
    const { sentence, witness } = verdictOf(
      new HistoryScript().write('c1', 1, 0, 1).cas('c2', 1, 2, true, 2, 10).cas('c3', 1, 3, true, 2, 10),
    )
    expect(english(sentence)).toBe(
      'c2 and c3 both succeeded in a compare-and-set from 1 on x, although it held that value only once.',
    )
    expect(witness.operations).toEqual([0, 1, 2])
  })

  it('a read of a value that a compare-and-set had replaced', () => {
    const { sentence, witness } = verdictOf(
      new HistoryScript()
        .write('c1', 1, 0, 1)
        .cas('c2', 1, 2, true, 2, 100)
        .read('c3', 2, 10, 20)
        .read('c4', 1, 30, 40),
    )
    expect(english(sentence)).toBe(
      'Non-monotonic read: c4 read 1 from x at 0.030 s, after c3 had read the newer 2 by 0.020 s.',
    )
    expect(witness).toMatchObject({ operations: [0, 1, 2, 3], data: { core: [2, 3], sources: [0, 1] } })
  })

  it('a compare-and-set that failed although the value matched throughout', () => {
    const { answer, sentence, witness } = verdictOf(
      new HistoryScript().write('c1', 1, 0, 1).cas('c2', 1, 2, false, 2, 10).read('c3', 1, 11, 12),
    )
    expect(answer).toBe('illegal')
    expect(english(sentence)).toBe(
      'A compare-and-set from 1 on x by c2 failed, although the value was 1 throughout, from 0.002 s to 0.010 s.',
    )
    expect(witness.reasons.map(english)[1]).toBe(
      'The compare-and-set from 1 to 2 by c2 failed: invoked at 0.002 s, returned at 0.010 s.',
    )
  })

  it('a generic message for a violation that matches no known pattern', () => {
    const { sentence, witness } = verdictOf(
      new HistoryScript()
        .write('c1', 1, 0, 100)
        .write('c2', 2, 0, 100)
        .cas('c3', 1, 3, true, 0, 100)
        .cas('c4', 2, 4, true, 0, 100)
        .read('c5', 3, 110, 120)
        .read('c6', 4, 110, 120),
    )
    expect(english(sentence)).toBe('No order of these 6 operations on x explains all their results.')
    // The two writes are listed only as the sources of the values 1 and 2.
    expect(witness.reasons.map(english).join()).not.toContain('removing any one leaves a valid order')
  })

  it('a stale read of a repeatedly written value, and why a pending compare-and-set cannot explain it', () => {
    const script = new HistoryScript()
    for (let i = 0; i < 20; i++) script.write('c1', i % 3, 10 * i, 10 * i + 5)
    script
      .open('c4', { f: 'write', key: 'x', value: 0 }, 201)
      .open('c5', { f: 'cas', key: 'x', from: 9, to: 1 }, 202)
      .open('c6', { f: 'cas', key: 'x', from: 2, to: 0 }, 203)
      .read('c2', 1, 210, 220)
      .write('c1', 2, 230, 240)
      .read('c3', 1, 250, 260)
    const { sentence, witness } = verdictOf(script)
    expect(english(sentence)).toBe(
      'c3 observed 1 in x at 0.250 s or later, although c1 had written 2 by 0.240 s and no write of 1 can have taken effect in between.',
    )
    expect(witness).toMatchObject({
      operations: [19, 21, 24, 25],
      blocked: 25,
      data: { core: [24, 25], isMinimal: true },
    })
    expect(witness.reasons.map(english).slice(4)).toEqual([
      'Whichever other operations took effect, no order of these 4 respects real time and explains their results.',
      'No order lets c3 observe 1 in x, as it did by 0.260 s. Until then a valid order exists: it has 22 operations and leaves 2.',
      'After that order, the compare-and-set from 9 to 1 by c5 cannot take effect before the operation of c3: x holds 2, not 9.',
    ])
  })

  it('reads that order two concurrent writes both ways', () => {
    const { answer, witness } = verdictOf(
      new HistoryScript()
        .write('c1', 1, 0, 100)
        .write('c2', 2, 0, 100)
        .read('c3', 1, 10, 20)
        .read('c3', 2, 30, 40)
        .read('c3', 1, 50, 60),
    )
    expect(answer).toBe('illegal')
    expect(witness.operations).toEqual([0, 1, 2, 3, 4])
  })

  it('a set read that misses an acknowledged addition', () => {
    const { sentence, witness } = verdictOf(
      new HistoryScript()
        .add('c1', 1, 0, 10)
        .add('c1', 2, 11, 12)
        .readSet('c2', [2], 20, 30)
        .readSet('c2', [1, 2], 40, 50),
      'set',
    )
    expect(english(sentence)).toBe(
      'c2 read s at 0.020 s without 1, which had been acknowledged to c1 at 0.010 s.',
    )
    expect(witness.operations).toEqual([0, 2])
  })

  it('a set from which an element vanished', () => {
    const { sentence } = verdictOf(
      new HistoryScript()
        .open('c1', { f: 'add', key: 's', element: 1 }, 0)
        .readSet('c2', [1], 20, 30)
        .readSet('c3', [], 40, 50),
      'set',
    )
    expect(english(sentence)).toBe(
      'c3 read s at 0.040 s without 1, which c2 had already found there by 0.030 s.',
    )
  })

  it('the first impossible read rather than a simpler later one', () => {
    const script = new HistoryScript()
      .write('c1', 1, 0, 10)
      .write('c2', 2, 20, 30)
      .read('c3', 1, 40, 50)
      .write('c1', 3, 60, 70)
      .read('c3', 9, 80, 90)
    const { sentence, witness } = verdictOf(script)
    expect(english(sentence)).toContain('c3 got 1 from a read invoked at 0.040 s')
    expect(witness).toMatchObject({ operations: [0, 1, 2], blocked: 2 })
  })

  it('a violation that consists of a single operation', () => {
    const model = historyModels.find(({ id }) => id === 'stack')!
    const singlePop = new HistoryBuilder().ok('p0', 'pop', null, 7, 0, 1).history()
    const { sentence, witness } = checkRecordedHistory(singlePop, model)[0]!
    expect(formatText(sentence, 'en')).toBe(
      'No linearization explains the result that p0 got from the object at entry 1.',
    )
    expect(witness.operations).toEqual([0])
  })

  it('the key with the earliest violation, and lists all violated keys', () => {
    const { witness } = verdictOf(
      new HistoryScript()
        .write('c1', 1, 0, 10, 'a')
        .write('c1', 2, 20, 30, 'a')
        .read('c1', 1, 40, 50, 'a')
        .read('c2', 9, 0, 1, 'b'),
    )
    expect(witness.data).toEqual({ key: 'b', keysRefuted: ['a', 'b'], isMinimal: true })
  })
})

describe('the linearizability checker returns unknown', () => {
  it('when the step limit is reached', () => {
    const { answer, sentence } = verdictOf(
      new HistoryScript().write('c1', 1, 0, 10).read('c2', 7, 20, 30),
      'register',
      1,
    )
    expect(answer).toBe('unknown')
    expect(english(sentence)).toBe('Not decided: the limit of 1 steps was reached.')
  })

  it('when it is cancelled', () => {
    const script = new HistoryScript()
    for (let i = 0; i < 3_000; i++) script.write('c1', i, i, i + 0.5)
    const budget = new CheckBudget(1_000_000, () => 'cancelled')
    const { answer, sentence } = checkLinearizable(script.history(), { object: 'register', budget })
    expect(answer).toBe('unknown')
    expect(english(sentence)).toContain('cancelled')
  })

  const validHistory = new HistoryScript().write('c1', 1, 1, 10).read('c2', 1, 20, 30).history()
  const malformedMessage = (change: object, index = 0): string => {
    const history = validHistory.map((op, i) => (i === index ? { ...op, ...change } : op))
    const verdict = checkLinearizable(history, { object: 'register', budget: new CheckBudget(1_000) })
    expect(verdict.answer).toBe('unknown')
    return english(verdict.sentence)
  }

  it('for a malformed history, and names the violated assumption', () => {
    expect(malformedMessage({ returnUs: 500 })).toBe(
      'The history cannot be checked: operation 0 returned at 0.000500 s, before its invocation at 0.001 s.',
    )
    expect(malformedMessage({ index: 0 }, 1)).toBe(
      'The history cannot be checked: two operations have the index 0.',
    )
    expect(malformedMessage({ returnUs: null })).toContain('acknowledged but has no completion time')
    expect(malformedMessage({ callUs: NaN })).toContain('no invocation time')
    expect(malformedMessage({ operation: { f: 'cas', key: 'x', from: 1, to: 2 }, value: 'yes' })).toContain(
      'a result of the wrong type',
    )
    expect(malformedMessage({ client: 'c1', process: 1, callUs: 5_000 }, 1)).toContain(
      'while another operation of its process was pending',
    )
  })
})
