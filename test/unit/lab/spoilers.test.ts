import { expect, test } from 'vitest'
import { lastReadableStep, pendingSteps, shuffledOptions } from '../../../src/core/lab/display/spoilers.ts'
import { findLab, readLabs, stepOf } from '../../../src/host/labs/labs.ts'

const lab = findLab(
  readLabs((sentence) => expect.fail(sentence)),
  'find-the-planted-bug',
)
const { options } = stepOf(lab, 'name-it', ['question'])

test('every order of the options is about equally likely', () => {
  const counts = new Map<string, number>()
  for (let seed = 0; seed < 4800; seed++) {
    const order = shuffledOptions(options, String(seed))
      .map(({ id }) => id)
      .join()
    counts.set(order, (counts.get(order) ?? 0) + 1)
  }
  // Each of the 4! orders is expected 200 times, with a standard deviation of 14.
  expect(counts.size).toBe(24)
  for (const count of counts.values()) expect(Math.abs(count - 200)).toBeLessThan(56)
})

test('the order depends on the seed, not on the order in the file', () => {
  expect(shuffledOptions(options.toReversed(), 'a')).toEqual(shuffledOptions(options, 'a'))
})

test('an explanation requires all earlier answers and runs, but the runs need not pass', () => {
  const pending = (passed: string[], runs: object): number[] => pendingSteps(lab, 5, { passed, runs })
  expect(pending([], {})).toEqual([2, 3, 4, 5])
  expect(pending(['prediction'], { 'power-cut': 'failed-run' })).toEqual([4, 5])
  expect(pending(['prediction', 'own-run', 'name-it'], { 'power-cut': 'failed-run' })).toEqual([])
})

test('a lab is readable up to its first unanswered prediction or estimate', () => {
  const kinds = ['story', 'prediction', 'estimate', 'experiment', 'question', 'prediction', 'explanation']
  const steps = kinds.map((kind, index) => ({ kind, id: String(index) })) as unknown as typeof lab.steps
  const lastReadable = (...passed: string[]): number => lastReadableStep({ steps }, { passed })
  expect([
    lastReadable(),
    lastReadable('2', '3'),
    lastReadable('1'),
    lastReadable('1', '2'),
    lastReadable('1', '2', '5'),
  ]).toEqual([1, 1, 2, 5, 6])
})
