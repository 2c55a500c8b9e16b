/** Places the logical timestamps of send and receive events in Timeline's window. */
import type { MessageMark } from '../../../contract/session.ts'
import { textWidth } from '../../../core/text/text-width.ts'
import type { LogicalTimestamp } from '../../../core/trace/logical-clocks.ts'
import { laneY, timeX, type Lanes } from './lanes.ts'

export const clockKinds = ['none', 'lamport', 'vector'] as const
export type ClockKind = (typeof clockKinds)[number]

export interface TimestampLabel {
  /** The timestamp, then `→n2` for a message sent to n2, or `←n2` for one received from n2. */
  readonly text: string
  /** The left edge and the vertical centre. */
  readonly x: number
  readonly y: number
  readonly width: number
}

export interface TimestampLabels {
  readonly labels: readonly TimestampLabel[]
  /** The number of visible events whose label had no room. */
  readonly omitted: number
}

export const labelHeightPx = 14
const font = { size: 12, isMono: true }
const laneGapPx = 17

export function timestampText({ lamport, vector }: LogicalTimestamp, kind: ClockKind): string {
  return kind === 'vector' ? `[${vector.join(',')}]` : String(lamport)
}

/** Each label starts at its event's time, in the first free row below the node's lane. Labels never overlap. */
export function timestampLabels(
  marks: readonly MessageMark[],
  lanes: Lanes,
  kind: ClockKind,
): TimestampLabels {
  if (kind === 'none') return { labels: [], omitted: 0 }
  const events = marks
    .flatMap(eventsOf)
    .filter(({ timeUs }) => timeUs >= lanes.span.fromUs && timeUs <= lanes.span.untilUs)
    .sort((a, b) => a.timestamp.lamport - b.timestamp.lamport)
  const rowEnds = new Map<string, number[]>()
  const labels = events.flatMap(({ node, timeUs, timestamp, direction }) => {
    const text = `${timestampText(timestamp, kind)} ${direction}`
    const width = textWidth(text, font) + 4
    const x = Math.min(timeX(lanes, timeUs), lanes.right - width)
    const ends = rowEnds.get(node) ?? Array.from({ length: rowCount(lanes) }, () => -Infinity)
    rowEnds.set(node, ends)
    const row = ends.findIndex((end) => end <= x)
    if (row === -1) return []
    ends[row] = x + width
    return { text, x, y: laneY(lanes, node) + laneGapPx + row * labelHeightPx, width }
  })
  return { labels, omitted: events.length - labels.length }
}

/** The rows between two lanes. */
function rowCount({ pitchPx }: Lanes): number {
  return Math.max(0, Math.floor((pitchPx - laneGapPx - 2) / labelHeightPx))
}

interface StampedEvent {
  readonly node: string
  readonly timeUs: number
  readonly timestamp: LogicalTimestamp
  readonly direction: string
}

function eventsOf({ from, to, sentUs, endUs, timestamps }: MessageMark): StampedEvent[] {
  if (timestamps === undefined) return []
  const { sent, received } = timestamps
  const sending = { node: from, timeUs: sentUs, timestamp: sent, direction: `→${to}` }
  if (received === null || endUs === null) return [sending]
  return [sending, { node: to, timeUs: endUs, timestamp: received, direction: `←${from}` }]
}
