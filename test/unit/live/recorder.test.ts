import { expect, test } from 'vitest'
import { allocateRing, EventRingReader } from '../../../src/drivers/live/cross-thread/event-ring.ts'
import { Recorder } from '../../../src/drivers/live/cross-thread/recorder.ts'

test('each event of a turn keeps the time of the stamp before it', () => {
  const ring = allocateRing(4096)
  let nowUs = 0
  const recorder = new Recorder(ring, { nowUs: () => nowUs, nextTicket: () => 0 }, 'full')
  recorder.begin()
  for (nowUs of [10, 20]) {
    recorder.stamp()
    recorder.record({ kind: 'fired', node: 'n1', timer: 'election' })
  }
  recorder.end()
  expect(new EventRingReader(ring).read().map(({ timeUs }) => timeUs)).toEqual([10, 20])
})
