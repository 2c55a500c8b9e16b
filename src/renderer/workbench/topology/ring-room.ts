/** Finds the space for the hash ring. */
import type { Point } from './node-layout.ts'

const gapPx = 12
const reachMax = 84

/** The circle between the nodes that does not touch them. Their labels lie outside. */
export function ringRoom(
  places: readonly Point[],
  radius: number,
): { readonly x: number; readonly y: number; readonly reach: number } {
  const x = places.reduce((sum, place) => sum + place.x, 0) / places.length
  const y = places.reduce((sum, place) => sum + place.y, 0) / places.length
  const nearest = Math.min(...places.map((place) => Math.hypot(place.x - x, place.y - y)))
  return { x, y, reach: Math.round(Math.min(reachMax, nearest - radius - gapPx)) }
}
