import { describe, expect, test } from 'vitest'
import { withLostWrite } from '../../../src/core/check/run/lost-write-verdict.ts'
import { findingOf } from '../../../src/core/model/results/finding.ts'
import { noWitness } from '../../../src/core/model/verdict.ts'
import { formatText } from '../../../src/core/text/format.ts'

/** Operation i is called at 10 i ms, and its events have the numbers 2 i and 2 i + 1. */
const historyOf = (...steps) =>
  steps.map(([operation, value = null], index) => ({
    ...{ index, operation: { key: 'x', ...operation }, value, outcome: 'ok' },
    ...{ callUs: index * 10_000, returnUs: index * 10_000 + 1_000, events: [2 * index, 2 * index + 1] },
  }))

function nameOf(check: string, finding: object, history: object[], { lost = [], faults = [] }) {
  const witness = { ...noWitness, operations: [0, 1], events: [0, 1, 2, 3] }
  const evidence = { history: () => history, lostWrites: () => new Set(lost), faults }
  const { kind, sentence } = withLostWrite({ check, answer: 'illegal', ...finding, witness }, evidence)
  return [kind, formatText(sentence, 'en').split(':')[0]]
}

describe('A read that misses a write to a register', () => {
  const missed = [[{ f: 'write', value: 2 }], [{ f: 'read' }]]
  const crash = { kind: 'crash', fromUs: 4_000, untilUs: 6_000 }
  const name = (later, rest: object) =>
    nameOf(
      'linearizable',
      findingOf('stale-read', 'linearizable.stale-read'),
      historyOf(...missed, later),
      rest,
    )

  test('is a lost write if the metrics count that write', () => {
    expect(name([{ f: 'read' }], { lost: [0] })).toEqual(['lost-write', 'Lost write'])
  })

  test('may be a lost write if a node crashed in between, and the write is then overwritten', () => {
    expect(name([{ f: 'write', value: 3 }], { faults: [crash] })[1]).toBe('Stale read or lost write')
  })

  test.each([
    ['a later read shows the write', [{ f: 'read' }, 2], crash],
    ['a later compare-and-set finds it', [{ f: 'cas', from: 2, to: 3 }, true], crash],
    ['the crash came later', [{ f: 'write', value: 3 }], { ...crash, fromUs: 12_000, untilUs: null }],
    ['no node was killed', [{ f: 'write', value: 3 }], { ...crash, kind: 'partition' }],
  ])('is a stale read if %s', (_, later, fault) => {
    expect(name(later, { faults: [fault] })).toEqual(['stale-read', 'Stale read'])
  })
})

test.each([
  [[0], ['lost-write', 'Lost write']],
  [[], ['missing-element', 'Stale read or lost write']],
])('An element that the set check cannot classify, with the lost writes %j, is %j', (lost, expected) => {
  const history = historyOf([{ f: 'add', element: 1 }], [{ f: 'read-set' }, []])
  expect(nameOf('set', findingOf('missing-element', 'set.stale-or-lost'), history, { lost })).toEqual(
    expected,
  )
})
