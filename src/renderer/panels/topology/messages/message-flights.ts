/** Animates the messages of the Cluster view. */
import type { MessageMark } from '../../../../contract/session.ts'
import { curvePoint, distance, type Point } from '../../../../core/diagram/geometry.ts'
import { isClient } from '../../../../core/model/identity.ts'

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
const crossMs = 400
const flightsMax = 160
const halfway = 0.5
/** A message that takes longer than the previous one on its link waits here, before its receiver. */
const almostThere = 0.85
/** Without animation, a mark stands here. It is before halfway, so that a response does not cover its request. */
const fixedProgress = 0.35
const hitRadiusPx = 14
/** An arrowhead's centre stays this far from the rims. */
const clearancePx = 9

/** The path of a message: a quadratic Bézier curve between two centres. The numbers are values of its parameter. */
export interface Route {
  readonly from: Point
  readonly to: Point
  readonly control: Point
  /** At the rims of the sender and the receiver. */
  readonly start: number
  readonly end: number
  /** At the edge of the sender's side, if the two are on different sides of a partition. */
  readonly wall?: number
}
export type RouteOf = (mark: Pick<MessageMark, 'from' | 'to'>) => Route | null

/** A mark on the stage. */
export interface PlacedMark {
  readonly mark: MessageMark
  readonly route: Route
  readonly at: Point
  /** The unit vector of its travel. */
  readonly heading: Point
  /** Once it is lost, the opacity of its cross; null before. */
  readonly cross: number | null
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
  /** The latest delivery's duration by link. A live run reports a message's end only once it has come. */
  readonly #latenciesUs = new Map<string, number>()
  #latencyUs = 0
  readonly #isAnimated: () => boolean

  /** While `isAnimated` is false, a mark of a playing run has a fixed place on its route. */
  constructor(isAnimated: () => boolean = () => true) {
    this.#isAnimated = isAnimated
  }

  /** Whether another animation frame is needed; some marks are stationary. */
  isMoving(nowMs: number): boolean {
    return this.#flights.some(({ endMs, mark }) => endMs > 0 && (nowMs < endMs || mark.endUs !== null))
  }

  /**
   * Staggers a frame's marks over the time until the next frame. A message sent long before `atUs` starts at its
   * current position. `speed` is run seconds per second.
   */
  add(marks: readonly MessageMark[], { nowMs, frameMs, atUs, speed }: Frame): void {
    this.learn(marks)
    const started = marks.map((mark, i): Flight => {
      const isLate = (atUs - mark.sentUs) / 1000 / speed > 2 * frameMs && (mark.endUs ?? Infinity) > atUs
      return isLate
        ? this.#start(mark, this.#progressAt(mark, atUs), nowMs, speed)
        : this.#start(mark, 0, nowMs + (i / marks.length) * frameMs, speed)
    })
    this.#flights = [...this.#flights, ...started].slice(-flightsMax)
  }

  /** Notes how long the delivered ones of these messages took. */
  learn(marks: readonly MessageMark[]): void {
    for (const { from, to, sentUs, endUs, fate } of marks)
      if (fate === 'delivered') this.#latenciesUs.set(`${from} ${to}`, (this.#latencyUs = endUs! - sentUs))
  }

