import { expect, test } from 'vitest'
import { TraceMerger } from '../../../src/drivers/live/control/trace-merger.ts'
import { allocateRing, EventRingWriter } from '../../../src/drivers/live/cross-thread/event-ring.ts'
import { Recorder } from '../../../src/drivers/live/cross-thread/recorder.ts'
import { PauseControl, runClock } from '../../../src/drivers/live/cross-thread/run-clock.ts'

function createMerger(): {
  merger: TraceMerger
  writers: EventRingWriter[]
  sources: number[]
  clock: { at: number }
} {
  const clock = { at: 0 }
  const merger = new TraceMerger({ nowUs: () => clock.at, nextTicket: () => 0 })
  const rings = [allocateRing(4096), allocateRing(4096)]
  const sources = rings.map((ring) => merger.addSource(ring))
  for (const source of sources) merger.openSource(source)
  return { merger, writers: rings.map((ring) => new EventRingWriter(ring)), sources, clock }
}

const writeEvent = (writer: EventRingWriter, timeUs: number, text: string, written = 0): void => {
  writer.begin()
  writer.setFloor(timeUs)
  writer.write(`"say":"${text}"}`, timeUs, written, 0)
  writer.end()
}
const labelsOf = (events: string[]): string[] =>
  events.map((event) => (JSON.parse(event) as { say: string }).say)

test('events of several threads are merged in time order and numbered without gaps', () => {
  const { merger, writers, clock } = createMerger()
  writeEvent(writers[0]!, 10.5, 'a')
  writeEvent(writers[1]!, 10.7, 'b')
  writeEvent(writers[0]!, 12, 'c')
  writeEvent(writers[1]!, 11, 'd')
  clock.at = 20
  const events = merger.take().map((event) => JSON.parse(event) as unknown)
  expect(events).toEqual([
    { seq: 1, timeUs: 10, say: 'a' },
    { seq: 2, timeUs: 10, say: 'b' },
    { seq: 3, timeUs: 11, say: 'd' },
    { seq: 4, timeUs: 12, say: 'c' },
  ])
})

test('an event is held back while a busy thread could still emit an earlier one', () => {
  const { merger, writers, clock } = createMerger()
  writers[0]!.begin()
  writers[0]!.setFloor(10)
  writeEvent(writers[1]!, 5, 'early')
  writeEvent(writers[1]!, 15, 'late')
  clock.at = 20
  expect(labelsOf(merger.take())).toEqual(['early'])
  writers[0]!.write('"say":"between"}', 10, 0, 0)
  writers[0]!.end()
  expect(labelsOf(merger.take())).toEqual(['between', 'late'])
})

test('a dead thread does not block the merge, and its last event is kept', () => {
  const { merger, writers, sources, clock } = createMerger()
  writers[0]!.begin()
  writers[0]!.setFloor(10)
  writers[0]!.write('"say":"last words"}', 10, 7, 0)
  clock.at = 20
  expect(merger.closeSource(sources[0]!)).toBe(7)
  writeEvent(writers[1]!, 15, 'life goes on')
  expect(labelsOf(merger.take())).toEqual(['last words', 'life goes on'])
})

test('a halted run becomes quiescent once no thread is busy, and then releases all events', () => {
  const { merger, writers, clock } = createMerger()
  clock.at = 20
  writers[0]!.begin()
  writers[0]!.setFloor(19)
  writeEvent(writers[1]!, 20, 'at the halt')
  expect([labelsOf(merger.take(false, true)), merger.isQuiescent]).toEqual([[], false])
  writers[0]!.write('"say":"the last word"}', 19, 0, 0)
  writers[0]!.end()
  // One more call is needed, because another thread might have been about to begin.
  expect([labelsOf(merger.take(false, true)), merger.isQuiescent]).toEqual([['the last word'], false])
  expect([labelsOf(merger.take(false, true)), merger.isQuiescent]).toEqual([['at the halt'], true])
  clock.at = 21
  merger.take()
  expect(merger.isQuiescent).toBe(false)
})

test('a thread that works at the stopped time delays the pause, but does not end one', () => {
  const { merger, writers, clock } = createMerger()
  const isQuiescentAfterTake = (): boolean => {
    merger.take(false, true)
    return merger.isQuiescent
  }
  clock.at = 20
  writers[0]!.begin()
  writers[0]!.setFloor(20)
  expect([1, 2, 3].map(isQuiescentAfterTake)).toEqual([false, false, false])
  writers[0]!.end()
  expect([1, 2].map(isQuiescentAfterTake)).toEqual([false, true])
  // The switch answers requests during a pause.
  writers[0]!.begin()
  expect([1, 2].map(isQuiescentAfterTake)).toEqual([true, true])
})

test('events keep the order in which they happened while the clock stands still', () => {
  const halt = new PauseControl()
  halt.begin(() => 20)
  // Each thread has its own view of the shared memory.
  const clockOfThread = () => runClock(0n, new PauseControl(halt.buffer))
  const merger = new TraceMerger(clockOfThread())
  const recorders = [allocateRing(4096), allocateRing(4096)].map((ring) => {
    merger.openSource(merger.addSource(ring))
    return new Recorder(ring, clockOfThread(), 'full')
  })
  const threads = [1, 0, 'control', 1, 1, 0, 'control', 0] as const
  threads.forEach((thread, index) => {
    const event = { kind: 'fired', node: 'n1', timer: `timer ${index}` } as const
    if (thread === 'control') return merger.record(event)
    const recorder = recorders[thread]!
    recorder.begin()
    recorder.stamp()
    recorder.record(event)
    recorder.end()
  })
  expect(merger.take(true).map((event) => JSON.parse(event) as unknown)).toMatchObject(
    threads.map((_, index) => ({ timeUs: 20, timer: `timer ${index}` })),
  )
})
