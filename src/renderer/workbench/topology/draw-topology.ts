/** Canvas layers of the Cluster view: partitions and node symbols. */
import type { NodeFrame } from '../../../contract/session.ts'
import { link, type Link } from '../../../core/fault/partition.ts'
import type { Point } from './node-layout.ts'
import { lookToken, nodeLook } from './node-look.ts'
import { partitionBoundary, type Segment } from './partition-boundary.ts'
import { doubtsAbout } from './suspicion.ts'

export interface Picture {
  readonly places: ReadonlyMap<string, Point>
  readonly radius: number
  readonly width: number
  readonly height: number
  readonly colour: (token: string) => string
}

/** The sides of a partition as tinted regions, with a boundary between nodes that cannot reach each other. */
export function drawSides(
  context: CanvasRenderingContext2D,
  sides: readonly (readonly string[])[],
  cut: ReadonlySet<Link>,
  picture: Picture,
): void {
  const { places, radius, colour } = picture
  const known = sides.map((side) => side.flatMap((node) => places.get(node) ?? []))
  known.forEach((points, i) => {
    if (points.length === 0) return
    context.beginPath()
    points.forEach((point, j) =>
      j === 0 ? context.moveTo(point.x, point.y) : context.lineTo(point.x, point.y),
    )
    context.closePath()
    context.lineJoin = 'round'
    context.lineCap = 'round'
    context.lineWidth = radius * 2 + 44
    context.strokeStyle = context.fillStyle = colour(`side-${Math.min(i, 2) + 1}`)
    // A single point has no outline to stroke.
    if (points.length === 1) context.arc(points[0]!.x, points[0]!.y, radius + 22, 0, 2 * Math.PI)
    else context.stroke()
    context.fill()
  })
  const areSeparated = (a: string, b: string): boolean => cut.has(link(a, b)) && cut.has(link(b, a))
  for (const segment of partitionBoundary(places, areSeparated, radius + 24))
    drawZigzag(context, segment, picture)
}

function drawZigzag(context: CanvasRenderingContext2D, [from, to]: Segment, { colour }: Picture): void {
  const length = Math.hypot(to.x - from.x, to.y - from.y)
  const along = { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
  const count = Math.ceil(length / 9)
  context.beginPath()
  for (let i = 0; i <= count; i++) {
    // Both ends lie on the segment, so that adjacent segments join.
    const jag = i === 0 || i === count ? 0 : i % 2 === 0 ? 4 : -4
    const t = (length * i) / count
    context.lineTo(from.x + along.x * t + along.y * jag, from.y + along.y * t - along.x * jag)
  }
  context.strokeStyle = colour('fault')
  context.lineWidth = 2
  context.lineJoin = 'miter'
  context.stroke()
}

/** Progress rings, the leader's star, crosses, pause bars, and the marks of blocked and suspected nodes. */
export function drawGlyphs(
  context: CanvasRenderingContext2D,
  ids: readonly string[],
  frames: readonly NodeFrame[],
  selected: string | null,
  picture: Picture,
): void {
  const { places, radius, colour } = picture
  const byNode = new Map(frames.map((frame) => [frame.node, frame]))
  for (const id of ids) {
    const place = places.get(id)
    if (place === undefined) continue
    const frame = byNode.get(id)
    const look = nodeLook(frame)
    context.save()
    context.translate(place.x, place.y)
    context.strokeStyle = context.fillStyle = colour(lookToken(look))
    if (frame?.view) drawRing(context, radius + 5, frame.view.progress, picture)
    if (look === 'leader') drawStar(context, 0, -radius * 0.52, radius * 0.2, colour('on-leader'))
    if (look === 'down') drawCross(context, radius * 0.42)
    if (look === 'paused') drawBars(context, radius * 0.4)
    if (look === 'blocked') drawBlocked(context, radius, picture)
    const doubts = doubtsAbout(id, frames)
    if (doubts.length > 0)
      drawEye(
        context,
        radius,
        doubts.some(({ state }) => state === 'dead'),
        picture,
      )
    if (selected === id) {
      context.beginPath()
      context.arc(0, 0, radius + 11, 0, 2 * Math.PI)
      context.setLineDash([3, 4])
      context.lineWidth = 1.5
      context.strokeStyle = colour('text')
      context.stroke()
    }
    context.restore()
  }
}

/** The committed share of a node's log. */
function drawRing(
  context: CanvasRenderingContext2D,
  radius: number,
  { decided, length }: { readonly decided: number; readonly length: number },
  { colour }: Picture,
): void {
  if (length <= 0) return
  context.lineWidth = 2
  context.beginPath()
  context.arc(0, 0, radius, 0, 2 * Math.PI)
  context.strokeStyle = colour('line')
  context.stroke()
  context.beginPath()
  context.arc(0, 0, radius, -Math.PI / 2, -Math.PI / 2 + 2 * Math.PI * Math.min(1, decided / length))
  context.strokeStyle = colour('text-soft')
  context.stroke()
}

function drawStar(context: CanvasRenderingContext2D, x: number, y: number, size: number, fill: string): void {
  context.beginPath()
  for (let i = 0; i < 10; i++) {
    const reach = i % 2 === 0 ? size : size * 0.42
    const angle = -Math.PI / 2 + (Math.PI * i) / 5
    context.lineTo(x + reach * Math.cos(angle), y + reach * Math.sin(angle))
  }
  context.closePath()
  context.fillStyle = fill
  context.fill()
}

function drawCross(context: CanvasRenderingContext2D, reach: number): void {
  context.lineWidth = 3
  context.lineCap = 'round'
  context.beginPath()
  context.moveTo(-reach, -reach)
  context.lineTo(reach, reach)
  context.moveTo(reach, -reach)
  context.lineTo(-reach, reach)
  context.stroke()
}

function drawBars(context: CanvasRenderingContext2D, reach: number): void {
  const width = reach * 0.5
  context.fillRect(-reach * 0.85, -reach, width, reach * 2)
  context.fillRect(reach * 0.85 - width, -reach, width, reach * 2)
}

function drawBlocked(context: CanvasRenderingContext2D, radius: number, { colour }: Picture): void {
  context.save()
  context.translate(radius * 0.75, -radius * 0.75)
  context.beginPath()
  context.arc(0, 0, 8, 0, 2 * Math.PI)
  context.fill()
  context.fillStyle = colour('ground')
  context.fillRect(-4.5, -1.5, 9, 3)
  context.restore()
}

/** An eye marks a suspected node. It is struck out once another node declares it dead. */
function drawEye(
  context: CanvasRenderingContext2D,
  radius: number,
  isDead: boolean,
  { colour }: Picture,
): void {
  context.save()
  context.translate(-radius * 0.8, -radius * 0.8)
  context.beginPath()
  context.ellipse(0, 0, 10, 8, 0, 0, 2 * Math.PI)
  context.fillStyle = colour('ground')
  context.fill()
  context.strokeStyle = context.fillStyle = colour('state-blocked')
  context.lineWidth = 1.5
  context.beginPath()
  context.moveTo(-8, 0)
  context.quadraticCurveTo(0, -9, 8, 0)
  context.quadraticCurveTo(0, 9, -8, 0)
  context.stroke()
  context.beginPath()
  context.arc(0, 0, 2.6, 0, 2 * Math.PI)
  context.fill()
  if (isDead) {
    context.beginPath()
    context.moveTo(-7, 6)
    context.lineTo(7, -6)
    context.stroke()
  }
  context.restore()
}
