/** Animates the messages of the Cluster view. */
import type { MessageMark } from '../../../contract/session.ts'
import { isClient } from '../../../core/model/identity.ts'
import { purposeOf, type MessagePurposes } from '../../../core/model/display/purpose.ts'
import { cachedPath } from '../../kit/drawing.ts'
import type { CanvasLayer } from './draw-topology.ts'
import { messageStyles } from './message-style.ts'
import { curvePoint, interpolate, pathPoint } from '../../../core/diagram/geometry.ts'
import type { Point } from '../../../core/diagram/geometry.ts'

/** An animated mark, which moves from one fraction of its route to another between two wall-clock times. */
interface Flight {
  readonly mark: MessageMark
  readonly startMs: number
  readonly endMs: number
  readonly from: number
  readonly to: number
}

/** The shortest animation that the eye can follow. */
const minFlightMs = 240
/** How long the cross of a lost message stays. */
const crossMs = 300
const flightsMax = 160
/** A message without a known end waits halfway. */
const halfway = 0.5
const hitRadiusPx = 14

/** The path of a message: a straight line, or a quadratic Bézier curve if it has a control point. */
export interface Route {
  readonly from: Point
  readonly to: Point
  readonly control?: Point
  /** Replaces the curve. It ends at the edges of the sender and the receiver, and not at their centres. */
  readonly path?: readonly Point[]
}
export type RouteOf = (mark: Pick<MessageMark, 'from' | 'to'>) => Route | null

/** The marks' styles, and the selected message. */
export interface FlightStyle extends CanvasLayer {
  /** The purpose of each message type. */
  readonly messages: MessagePurposes
  readonly selectedId: number | null
}

/** The clock readings at which marks are added. */
interface Frame {
  readonly nowMs: number
  /** The time until the next frame. */
  readonly frameMs: number
  readonly atUs: number
  readonly speed: number
}

/** The marks currently in flight. */
export class MessageFlights {
  #flights: readonly Flight[] = []

  /** Whether another animation frame is needed; some marks are stationary. */
  isMoving(nowMs: number): boolean {
    return this.#flights.some(({ endMs, mark }) => endMs > 0 && (nowMs < endMs || mark.endUs !== null))
  }

  /**
   * Staggers a frame's marks over the time until the next frame. A message sent long before `atUs` starts at its
   * current position. `speed` is run seconds per second.
   */
  add(marks: readonly MessageMark[], { nowMs, frameMs, atUs, speed }: Frame): void {
    const started = marks.map((mark, i): Flight => {
      const isLate = (atUs - mark.sentUs) / 1000 / speed > 2 * frameMs
      return isLate
        ? startFlight(mark, progressAt(mark, atUs), nowMs, speed)
        : startFlight(mark, 0, nowMs + (i / marks.length) * frameMs, speed)
    })
    this.#flights = [...this.#flights, ...started].slice(-flightsMax)
  }

  /** Updates messages whose outcome has become known. */
  update(marks: readonly MessageMark[], nowMs: number, speed: number): void {
    const updatedById = new Map(marks.map((mark) => [mark.id, mark]))
    this.#flights = this.#flights.map((flight) => {
      const mark = updatedById.get(flight.mark.id)
      if (mark === undefined) return flight
      // Continue from the displayed position.
      return startFlight(mark, displayedProgress(flight, nowMs), Math.max(nowMs, flight.startMs), speed)
    })
  }

  /** Pauses at `atUs`, with each mark at its message's position. */
  freeze(marks: readonly MessageMark[], atUs: number): void {
    this.#flights = marks.slice(-flightsMax).map((mark) => {
      const fraction = progressAt(mark, atUs)
      return { mark, startMs: 0, endMs: 0, from: fraction, to: fraction }
    })
  }

  /** Resumes the animation. */
  resume(nowMs: number, speed: number): void {
    this.#flights = this.#flights.map(({ mark, to }) => startFlight(mark, to, nowMs, speed))
  }

  clear(): void {
    this.#flights = []
  }

  draw(context: CanvasRenderingContext2D, nowMs: number, routeOf: RouteOf, style: FlightStyle): void {
    this.#flights = this.#flights.filter((flight) => !isOver(flight, nowMs))
    for (const flight of this.#flights) {
      const placement = placementOf(flight, nowMs, routeOf, style.radius)
      if (placement !== null) drawFlight(context, flight, placement, nowMs, style)
    }
  }

  /** The message whose mark is nearest to that point, if it is close enough for a click. */
  at(point: Point, nowMs: number, routeOf: RouteOf, radius: number): MessageMark | null {
    let [found, nearest]: [MessageMark | null, number] = [null, hitRadiusPx]
    for (const flight of this.#flights) {
      const placement = isOver(flight, nowMs) ? null : placementOf(flight, nowMs, routeOf, radius)
      const distance =
        placement === null ? Infinity : Math.hypot(placement.at.x - point.x, placement.at.y - point.y)
      if (distance < nearest) [found, nearest] = [flight.mark, distance]
    }
    return found
  }
}

/** The fraction of its route that a message has covered. */
function progressAt({ sentUs, endUs }: MessageMark, atUs: number): number {
  return endUs === null ? halfway : Math.min(1, (atUs - sentUs) / Math.max(1, endUs - sentUs))
}

