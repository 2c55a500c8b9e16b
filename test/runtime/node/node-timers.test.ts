import { afterEach, expect, test, vi } from 'vitest'
import { NodeTimers } from '../../../src/drivers/live/node/node-timers.ts'

afterEach(() => vi.useRealTimers())

const takeAllDue = (timers: NodeTimers, nowUs: number): string[] => {
  const due: string[] = []
  for (let timer = timers.takeDue(nowUs); timer !== null; timer = timers.takeDue(nowUs)) due.push(timer)
  return due
}

test('due timers are returned earliest first', () => {
  const timers = new NodeTimers(() => undefined)
  timers.set('b', 20)
  timers.set('a', 10)
  timers.set('c', 30)
  expect(takeAllDue(timers, 9)).toEqual([])
  expect(takeAllDue(timers, 25)).toEqual(['a', 'b'])
  expect(takeAllDue(timers, 30)).toEqual(['c'])
})

test('of several overdue timers the earliest comes first, in whatever order they were set', () => {
  const timers = new NodeTimers(() => undefined)
  for (const dueUs of [20, 10, 30]) timers.set(`at ${dueUs}`, dueUs)
  expect(takeAllDue(timers, 40)).toEqual(['at 10', 'at 20', 'at 30'])
})

test('setting a timer again replaces it, and a cancelled timer never fires', () => {
  const timers = new NodeTimers(() => undefined)
  timers.set('a', 10)
  timers.set('b', 10)
  timers.set('a', 50)
  timers.cancel('b')
  expect(takeAllDue(timers, 49)).toEqual([])
  expect(takeAllDue(timers, 50)).toEqual(['a'])
})

test('the wake-up is scheduled for the earliest timer, even if that was set later', () => {
  vi.useFakeTimers()
  let wakeCount = 0
  const timers = new NodeTimers(() => wakeCount++)
  timers.set('late', 50_000)
  timers.arm(0)
  timers.set('early', 10_000)
  timers.arm(0)
  vi.advanceTimersByTime(9)
  expect(wakeCount).toBe(0)
  vi.advanceTimersByTime(1)
  expect(wakeCount).toBe(1)
  expect(takeAllDue(timers, 10_000)).toEqual(['early'])
  timers.arm(10_000)
  vi.advanceTimersByTime(40)
  expect(wakeCount).toBe(2)
  timers.stop()
})