  /** Updates messages whose outcome has become known. */
  update(marks: readonly MessageMark[], nowMs: number, speed: number): void {
    this.learn(marks)
    const updatedById = new Map(marks.map((mark) => [mark.id, mark]))
    this.#flights = this.#flights.map((flight) => {
      const mark = updatedById.get(flight.mark.id)
      if (mark === undefined) return flight
      // It continues from the displayed position, and hurries if it has arrived already.
      const pace = mark.fate === null ? speed : Infinity
      return this.#start(mark, displayedProgress(flight, nowMs), Math.max(nowMs, flight.startMs), pace)
    })
  }

  /** Pauses at `atUs`, with each mark at its message's position. */
  freeze(marks: readonly MessageMark[], atUs: number): void {
    this.#flights = marks.slice(-flightsMax).map((mark) => {
      const fraction = this.#progressAt(mark, atUs)
      return { mark, startMs: 0, endMs: 0, from: fraction, to: fraction }
    })
  }

  /** Resumes the animation. */
  resume(nowMs: number, speed: number): void {
    this.#flights = this.#flights.map(({ mark, to }) => this.#start(mark, to, nowMs, speed))
  }

  clear(): void {
    this.#flights = []
  }

  /** The marks that are on the stage at that time. A client's latest message ends its earlier ones. */
  placed(nowMs: number, routeOf: RouteOf): PlacedMark[] {
    const latest = new Map<string | null, number>()
    for (const { mark, startMs } of this.#flights)
      if (startMs <= nowMs) latest.set(clientOf(mark), Math.max(mark.seq, latest.get(clientOf(mark)) ?? 0))
    latest.delete(null)
    this.#flights = this.#flights.filter(
      (flight) => !isOver(flight, nowMs) && flight.mark.seq >= (latest.get(clientOf(flight.mark)) ?? 0),
    )
    return this.#flights.flatMap((flight) => placementOf(flight, nowMs, routeOf, this.#isAnimated()) ?? [])
  }

  /** The message whose mark is nearest to that point, if it is close enough for a click. */
  at(point: Point, nowMs: number, routeOf: RouteOf): MessageMark | null {
    const [nearest] = this.placed(nowMs, routeOf)
      .filter(({ at }) => distance(at, point) < hitRadiusPx)
      .sort((a, b) => distance(a.at, point) - distance(b.at, point))
    return nearest?.mark ?? null
  }

  #durationUs({ from, to, sentUs, endUs }: MessageMark): number {
    return endUs === null ? (this.#latenciesUs.get(`${from} ${to}`) ?? this.#latencyUs) : endUs - sentUs
  }

  /** The fraction of its route that a message has covered. */
  #progressAt(mark: MessageMark, atUs: number): number {
    const durationUs = this.#durationUs(mark)
    if (mark.endUs === null && durationUs === 0) return halfway
    return Math.max(0, Math.min(finalProgress(mark), (atUs - mark.sentUs) / Math.max(1, durationUs)))
  }

  #start(mark: MessageMark, from: number, nowMs: number, speed: number): Flight {
    const to = Math.max(from, finalProgress(mark))
    const wholeMs = Math.max(minFlightMs, this.#durationUs(mark) / 1000 / speed)
    return {
      mark,
      startMs: nowMs,
      endMs: nowMs + ((mark.endUs === null ? to : 1) - from) * wholeMs,
      from,
      to,
    }
  }
}

/** Null for a message between nodes. */
export function clientOf({ from, to }: MessageMark): string | null {
  return isClient(from) ? from : isClient(to) ? to : null
}

/**
 * A message dropped by a partition (`cut`), by loss or by an intervention (`hand`) stops halfway. A message to a
 * crashed node stops at the receiver.
 */
function finalProgress({ endUs, fate }: MessageMark): number {
  if (endUs === null) return almostThere
  return fate === 'cut' || fate === 'loss' || fate === 'hand' ? halfway : 1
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

function placementOf(
  flight: Flight,
  nowMs: number,
  routeOf: RouteOf,
  isAnimated: boolean,
): PlacedMark | null {
  const { mark, startMs, endMs } = flight
  const route = nowMs < startMs ? null : routeOf(mark)
  if (route === null) return null
  const { from, to, control, wall } = route
  const clearance = Math.min(0.2, clearancePx / (distance(from, to) || 1))
  const [start, end] = [route.start + clearance, route.end - clearance]
  const isPaused = endMs === 0
  const isLost = mark.fate !== null && mark.fate !== 'delivered' && !isPaused && nowMs >= endMs
  const progress = isAnimated || isPaused || isLost ? displayedProgress(flight, nowMs) : fixedProgress
  // Halfway is at the wall for a message that the partition drops.
  const t =
    wall !== undefined && mark.fate === 'cut'
      ? start + (wall - start) * Math.min(1, progress / halfway)
      : start + (end - start) * progress
  const [at, ahead] = [curvePoint(from, control, to, t), curvePoint(from, control, to, t + 0.001)]
  const step = distance(at, ahead) || 1
  return {
    mark,
    route,
    at,
    heading: { x: (ahead.x - at.x) / step, y: (ahead.y - at.y) / step },
    cross: isLost ? Math.max(0, 1 - (nowMs - endMs) / crossMs) : null,
  }
}
