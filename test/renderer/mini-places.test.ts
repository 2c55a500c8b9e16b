import { expect, test } from 'vitest'
import { miniLayout } from '../../src/renderer/workbench/mini-places.ts'

test.each([7, 13, 25])('none of %i nodes in a small picture covers another', (count) => {
  const { places, radius, scale } = miniLayout(count, 220, 168)
  const gaps = places.flatMap((a, i) => places.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)))
  expect(Math.min(...gaps)).toBeGreaterThan(2 * radius * scale)
})

test.each([1, 5])('%i nodes keep their full size', (count) => {
  expect(miniLayout(count, 220, 168).scale).toBe(1)
})
