import { describe, expect, it } from 'vitest'
import {
  findUnsupportedOperation,
  checkRecordedHistory,
} from '../../../../../../src/core/check/history/check-history.ts'
import {
  validateCustomModel,
  type CustomModel,
} from '../../../../../../src/core/check/linearizable/custom-model.ts'
import { customObject } from '../../../../../../src/tools/histories/core/check/objects/custom-object.ts'
import type { Verdict } from '../../../../../../src/core/model/verdict.ts'
import { english } from '../../../../../unit/check/history-script.ts'
import { HistoryBuilder } from '../../../../../unit/check/workload/history-builder.ts'

/** A counter that rejects increments beyond three. */
const bounded: CustomModel = {
  name: 'bounded-counter',
  init: 0,
  step(state, { f, output, outputKnown }) {
    const count = state as number
    if (f === 'read') return !outputKnown || output === count ? count : undefined
    if (!outputKnown) return Math.min(count + 1, 3)
    if (output === true) return count < 3 ? count + 1 : undefined
    return count === 3 ? count : undefined
  },
}

/** A multiset from which any element may be taken. */
const bag: CustomModel = {
  name: 'bag',
  init: [],
  steps(state, { f, input, output, outputKnown }) {
    const elements = state as readonly number[]
    if (f === 'put') return [[...elements, input].sort()]
    return elements.flatMap((element, at) =>
      !outputKnown || element === output ? [elements.filter((_, other) => other !== at)] : [],
    )
  },
}

const verdictOf = (model: CustomModel, script: HistoryBuilder): Verdict =>
  checkRecordedHistory(script.history(), customObject(model))[0]!

describe('a user-defined model', () => {
  it('checks histories that include indeterminate operations', () => {
    const script = new HistoryBuilder()
      .ok('a', 'increment', null, true, 0, 1)
      .open('b', 'increment', null, 2)
      .ok('a', 'increment', null, true, 3, 4)
      .ok('a', 'increment', null, false, 5, 6)
    expect(verdictOf(bounded, script).answer).toBe('ok')
    const verdict = verdictOf(bounded, script.ok('c', 'read', null, 1, 7, 8))
    expect(verdict.answer).toBe('illegal')
    expect(verdict.witness.operations).toContain(4)
  })

  it('may be nondeterministic', () => {
    const script = new HistoryBuilder()
      .ok('a', 'put', 1, null, 0, 1)
      .ok('a', 'put', 2, null, 2, 3)
      .ok('b', 'take', null, 1, 4, 5)
      .open('c', 'take', null, 6)
    expect(verdictOf(bag, script).answer).toBe('ok')
    expect(verdictOf(bag, script.ok('b', 'take', null, 1, 8, 9)).answer).toBe('illegal')
  })

  it('is checked separately for each partition', () => {
    const partitioned: CustomModel = { ...bounded, partition: ({ input }) => input as number }
    const script = new HistoryBuilder()
    for (let i = 0; i < 6; i++) script.ok('a', 'increment', i % 2, true, 2 * i, 2 * i + 1)
    expect(verdictOf(bounded, script).answer).toBe('illegal')
    expect(verdictOf(partitioned, script).answer).toBe('ok')
  })

  it('receives the calling process when it is owner-aware', () => {
    const owned: CustomModel = {
      name: 'owned lock',
      init: '',
      ownerAware: true,
      step(owner, { f, process }) {
        if (f === 'acquire') return owner === '' ? process : undefined
        return owner === process ? '' : undefined
      },
    }
    const script = new HistoryBuilder()
      .ok('a', 'acquire', null, null, 0, 1)
      .ok('b', 'release', null, null, 2, 3)
    expect(verdictOf(owned, script).answer).toBe('illegal')
  })

  it.each([
    [
      'throws',
      (): never => {
        throw new Error('no such state')
      },
      'no such state',
    ],
    ['returns a non-JSON state', (): number => NaN, 'it returned a state that is not a JSON value'],
  ])('that %s yields unknown with the reason', (_, step, problem) => {
    const script = new HistoryBuilder().ok('a', 'increment', null, true, 0, 1)
    const { answer, sentence } = verdictOf({ ...bounded, step }, script)
    expect(answer).toBe('unknown')
    expect(english(sentence)).toBe(
      `Not decided: step of the model bounded-counter failed at operation 0: ${problem}.`,
    )
  })

  it('can describe its operations with custom text', () => {
    const model: CustomModel = {
      ...bounded,
      describe: ({ f, output }) => `${f} said ${JSON.stringify(output)}`,
    }
    const script = new HistoryBuilder().ok('a', 'increment', null, false, 0, 1)
    expect(verdictOf(model, script).witness.reasons.map(english)).toContain(
      'a: increment said false, invoked at entry 0, returned at entry 1.',
    )
  })

  it('yields unknown when it mutates its state', () => {
    const model: CustomModel = {
      name: 'list',
      init: [],
      step(state, { input }) {
        ;(state as unknown[]).push(input)
        return state
      },
    }
    expect(verdictOf(model, new HistoryBuilder().ok('a', 'add', 1, null, 0, 1)).answer).toBe('unknown')
  })

  it('reports operations that it does not support', () => {
    const model: CustomModel = {
      ...bounded,
      expected: ({ f }) => (f === 'read' ? null : 'read was expected'),
    }
    const script = new HistoryBuilder().ok('a', 'read', null, 0, 0, 1).ok('a', 'pop', null, 0, 2, 3)
    expect(findUnsupportedOperation(script.history(), customObject(model))).toEqual({
      index: 1,
      expected: 'read was expected',
    })
  })

  it.each([
    [null, 'a model is an object with name, init and step'],
    [{ name: '', init: 0 }, 'name must be a non-empty string'],
    [{ name: 'x', init: NaN }, 'init must be a JSON value'],
    [{ name: 'x', init: 0, step: 1 }, 'step must be a function'],
    [{ name: 'x', init: 0 }, 'exactly one of step and steps is required'],
    [{ ...bounded, ownerAware: 'yes' }, 'ownerAware must be true or false'],
    [bounded, null],
  ])('is validated before use: %j', (value, problem) => {
    expect(validateCustomModel(value)).toBe(problem)
  })
})