/**
 * A message dropped by a partition (`cut`), by loss or by an intervention (`hand`) stops halfway. A message to a
 * crashed node stops at the receiver.
 */
function finalProgress({ endUs, fate }: MessageMark): number {
  return endUs === null || fate === 'cut' || fate === 'loss' || fate === 'hand' ? halfway : 1
}

function durationMs({ sentUs, endUs }: MessageMark, from: number, speed: number): number {
  const scaledMs = endUs === null ? 0 : (endUs - sentUs) / 1000 / speed
  return (1 - from) * Math.max(minFlightMs, scaledMs)
}

function startFlight(mark: MessageMark, from: number, nowMs: number, speed: number): Flight {
  const to = Math.max(from, finalProgress(mark))
  return { mark, startMs: nowMs, endMs: nowMs + durationMs(mark, from, speed), from, to }
}

function displayedProgress({ startMs, endMs, from, to }: Flight, nowMs: number): number {
  if (nowMs >= endMs) return to
  return from + (to - from) * Math.max(0, (nowMs - startMs) / (endMs - startMs))
}

/**
 * Paused marks stay, as do those without a known end. The others linger, because their outcome may be reported late.
 */
function isOver({ mark, endMs }: Flight, nowMs: number): boolean {
  if (endMs === 0 || mark.endUs === null) return false
  return nowMs >= endMs + (mark.fate === 'delivered' ? 0 : crossMs)
}

interface Placement {
  readonly at: Point
  /** The unit vector against the direction of travel. */
  readonly backward: Point
  readonly travelled: number
}

function placementOf(flight: Flight, nowMs: number, routeOf: RouteOf, radius: number): Placement | null {
  const route = nowMs < flight.startMs ? null : routeOf(flight.mark)
  if (route === null) return null
  const { from, to, control = interpolate(from, to, 0.5), path } = route
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1
  // The curve's parameter at a node's rim; near an end the curve moves twice as fast as its distance to the control point.
  const rimAt = (address: string, end: Point): number => {
    const speed = Math.max(length / 2, 2 * Math.hypot(control.x - end.x, control.y - end.y))
    return Math.min(0.45, (isClient(address) || path !== undefined ? 4 : radius + 10) / speed)
  }
  const start = rimAt(flight.mark.from, from)
  const travelled = displayedProgress(flight, nowMs) * (1 - start - rimAt(flight.mark.to, to))
  const pointAt = (fraction: number): Point =>
    path === undefined ? curvePoint(from, control, to, fraction) : pathPoint(path, fraction)
  const [at, ahead] = [pointAt(start + travelled), pointAt(start + travelled + 0.001)]
  const step = Math.hypot(ahead.x - at.x, ahead.y - at.y) || 1
  const [x, y] = [(ahead.x - at.x) / step, (ahead.y - at.y) / step]
  // Each direction keeps to its own side of the link.
  const sideOffsetPx = 4
  return {
    at: { x: at.x - y * sideOffsetPx, y: at.y + x * sideOffsetPx },
    backward: { x: -x, y: -y },
    travelled: travelled * length,
  }
}

function drawFlight(
  context: CanvasRenderingContext2D,
  { mark, endMs }: Flight,
  { at, backward, travelled }: Placement,
  nowMs: number,
  { colour, messages, selectedId }: FlightStyle,
): void {
  const { purpose, isAnswer } = purposeOf(messages, mark.type)
  const style = messageStyles[purpose]
  context.save()
  context.translate(at.x, at.y)
  const isLost = mark.fate !== null && mark.fate !== 'delivered'
  if (isLost && endMs > 0 && nowMs >= endMs) {
    context.globalAlpha = Math.max(0, 1 - (nowMs - endMs) / crossMs)
    drawCross(context, colour('fault'))
  } else {
    const tail = Math.min(26, travelled)
    context.strokeStyle = colour(style.colour)
    context.lineWidth = 2
    context.globalAlpha = 0.55
    context.beginPath()
    context.moveTo(0, 0)
    context.lineTo(backward.x * tail, backward.y * tail)
    context.stroke()
    context.globalAlpha = 1
    context.lineWidth = 1.6
    context.fillStyle = isAnswer ? colour('ground') : colour(style.colour)
    const outline = cachedPath(style.outline)
    context.fill(outline)
    context.stroke(outline)
  }
  if (mark.id === selectedId) drawRing(context, colour('text'))
  context.restore()
}

/** The cross of a lost message, centred on the origin. */
function drawCross(context: CanvasRenderingContext2D, colour: string): void {
  context.strokeStyle = colour
  context.lineWidth = 2
  context.beginPath()
  context.moveTo(-4, -4)
  context.lineTo(4, 4)
  context.moveTo(4, -4)
  context.lineTo(-4, 4)
  context.stroke()
}

/** The ring around the selected message. */
function drawRing(context: CanvasRenderingContext2D, colour: string): void {
  context.strokeStyle = colour
  context.lineWidth = 1.5
  context.setLineDash([3, 4])
  context.beginPath()
  context.arc(0, 0, 13, 0, 2 * Math.PI)
  context.stroke()
  context.setLineDash([])
}
