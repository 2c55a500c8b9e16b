import { expect, test } from 'vitest'
import type { SavedReplayState } from '../../../../src/core/replay/replayer.ts'
import { type Checkpoint, Checkpoints, thinned } from '../../../../src/host/replay/checkpoints.ts'

const stateAt = (seq: number): SavedReplayState => ({ seq, timeUs: seq }) as SavedReplayState

test('a long run retains the checkpoints that fit, spaced more densely near the end', () => {
  const all = Array.from({ length: 400 }, (_, i) => i + 1)
  let kept: Checkpoint[] = []
  for (const seq of all) kept = thinned([...kept, { seq, atUs: seq, state: new Uint8Array(10) }], 125)
  expect(kept).toHaveLength(12)
  for (const at of all)
    expect(at - (kept.findLast(({ seq }) => seq <= at)?.seq ?? 0)).toBeLessThanOrEqual(3 * (400 - at))
  expect(thinned(kept, 0)).toMatchObject([{ seq: 400 }])
})

test('checkpoints, packed or not, are copies that later mutation does not affect', () => {
  const states = new Checkpoints([{ seq: 5, atUs: 5, state: stateAt(5) }])
  const state = stateAt(1)
  states.put(state)
  for (const one of [state, states.before(1)!, states.before(5)!]) Object.assign(one, { seq: 3 })
  expect([0, 4, 5].map((at) => states.before(at))).toEqual([null, stateAt(1), stateAt(5)])
})
