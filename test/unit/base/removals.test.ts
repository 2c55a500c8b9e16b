import { expect, test } from 'vitest'
import { chunksOf, groupsOf, pairsOf } from '../../../src/core/base/removals.ts'

const isDelivery = (step: string) => step === step.toUpperCase()

test('chunks halve from the end, and inputs go before deliveries', () => {
  const chunks = [...chunksOf(() => [...'aXbcYde'], isDelivery)]
  expect(chunks.map(({ chunk }) => chunk.join('')).join(' ')).toBe('cde ab de bc a e d c b a Y X')
  expect([...chunksOf(() => [], isDelivery)]).toEqual([])
})

test('removing chunks leaves only the steps that the failure needs', () => {
  let steps = [...'aXbcYdeZfg']
  for (const { chunk } of chunksOf(() => steps, isDelivery))
    if (!chunk.some((step) => 'bYf'.includes(step))) steps = steps.filter((step) => !chunk.includes(step))
  expect(steps).toEqual([...'bYf'])
})

test('a group holds only the steps that are left', () => {
  let steps = [1, 2, 3, 4, 5, 6]
  const groups = groupsOf(() => steps, [(step) => (step % 3 === 0 ? 'third' : null), (step) => step % 2])
  expect(groups.next().value).toEqual([3, 6])
  steps = [1, 2, 4, 5]
  expect([...groups]).toEqual([
    [1, 5],
    [2, 4],
  ])
})

test('pairs lie at most the given distance apart', () => {
  expect([...pairsOf([...'abcd'], 2)].map((pair) => pair.join(''))).toEqual(['ab', 'ac', 'bc', 'bd', 'cd'])
})
