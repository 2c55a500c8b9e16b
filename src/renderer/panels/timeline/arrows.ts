/** Lays out the messages of Timeline's window as arrows between lanes. */
import type { MessageMark } from '../../../contract/session.ts'
import { interpolate, type Point } from '../../../core/diagram/geometry.ts'
import type { ShownMessage } from './exchanges.ts'
import { laneY, timeX, type Lanes } from './lanes.ts'

/** The part of a message's way that lies in the window. */
export interface Arrow extends ShownMessage {
  readonly start: Point
  readonly end: Point
  /** A `head` was delivered, a `cross` was not, and a `dot` is in flight. Null if it ends after the window. */
  readonly tip: 'head' | 'cross' | 'dot' | null
}

/** Half the height of what is drawn on a lane at that time, which an arrow does not enter. */
export type Clearance = (address: string, atUs: number) => number

/** A message to its own sender is drawn from this far above the lane. */
const selfRisePx = 12
const hitRadiusPx = 7

export function layoutArrows(
  messages: readonly ShownMessage[],
  lanes: Lanes,
  ranUs: number,
  clearance: Clearance,
): Arrow[] {
  return messages.flatMap((message) => {
    const { start, end, tip } = wayOf(message.mark, lanes, ranUs, clearance)
    if (end.x < lanes.left || start.x > lanes.right) return []
    const at = (x: number): Point => interpolate(start, end, (x - start.x) / (end.x - start.x))
    return {
      ...message,
      start: start.x < lanes.left ? at(lanes.left) : start,
      end: end.x > lanes.right ? at(lanes.right) : end,
      tip: end.x > lanes.right ? null : tip,
    }
  })
}

/** The nearest arrow that passes that point. */
export function arrowAt(arrows: readonly Arrow[], point: Point): Arrow | null {
  let [nearest, distanceMin]: [Arrow | null, number] = [null, hitRadiusPx]
  for (const arrow of arrows) {
    const distance = distanceTo(arrow, point)
    if (distance < distanceMin) [nearest, distanceMin] = [arrow, distance]
  }
  return nearest
}

function wayOf(
  { from, to, sentUs, endUs, fate }: MessageMark,
  lanes: Lanes,
  ranUs: number,
  clearance: Clearance,
): Pick<Arrow, 'start' | 'end' | 'tip'> {
  const [fromY, toY] = [laneY(lanes, from), laneY(lanes, to)]
  const down = toY >= fromY ? 1 : -1
  const offset = clearance(from, sentUs)
  const start = { x: timeX(lanes, sentUs), y: fromY + (fromY === toY ? -offset - selfRisePx : down * offset) }
  const x = timeX(lanes, endUs ?? Math.max(ranUs, sentUs))
  const end = { x, y: toY - down * clearance(to, endUs ?? ranUs) }
  if (fate === 'delivered') return { start, end, tip: 'head' }
  if (fate === 'down' || fate === 'stale') return { start, end: { x, y: toY }, tip: 'cross' }
  if (fate !== null) {
    // It was lost in the network, and so ends between the lanes.
    const lengthPx = Math.min(lanes.pitchPx * 0.4, Math.abs(end.y - start.y))
    return { start, end: { x, y: start.y + down * lengthPx }, tip: 'cross' }
  }
  // Only the simulator knows when a message in flight is due.
  if (endUs === null) return { start, end: { x, y: (start.y + end.y) / 2 }, tip: 'dot' }
  const share = Math.max(0, Math.min(1, (ranUs - sentUs) / Math.max(1, endUs - sentUs)))
  return { start, end: interpolate(start, end, share), tip: 'dot' }
}

function distanceTo({ start, end }: Arrow, point: Point): number {
  const [x, y] = [end.x - start.x, end.y - start.y]
  const along = ((point.x - start.x) * x + (point.y - start.y) * y) / (x * x + y * y || 1)
  const nearest = interpolate(start, end, Math.max(0, Math.min(1, along)))
  return Math.hypot(nearest.x - point.x, nearest.y - point.y)
}
