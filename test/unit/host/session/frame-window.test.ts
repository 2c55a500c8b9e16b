import { expect, test } from 'vitest'
import type { SessionFrame } from '../../../../src/contract/session.ts'
import { FrameWindow, type UnnumberedFrame } from '../../../../src/host/session/frame-window.ts'

const frameMs = 50

/** The i-th frame of a run: it has one event and one message, and every seventh has verdicts and measures. */
const frameAt = (i: number, phase = 'running') =>
  ({
    state: { phase, nowUs: i * frameMs * 1000 },
    events: [{ seq: i }],
    messages: { sample: [{ id: i }], of: 3 },
    updatedMessages: [],
    nodes: [],
    verdicts: i % 7 === 0 ? [i] : null,
    checkedUs: 0,
    measures: i % 7 === 0 ? { i } : null,
  }) as unknown as UnnumberedFrame

/** A minute of frames for a page that takes `costMs` for each frame, one at a time, and acknowledges it. */
function watch(costMs: number, acknowledges = true) {
  const inFlight: SessionFrame[] = []
  const shown: SessionFrame[] = []
  const window = new FrameWindow((frame) => inFlight.push(frame))
  let [lagMsMax, lastLagMs] = [0, 0]
  for (let nowMs = 0; nowMs < 60_000; nowMs += 10) {
    if (nowMs % frameMs === 0) window.push(frameAt(nowMs / frameMs))
    const frame = nowMs % costMs === 0 ? inFlight.shift() : undefined
    if (frame === undefined) continue
    shown.push(frame)
    lastLagMs = nowMs - frame.state.nowUs / 1000
    lagMsMax = Math.max(lagMsMax, lastLagMs)
    if (acknowledges) window.acknowledge(frame.number)
  }
  window.push(frameAt(1200, 'done'))
  return { frames: [...shown, ...inFlight], lagMsMax, lastLagMs }
}

test('a page at half the frame rate stays within a second of the run; without flow control it ends 30 s behind', () => {
  expect(watch(100).lagMsMax).toBeLessThan(1000)
  expect(watch(100, false).lagMsMax).toBeGreaterThan(29_000)
})

test('a page that is behind gets frames that are one redraw old, not two', () => {
  expect(watch(300).lastLagMs).toBeLessThanOrEqual(300 + frameMs)
})

test.each([100, 700, 20_000])(
  'a page that takes %i ms per frame loses no event, message or verdict',
  (costMs) => {
    const { frames } = watch(costMs)
    const all = Array.from({ length: 1201 }, (_, i) => i)
    expect(frames.length).toBeLessThan(700)
    expect(frames.flatMap(({ events }) => events.map(({ seq }) => seq))).toEqual(all)
    expect(frames.flatMap(({ messages }) => messages.sample.map(({ id }) => id))).toEqual(all)
    expect(frames.reduce((sum, { messages }) => sum + messages.of, 0)).toBe(3 * 1201)
    for (const { events, verdicts, measures, isMerged = false } of frames) {
      expect(isMerged).toBe(events.length > 1)
      const i = events.findLast(({ seq }) => seq % 7 === 0)?.seq
      expect([verdicts, measures]).toEqual(i === undefined ? [null, null] : [[i], { i }])
    }
    expect(frames.slice(-2).map(({ state }) => [state.phase, state.nowUs])).toEqual([
      ['running', 59_950_000],
      ['done', 60_000_000],
    ])
  },
)

test('a page that keeps up gets every frame on its own', () => {
  expect(watch(10)).toMatchObject({ frames: { length: 1201 }, lagMsMax: 0 })
})

test('frames for a page that has closed are held for two seconds at most', () => {
  const sizes: number[] = []
  const window = new FrameWindow(({ events }) => sizes.push(events.length))
  window.acknowledge(0)
  for (let i = 0; i < 82; i++) window.push(frameAt(i))
  expect(sizes).toEqual([1, 1, 40, 40])
})
