/** Draws a request's client and its node's bubble in a column beside the ring, and the messages on their links. */
import { interpolate, type Box, type Point } from '../../diagram/geometry.ts'
import type { NodeId } from '../../model/identity.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import { wrapText } from '../../text/text-width.ts'
import type { Content } from '../result/markup.ts'
import type { Exchange } from './scene.ts'
import { arrowhead, colours, roundedBox, segment, stroked, textAt } from './shapes.ts'

export const exchangePx = 172
const linePx = 18

export function exchangeMarkup(
  exchange: Exchange,
  places: ReadonlyMap<NodeId, Point>,
  room: Box,
  language: Language,
): Content {
  const sender = places.get(exchange.node)!
  const { left } = room
  const style = { size: 13, anchor: 'start', width: exchangePx - 16 } as const
  const lines = wrapText(formatText(exchange.words, language), style.width, style, 4)
  const client = { left, top: room.top + room.height - 62, width: 144, height: 40 }
  const height = linePx * (lines.length + 1) + 12
  const top = Math.max(room.top, Math.min(sender.y - height / 2, client.top - height - 8))
  const flights = exchange.flights.map(({ to, progress }) => ({ to: places.get(to)!, progress }))
  return [
    stroked(flights.map(({ to }) => segment(sender, to)).join(''), colours.accent, { 'stroke-width': 2 }),
    flights.map(({ to, progress }) => arrowhead(interpolate(sender, to, progress), to, colours.accent)),
    stroked(segment({ x: left + client.width - 14, y: client.top + 4 }, sender), colours.own, {
      'stroke-width': 1.5,
      'stroke-dasharray': '2 3',
    }),
    stroked(segment({ x: left + exchangePx, y: top + height / 2 }, sender), colours.accent),
    roundedBox({ left, top, width: exchangePx, height }, { fill: colours.raised, stroke: colours.accent }),
    textAt(left + 9, top + 15, exchange.type, { ...style, isBold: true, fill: colours.accent }),
    lines.map((line, i) => textAt(left + 9, top + 15 + linePx * (i + 1), line, style)),
    roundedBox(client, { rx: 20, fill: colours.raised, stroke: colours.own, 'stroke-width': 2 }),
    textAt(left + 20, client.top + 20, exchange.client, { size: 12, isBold: true, isMono: true }),
    textAt(left + 36, client.top + 12, exchange.request, { ...style, width: 100 }),
    textAt(left + 36, client.top + 28, formatText(exchange.status, language), {
      ...style,
      size: 12,
      width: 100,
      fill: colours.soft,
    }),
  ]
}
