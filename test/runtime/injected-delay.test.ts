import { afterEach, expect, test, vi } from 'vitest'
import { AddressBook } from '../../src/drivers/live/cross-thread/address-book.ts'
import { SharedState } from '../../src/drivers/live/cross-thread/shared-state.ts'

afterEach(() => vi.restoreAllMocks())

/** The time that a node with 2 ms per message takes for these messages, if a wait ends when `wakeMs` says. */
function elapsedMs(messages: number, wakeMs: (dueMs: number) => number): number {
  let nowMs = 0
  const clock = { nowUs: () => 1_000 * nowMs }
  vi.spyOn(Atomics, 'wait').mockImplementation((_words, _index, _value, timeoutMs) => {
    nowMs = wakeMs(nowMs + timeoutMs!)
    return 'timed-out'
  })
  const shared = SharedState.allocate(new AddressBook(1, 1))
  shared.setStepDelay(0, 2_000)
  for (let i = 0; i < messages; i++) shared.waitInjectedDelay(0, 'stepUs', clock, () => undefined)
  return nowMs
}

test('a node with 2 ms per message handles 500 a second, also if the timer ticks only 64 times a second', () => {
  const tickMs = 1_000 / 64
  expect(elapsedMs(500, (dueMs) => Math.ceil(dueMs / tickMs) * tickMs)).toBe(1_000)
})

test('a stall of a second shortens later delays by no more than one tick', () => {
  expect(elapsedMs(101, (dueMs) => Math.max(dueMs, 1_000))).toBe(1_000 + 100 * 2 - 16)
})
