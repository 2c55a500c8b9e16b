import { afterEach, expect, test, vi } from 'vitest'
import { machineText } from '../../../src/platform/node/machine.ts'

afterEach(() => void vi.restoreAllMocks())

test('A live run records the tick of a coarse system timer', () => {
  const tickMs = 1000 / 64
  let nowMs = 12
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs)
  vi.spyOn(Atomics, 'wait').mockImplementation((_cell, _index, _value, waitMs) => {
    nowMs = Math.ceil((nowMs + waitMs!) / tickMs) * tickMs
    return 'timed-out'
  })
  expect(machineText()).toContain('sleep(1 ms) = 15.6 ms')
})
