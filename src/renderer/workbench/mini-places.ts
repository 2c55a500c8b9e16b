import type { Point } from './node-layout.ts'

/** So many nodes have no room for names of 12 px in circles of 16. */
const crowded = 7

/** A node that is down has its name above it. */
const nameHeight = 14
/** What a node holds stands below it. */
export const valueHeight = 18

export interface MiniLayout {
  readonly places: readonly Point[]
  readonly radius: number
  /** Below 1 where neighbours would cover each other at their full size. */
  readonly scale: number
}

/** So wide a node's role and epoch are, beside it, and so high above the first one. */
const wordWidth = 92
const wordHeight = 44
/** Wider than this, for its height, a ring of nodes is none any more. */
const flatMost = 1.9

/** Nodes of a small picture on an ellipse, the first at the top. `hasWords`: there is room for words beside them. */
export function miniLayout(
  count: number,
  width: number,
  height: number,
  { hasValues = false, hasWords = false }: { readonly hasValues?: boolean; readonly hasWords?: boolean } = {},
): MiniLayout {
  const radius = count > crowded ? 12 : 16
  const below = hasValues ? valueHeight : 0
  const above = hasWords ? wordHeight : nameHeight
  const ry = (height - above - below) / 2 - radius - 8
  const widest = width / 2 - radius - 14
  const rx = hasWords ? Math.min(widest - wordWidth, ry * flatMost) : widest
  const places = Array.from({ length: count }, (_, i) => {
    const angle = -Math.PI / 2 + (2 * Math.PI * i) / count
    return {
      x: width / 2 + rx * Math.cos(angle),
      y: (height + above - below) / 2 + ry * Math.sin(angle),
    }
  })
  const gaps = places.slice(1).map(({ x, y }, i) => Math.hypot(x - places[i]!.x, y - places[i]!.y))
  return { places, radius, scale: Math.min(1, Math.min(...gaps) / (2 * radius + 2)) }
}

/** The point between two others at that share of the way. */
export function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share }
}
