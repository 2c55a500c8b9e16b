/** The moving parts of the topology: the arrowheads with their links, and the rings of the timers. */
import { curvePoint, intersects, type Box, type Point } from '../../../../core/diagram/geometry.ts'
import { smallBold, textWidth } from '../../../../core/text/text-width.ts'
import type { DrawingContext } from '../../../kit/drawing/drawing.ts'
import { colourOf } from '../../../kit/drawing/theme-colours.ts'
import type { PlacedMark, Route } from './message-flights.ts'

/** How a message is drawn. `colour` is a token. */
export interface MarkStyle {
  readonly colour: string
  readonly isAnswer: boolean
  readonly isHeartbeat: boolean
  /** Its link is lit while it travels. A client's link is drawn apart from its messages. */
  readonly lightsLink: boolean
}

export interface StyledMark extends PlacedMark, MarkStyle {
  readonly isHeld?: boolean
}

export interface TimerRing extends Point {
  /** The part of the timer that is left, from 0 to 1. */
  readonly left: number
}

/** Along and across the direction of travel. */
const arrowhead = [
  [9, 0],
  [-7, 7],
  [-3, 0],
  [-7, -7],
] as const

export function drawTimers(context: DrawingContext, rings: readonly TimerRing[], radius: number): void {
  context.strokeStyle = colourOf('text-faint')
  context.lineWidth = 3
  context.lineCap = 'round'
  for (const { x, y, left } of rings) {
    context.beginPath()
    context.arc(x, y, radius, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * left)
    context.stroke()
  }
}

/** The dotted links from clients to the nodes that they wait for. */
export function drawClientLinks(
  context: DrawingContext,
  links: readonly { readonly route: Route; readonly colour: string }[],
): void {
  context.setLineDash([2, 4])
  context.lineWidth = 1.2
  context.lineCap = 'butt'
  for (const { route, colour } of links) strokeRoute(context, route, colour)
  context.setLineDash([])
}

export function drawLitLinks(context: DrawingContext, marks: readonly StyledMark[]): void {
  const lit = new Map<string, StyledMark>()
  for (const styled of marks) {
    const { from, to, fate } = styled.mark
    if (styled.lightsLink && fate !== 'cut') lit.set(from < to ? `${from} ${to}` : `${to} ${from}`, styled)
  }
  context.lineWidth = 1.6
  context.lineCap = 'butt'
  for (const { route, colour } of lit.values()) strokeRoute(context, route, colour)
}

function strokeRoute(
  context: DrawingContext,
  { from, to, control, start, end }: Route,
  colour: string,
): void {
  const [first, middle, last] = [start, (start + end) / 2, end].map((t) =>
    curvePoint(from, control, to, t),
  ) as [Point, Point, Point]
  context.strokeStyle = colourOf(colour)
  context.beginPath()
  context.moveTo(first.x, first.y)
  context.quadraticCurveTo(
    2 * middle.x - (first.x + last.x) / 2,
    2 * middle.y - (first.y + last.y) / 2,
    last.x,
    last.y,
  )
  context.stroke()
}

/** A response is hollow, a heartbeat is small, a held message is boxed in, and a lost message ends as a cross. */
export function drawMarks(
  context: DrawingContext,
  marks: readonly StyledMark[],
  selectedId: number | null,
): void {
  context.lineJoin = 'round'
  context.lineCap = 'round'
  for (const { mark, at, heading, cross, colour, isAnswer, isHeartbeat, isHeld } of marks) {
    const size = isHeartbeat ? 0.6 : 1
    context.beginPath()
    if (cross === null) {
      for (const [i, [along, across]] of arrowhead.entries())
        context[i === 0 ? 'moveTo' : 'lineTo'](
          at.x + size * (along * heading.x - across * heading.y),
          at.y + size * (along * heading.y + across * heading.x),
        )
      context.closePath()
      context.fillStyle = colourOf(isAnswer ? 'ground' : colour)
      context.fill()
    } else
      for (const slope of [5 * size, -5 * size]) {
        context.moveTo(at.x - 5 * size, at.y - slope)
        context.lineTo(at.x + 5 * size, at.y + slope)
      }
    context.globalAlpha = cross ?? 1
    context.strokeStyle = colourOf(cross === null ? colour : 'fault')
    context.lineWidth = isHeartbeat ? 1.3 : 1.8
    context.stroke()
    context.globalAlpha = 1
    if (isHeld) {
      context.strokeStyle = colourOf('fault')
      context.strokeRect(at.x - 10, at.y - 10, 20, 20)
    }
    if (mark.id !== selectedId) continue
    context.strokeStyle = colourOf('text')
    context.beginPath()
    context.arc(at.x, at.y, 14, 0, 2 * Math.PI)
    context.stroke()
  }
}

const name = { fontPx: 12, abovePx: 13 }

/** Writes each name once, above the first of its arrowheads that has room. */
export function drawNames(
  context: DrawingContext,
  marks: readonly StyledMark[],
  nameOf: (mark: StyledMark) => string | null,
  taken: readonly Box[],
): void {
  const placed = new Map<string, Box>()
  for (const styled of marks) {
    const text = styled.cross === null ? nameOf(styled) : null
    if (text === null || placed.has(text)) continue
    const width = textWidth(text, smallBold)
    const box = {
      left: styled.at.x - width / 2,
      top: styled.at.y - name.abovePx - name.fontPx,
      width,
      height: name.fontPx + 3,
    }
    if ([...taken, ...placed.values()].some((other) => intersects(box, other))) continue
    placed.set(text, box)
    context.clearRect(box.left, box.top, box.width, box.height)
    context.font = `600 ${name.fontPx}px ${colourOf('text-family')}`
    context.fillStyle = colourOf(styled.colour)
    context.fillText(text, box.left, styled.at.y - name.abovePx)
  }
}
