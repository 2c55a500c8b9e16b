import { describe, expect, test } from 'vitest'
import {
  monotonicTime,
  realSpan,
  applyClockChange,
  withTimestamps,
  accurateClock,
} from '../../../src/core/fault/node-clock.ts'
import type { ClockSetting } from '../../../src/core/model/settings/clock-setting.ts'
import { wallTime } from '../../../src/core/model/input.ts'

describe("a node's monotonic clock", () => {
  test('shows the true time until it is set', () => {
    expect(monotonicTime(accurateClock, 123)).toBe(123)
    expect(realSpan(accurateClock, 50)).toBe(50)
  })

  test('jumps forward but never backward, and keeps its offset after healing', () => {
    const ahead = applyClockChange(accurateClock, 1000, { leapUs: 500, rate: 2 })
    expect(monotonicTime(ahead, 1000)).toBe(1500)
    expect(monotonicTime(ahead, 1100)).toBe(1700)
    const healed = applyClockChange(ahead, 1100, { leapUs: -900, rate: 1 })
    expect(monotonicTime(healed, 1100)).toBe(1700)
    expect(monotonicTime(healed, 1200)).toBe(1800)
  })

  test.each([0.1, 0.5, 1.1, 2, 5])('at rate %d a timer is due when its real time has passed', (rate) => {
    const clock = applyClockChange(accurateClock, 777, { rate })
    for (const spanUs of [1, 10, 999, 150_000])
      expect(monotonicTime(clock, 777 + realSpan(clock, spanUs))).toBeGreaterThanOrEqual(777 + spanUs)
  })
})

describe("a node's wall clock", () => {
  const wallTimeAt = (clock: ClockSetting, realUs: number): number =>
    wallTime(withTimestamps({ kind: 'started' }, clock, monotonicTime(clock, realUs)))

  test('can jump back without affecting the monotonic clock, and keeps the offset', () => {
    const back = applyClockChange(accurateClock, 1000, { rate: 1, jumpUs: -5000 })
    expect([monotonicTime(back, 1100), wallTimeAt(back, 1100)]).toEqual([1100, -3900])
    expect(wallTimeAt(applyClockChange(back, 2000, { rate: 1 }), 2000)).toBe(-3000)
  })

  test('keeps drifting across other changes until it is reset', () => {
    const drifting = applyClockChange(accurateClock, 1000, { rate: 1, offsetUs: 30, drift: 0.5 })
    expect(wallTimeAt(drifting, 1200)).toBe(1330)
    const further = applyClockChange(drifting, 1200, { rate: 1, drift: 0.5 })
    expect(wallTimeAt(further, 1400)).toBe(1600)
    expect(applyClockChange(further, 1400, { rate: 1 })).toEqual({ realUs: 1400, ownUs: 1400, rate: 1 })
  })

  test('alternates between two offsets when strobing', () => {
    const strobe = applyClockChange(accurateClock, 0, { rate: 1, strobeUs: 1000, flipUs: 10 })
    expect([5, 15, 25, 35].map((atUs) => wallTimeAt(strobe, atUs))).toEqual([5, 1015, 25, 1035])
  })
})
