import { expect, test } from 'vitest'
import { timeText } from '../../../src/core/check/time-text.ts'

test.each([
  [0, '0.000 s'],
  [0.059, '0.000000059 s'],
  [59, '0.000059 s'],
  [1_204_000, '1.204 s'],
  [1_204_005.2, '1.204005 s'],
])('%d microseconds are printed as %s', (time, text) => {
  expect(timeText(time)).toBe(text)
})
