/**
 * Routes a client's messages and the arrows of a wait around nodes and labels. A route is a quadratic Bézier curve, so it
 * is given by its control point. Several control points are tried, and the cheapest curve wins.
 */
import {
  curvePoint,
  distance,
  lengthWithin,
  shifted,
  type Box,
  type Point,
} from '../../../../core/diagram/geometry.ts'
import type { StageLayout } from '../../../../core/diagram/stage-layout.ts'

/** Sideways offsets of the control point to try, straightest first. */
const bendsPx = [0, ...Array.from({ length: 12 }, (_, i) => 24 * (i + 1)).flatMap((px) => [-px, px])]
/** The positions of the control point to try, as fractions of the way from start to end. */
const controlFractions = [0.5, 0.8]
const sampleCount = 32
/** The distances that a curve keeps from a node, and from the top and bottom of the stage. */
const clearancePx = { node: 10, edge: 4 }
/** A pixel of bend costs 1. */
const costs = {
  /** For each sample point that is too close to a node or an edge. */
  blockedPoint: 1000,
  /** For each pixel of a message's way through a label. */
  labelPx: 1,
  /** For each pixel inside an `avoided` box. A bold arrow hides more of a text than a message does. */
  avoidedPx: 4,
}

/**
 * Returns the control point of the straightest curve that avoids the nodes between its ends. If it can, the curve also
 * avoids the boxes in `avoided`, which by default are the nodes' labels.
 */
export function routeTo(
  from: Point,
  to: Point,
  { places, size, bounds }: StageLayout,
  avoided?: readonly Box[],
): Point {
  const others = [...places.values()].filter((place) => place !== from && place !== to)
  const labels = [...places.values()].flatMap((place) =>
    place.label === null ? [] : [shifted(place.label, place)],
  )
  const costPerCrossedPx = avoided === undefined ? costs.labelPx : costs.avoidedPx

  function isBlocked(point: Point): boolean {
    const isAtEdge = point.y < clearancePx.edge || point.y > bounds.height - clearancePx.edge
    return isAtEdge || others.some((other) => distance(point, other) < size.radius + clearancePx.node)
  }

  function collisionCost(control: Point): number {
    const points = curvePoints(from, control, to, sampleCount)
    const crossedPx = lengthInside(points, avoided ?? labels)
    return costs.blockedPoint * points.filter(isBlocked).length + costPerCrossedPx * crossedPx
  }

  let best = { control: from, cost: Infinity }
  for (const bendPx of bendsPx) {
    // The bends only grow, so no later curve can be cheaper.
    if (Math.abs(bendPx) >= best.cost) break
    for (const fraction of controlFractions) {
      const control = controlPoint(from, to, fraction, bendPx)
      const cost = collisionCost(control) + Math.abs(bendPx)
      if (cost < best.cost) best = { control, cost }
    }
  }
  return best.control
}

/** The curve as a line of `segmentCount` straight segments. */
export function curvePoints(from: Point, control: Point, to: Point, segmentCount: number): Point[] {
  return Array.from({ length: segmentCount + 1 }, (_, i) => curvePoint(from, control, to, i / segmentCount))
}

/** The point at that fraction of the straight way, moved sideways by `bendPx`. */
function controlPoint(from: Point, to: Point, fraction: number, bendPx: number): Point {
  const length = distance(from, to) || 1
  const normal = { x: (from.y - to.y) / length, y: (to.x - from.x) / length }
  return {
    x: from.x + (to.x - from.x) * fraction + normal.x * bendPx,
    y: from.y + (to.y - from.y) * fraction + normal.y * bendPx,
  }
}

/** The length of the line through `points` that lies inside the boxes. */
function lengthInside(points: readonly Point[], boxes: readonly Box[]): number {
  let lengthPx = 0
  for (let i = 1; i < points.length; i++)
    for (const box of boxes) lengthPx += lengthWithin([points[i - 1]!, points[i]!], box)
  return lengthPx
}
