import { expect, test } from 'vitest'
import type { MessageMark } from '../../../src/contract/session.ts'
import type { Point } from '../../../src/core/diagram/geometry.ts'
import {
  MessageFlights,
  type RouteOf,
} from '../../../src/renderer/panels/topology/messages/message-flights.ts'

/** The marks travel from 0 to 1,000, which is 9 pixels short of each rim. */
const [from, to] = [-9, 1_009].map((x) => ({ x, y: 0 })) as [Point, Point]
const routeOf: RouteOf = () => ({ from, to, control: { x: 500, y: 0 }, start: 0, end: 1 })

function sent(change: Partial<MessageMark> = {}): MessageMark {
  const message = { from: 'n1', to: 'n2', type: 'Vote', fields: {} }
  return { id: 1, seq: 1, ...message, sentUs: 0, endUs: 400_000, fate: 'delivered', ...change }
}

const at = (nowMs: number, speed = 1) => ({ nowMs, frameMs: 50, atUs: 0, speed })

/** Returns the mark's position along the path in percent, or null if it is not drawn. */
function markPercent(flights: MessageFlights, nowMs: number): number | null {
  const [mark] = flights.placed(nowMs, routeOf)
  return mark === undefined ? null : Math.round(mark.at.x / 10)
}

test("while time is paused, a mark stays at its message's position", () => {
  const flights = new MessageFlights()
  flights.freeze([sent()], 100_000)
  expect(markPercent(flights, 5_000)).toBe(25)
  expect(flights.isMoving(5_000)).toBe(false)
  expect([255, 300].map((x) => flights.at({ x, y: 4 }, 5_000, routeOf)?.id)).toEqual([1, undefined])
})

test("a mark moves at its message's speed, but a fast one is slowed to stay visible", () => {
  const flights = new MessageFlights()
  flights.add([sent()], at(0, 1))
  expect(markPercent(flights, 200)).toBe(50)
  expect(markPercent(flights, 401)).toBeNull()
  flights.add([sent({ endUs: 300 })], at(1_000, 1))
  expect(markPercent(flights, 1_120)).toBe(50)
  // Ten times slower than real time.
  flights.add([sent()], at(2_000, 0.1))
  expect(markPercent(flights, 3_000)).toBe(25)
})

test('without animation, a mark has one place before halfway while in flight, where it can be clicked', () => {
  const flights = new MessageFlights(() => false)
  flights.add([sent()], at(0))
  const place = markPercent(flights, 0)!
  expect(place).toBeGreaterThan(0)
  expect(place).toBeLessThan(50)
  expect(flights.at({ x: 10 * place, y: 0 }, 100, routeOf)?.id).toBe(1)
  expect([200, 399, 401].map((nowMs) => markPercent(flights, nowMs))).toEqual([place, place, null])
  // A loss and a pause still show where the message is.
  flights.add([sent({ fate: 'loss' })], at(1_000))
  expect(markPercent(flights, 1_500)).toBe(50)
  flights.freeze([sent()], 300_000)
  expect(markPercent(flights, 2_000)).toBe(75)
})

test('a live message moves as fast as the previous one on its link, and waits before its receiver if it is slower', () => {
  const flights = new MessageFlights()
  flights.learn([sent()])
  flights.add([sent({ id: 2, endUs: null, fate: null })], at(0, 1))
  expect([100, 300, 9_000].map((nowMs) => markPercent(flights, nowMs))).toEqual([25, 75, 85])
  expect(flights.isMoving(9_000)).toBe(false)
  flights.update([sent({ id: 2 })], 9_000, 1)
  expect(markPercent(flights, 9_100)).toBeNull()
})

test('a message lost to a partition ends halfway, and one to a crashed node ends at the node', () => {
  const flights = new MessageFlights()
  flights.add([sent({ endUs: 0, fate: 'cut' })], at(0, 1))
  expect(markPercent(flights, 300)).toBe(50)
  flights.clear()
  flights.add([sent({ fate: 'down' })], at(0, 1))
  expect(markPercent(flights, 450)).toBe(100)
  expect(markPercent(flights, 1_000)).toBeNull()
})

test('a message sent before playback began starts at its current position', () => {
  const flights = new MessageFlights()
  flights.add([sent()], { ...at(0), atUs: 200_000 })
  expect(markPercent(flights, 0)).toBe(50)
  expect(markPercent(flights, 100)).toBe(75)
})

test('a client has one arrowhead, that of its latest message, while a node has one for each', () => {
  const flights = new MessageFlights()
  const ends = [{ from: 'c1' }, { to: 'c1' }, { from: 'c1', to: 'n3' }, { from: 'c2' }, {}, {}]
  flights.add(
    ends.map((end, id) => sent({ ...end, id, seq: id, endUs: 300 })),
    at(0),
  )
  expect(flights.placed(100, routeOf).map(({ mark }) => mark.id)).toEqual([2, 3, 4, 5])
})
