import { expect, test } from 'vitest'
import { ThreadTurns } from '../../../src/host/campaigns/thread-turns.ts'

const [a, b, c] = [{ name: 'a' }, { name: 'b' }, { name: 'c' }]

/** Thread a works, while b and c have given way and wait. */
function shortOfMemory() {
  const turns = new ThreadTurns()
  const started: string[] = []
  const enter = (thread: typeof a): void => turns.enter(thread, () => started.push(thread.name))
  for (const thread of [a, b, c]) enter(thread)
  for (const thread of [b, c]) {
    turns.postpone(thread)
    enter(thread)
  }
  expect(started.splice(0)).toEqual(['a', 'b', 'c'])
  return { turns, started, enter }
}

test('postponed threads take turns, before the next call of a working thread', () => {
  const { turns, started, enter } = shortOfMemory()
  enter(a)
  turns.leave(a, 1)
  expect(started).toEqual(['b'])
  turns.leave(b, 1)
  turns.leave(c, 1)
  expect(started).toEqual(['b', 'c', 'a'])
})

test('the limit rises by one when a finished call shows that more threads fit', () => {
  const { turns, started, enter } = shortOfMemory()
  enter(a)
  turns.leave(a, 16)
  expect(started).toEqual(['b', 'c'])
})

test('a stopped thread passes on its turn, and the limit ends with the work', () => {
  const { turns, started, enter } = shortOfMemory()
  for (const thread of [b, a, c]) turns.remove(thread)
  expect(started.splice(0)).toEqual(['c'])
  for (const thread of [a, b, c]) enter(thread)
  expect(started).toEqual(['a', 'b', 'c'])
})
