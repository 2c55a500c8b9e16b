/** Chooses the length of Timeline's window. */
import type { MessageMark } from '../../../contract/session.ts'
import { isClient } from '../../../core/model/identity.ts'

/** How much the window shows: at least this many round trips, and at least this many messages. */
const extents = {
  still: { roundTrips: 5, messages: 8 },
  /** A window that scrolls with the clock must be wider to be readable. */
  moving: { roundTrips: 25, messages: 50 },
} as const

/** So many messages around a time are an exchange that fills a still window by itself. */
const exchangeMin = 4
/** The window grows to show where a message on a slow link ends, within these limits. */
const slowFlightUsMax = 2_000_000
const grownMessagesMax = 200

export type Motion = keyof typeof extents

/** Whether a sample is large enough to size a window by. */
export function hasEnoughMessages(marks: readonly MessageMark[], motion: Motion): boolean {
  return marks.length >= extents[motion].messages
}

/**
 * The length of a window around `atUs` in which messages can be read as lines: a few round trips at the median latency,
 * or more if the network is idle at that time. `messagesPerMark` is the sampling ratio. Null if there are no messages.
 */
export function messageWindowUs(
  marks: readonly MessageMark[],
  atUs: number,
  motion: Motion,
  messagesPerMark = 1,
): number | null {
  if (marks.length === 0) return null
  const { roundTrips, messages } = extents[motion]
  const delivered = marks.filter(({ fate }) => fate === 'delivered')
  const betweenNodes = delivered.filter(({ from, to }) => !isClient(from) && !isClient(to))
  const latencies = sorted(
    (betweenNodes.length > 0 ? betweenNodes : delivered).map(({ sentUs, endUs }) => endUs! - sentUs),
  )
  const latencyUs = latencies[latencies.length >> 1] ?? 0
  const lengthUs = 2 * roundTrips * latencyUs
  const near = marks.filter(({ sentUs }) => Math.abs(sentUs - atUs) < lengthUs / 2)
  if (motion === 'still' && near.length >= exchangeMin) {
    const endsUs = near.map(({ endUs }) => (endUs ?? atUs) - atUs).filter((us) => us <= slowFlightUsMax)
    const grownUs = 2 * Math.max(0, ...endsUs.filter((us) => us > lengthUs))
    const count = marks.filter(({ sentUs }) => Math.abs(sentUs - atUs) < grownUs / 2).length * messagesPerMark
    return count > grownMessagesMax ? lengthUs : Math.max(lengthUs, grownUs)
  }
  const distances = sorted(marks.map(({ sentUs }) => Math.abs(sentUs - atUs)))
  const radiusUs = distances[Math.min(distances.length, Math.ceil(messages / messagesPerMark)) - 1]!
  return Math.max(lengthUs, 2.5 * (radiusUs + latencyUs))
}

function sorted(values: readonly number[]): readonly number[] {
  return [...values].sort((a, b) => a - b)
}
