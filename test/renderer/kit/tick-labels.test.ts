import { expect, test } from 'vitest'
import { ticksOf, tickTexts } from '../../../src/renderer/kit/drawing/time-axis.ts'

test('the only tick of a narrow axis keeps its digits', () => {
  const ticks = ticksOf({ from: 7_000, to: 85_000 }, 26_000, false)
  expect(tickTexts(ticks, 26_000)).toEqual(['0.05 s'])
})
