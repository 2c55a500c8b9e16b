import { expect, test } from 'vitest'
import { timeAxis } from '../../../src/core/report/happened/time-axis.ts'

const axisOf = (...seconds: number[]) => timeAxis(seconds.map((value) => value * 1e6))

test('the axis of short attempts is linear', () => {
  const axis = axisOf(8, 20, 30)
  expect(axis.compressed).toEqual([])
  expect(axis.position(15e6)).toBe(15e6)
  expect(axis.ticksUs).toEqual([0, 5e6, 10e6, 15e6, 20e6, 25e6, 30e6])
})

test('ten minutes of thought shrink to the width of three seconds, and the repair keeps its scale', () => {
  const axis = axisOf(8, 600, 606)
  expect(axis.compressed).toEqual([{ fromUs: 14e6, untilUs: 597e6 }])
  expect([14e6, 597e6, 606e6].map((timeUs) => axis.position(timeUs))).toEqual([14e6, 17e6, 26e6])
  expect(axis.ticksUs).toEqual([0, 5e6, 10e6, 600e6, 605e6])
})
