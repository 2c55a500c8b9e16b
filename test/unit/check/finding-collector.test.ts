import { expect, it } from 'vitest'
import { FindingCollector } from '../../../src/core/check/finding-collector.ts'
import { textFor, verbatim } from '../../../src/core/text/catalogue-text.ts'

const ok = { answer: 'ok', sentence: textFor('invariant.ok') } as const
const findingAt = (index: number) => () => ({
  sentence: verbatim(`finding ${index}`),
  operations: [{ index }],
})

it('the result reports the most severe kind of finding first, and counts the findings beyond the limit', () => {
  const collector = new FindingCollector<'lost' | 'stale'>(['lost', 'stale'], 2)
  for (const index of [1, 2, 3, 4]) collector.add('stale', findingAt(index))
  collector.add('lost', findingAt(5))
  const { answer, witness } = collector.toResult(ok, null)
  expect([answer, witness.operations]).toEqual(['illegal', [5]])
  expect(witness.reasons).toEqual([
    findingAt(1)().sentence,
    findingAt(2)().sentence,
    { kind: 'omitted-findings', ...textFor('check.more', { count: 2 }) },
  ])
})

it('a finding of an unreported kind is counted but does not change the verdict', () => {
  const collector = new FindingCollector<'lost' | 'stale'>(['lost'])
  collector.add('stale', findingAt(1))
  expect([collector.count('stale'), collector.toResult(ok, null).answer]).toEqual([1, 'ok'])
})

it('the example for a kind of finding is the smallest finding, and the earliest on a tie', () => {
  const collector = new FindingCollector<'cycle', string>(['cycle'], 1)
  for (const name of ['abc', 'de', 'fg', 'hijk']) collector.addWithSize('cycle', name.length, () => name)
  expect([collector.example('cycle'), collector.count('cycle')]).toEqual(['de', 4])
})
