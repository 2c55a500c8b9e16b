/** Positions the nodes of the Cluster view. */
import type { Formation } from '../../../core/model/formation.ts'
import type { NodeId } from '../../../core/model/identity.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

export type WordsSide = 'above' | 'below' | 'left' | 'right'

/** A node's position and the side of its label. */
export interface NodePlace extends Point {
  readonly words: WordsSide
  /** A vertical offset that keeps the label clear of close neighbours. */
  readonly wordsDown?: number
}

/** The area available to the cluster. */
export interface Room {
  readonly left: number
  readonly width: number
  readonly height: number
}

export interface GroupFrame extends Room {
  readonly name: string
  readonly top: number
}

export interface Layout {
  readonly places: ReadonlyMap<NodeId, NodePlace>
  /** The frames around groups of nodes. */
  readonly frames: readonly GroupFrame[]
  /** The radius of a node's circle. */
  readonly radius: number
}

/** The margin for labels, which lie outside the ellipse. `bare` applies without labels. */
const marginPx = { x: 140, words: 82, bare: 48 }

/** This many nodes need the full width for their labels. */
const crowded = 8

/** The size of a group, including its labels. */
const groupPx = { width: 176, height: 230 }

/** Uses the protocol's formation, or else an ellipse, clockwise from the top. */
export function nodeLayout(ids: readonly NodeId[], room: Room, { middle, groups }: Formation = {}): Layout {
  if (groups !== undefined && groupsFit(ids, groups, room)) return inGroups(groups, room)
  const radius = nodeRadius(ids.length, room.width, room.height)
  const others = ids.filter((id) => id !== middle)
  if (middle === undefined || others.length < 3)
    return { places: onEllipse(ids, room, angles(ids.length)).places, frames: [], radius }
  const { places, centre } = onEllipse(others, room, anglesAround(others.length))
  places.set(middle, { ...centre, words: 'below' })
  return { places, frames: [], radius }
}

/** Clockwise from the top. */
export function angles(count: number): number[] {
  return Array.from({ length: count }, (_, i) => -Math.PI / 2 + (2 * Math.PI * i) / count)
}

/**
 * Angles around a central node. An even count leaves a gap at the bottom, so that no link passes through the centre
 * and its label has room.
 */
export function anglesAround(count: number): number[] {
  if (count % 2 === 1) return angles(count)
  const step = (2 * Math.PI * 5) / 6 / count
  return Array.from({ length: count }, (_, i) => -Math.PI / 2 + (i - (count - 1) / 2) * step)
}

function onEllipse(
  ids: readonly NodeId[],
  { left, width, height }: Room,
  at: readonly number[],
): { readonly places: Map<NodeId, NodePlace>; readonly centre: Point } {
  const sides = at.map(sideOf)
  const top = sides.includes('above') ? marginPx.words : marginPx.bare
  const bottom = sides.includes('below') ? marginPx.words : marginPx.bare
  // If two nodes flank the top or bottom of the ellipse, neither reaches it.
  const sines = at.map(Math.sin)
  const [up, down] = [Math.max(0.1, -Math.min(...sines)), Math.max(0.1, ...sines)]
  const ry = Math.max(20, (height - top - bottom) / (up + down))
  // On a phone the labels get less room, or the nodes would touch.
  const aside = Math.min(marginPx.x, 0.3 * width)
  const rx = Math.max(20, Math.min(width / 2 - aside, ry * (ids.length < crowded ? 2.2 : 4)))
  const centre = { x: left + width / 2, y: top + ry * up }
  const places = new Map(
    at.map((angle, i): [NodeId, NodePlace] => {
      const point = { x: centre.x + rx * Math.cos(angle), y: centre.y + ry * Math.sin(angle) }
      const isBeside = ids.length > crowded && (sides[i] === 'left' || sides[i] === 'right')
      const wordsDown = isBeside ? Math.round(10 * Math.sin(angle)) : 0
      return [ids[i]!, { ...point, words: sides[i]!, wordsDown }]
    }),
  )
  return { places, centre }
}

/** A label goes on the side that faces away from the other nodes. */
function sideOf(angle: number): WordsSide {
  const aside = Math.cos(angle)
  if (Math.abs(aside) < 0.2) return Math.sin(angle) < 0 ? 'above' : 'below'
  return aside < 0 ? 'left' : 'right'
}

type Groups = NonNullable<Formation['groups']>

/** Whether the groups can be drawn as triangles side by side: they partition the nodes, at most three each. */
export function areDrawable(ids: readonly NodeId[], groups: Groups): boolean {
  const members = groups.flatMap((group) => group.members)
  const isParted = members.length === ids.length && new Set(members).size === ids.length
  const isSmall = groups.every((group) => group.members.length <= 3)
  return isParted && isSmall
}

function groupsFit(ids: readonly NodeId[], groups: Groups, { width, height }: Room): boolean {
  return areDrawable(ids, groups) && groups.length * groupPx.width <= width && height >= groupPx.height
}

/** Groups side by side: one node above two, with labels on the outer sides. */
function inGroups(groups: Groups, { left, width, height }: Room): Layout {
  const radius = 24
  const each = Math.min(260, (width - 32) / groups.length)
  const start = left + (width - each * groups.length) / 2
  const top = Math.max(12, height / 2 - 150)
  const tall = height - 2 * top
  const places = new Map<NodeId, NodePlace>()
  const frames = groups.map(({ name, members }, i): GroupFrame => {
    const x = start + (i + 0.5) * each
    const [upper, lower] = [top + 82, top + tall - 76]
    const aside = each / 2 - 54
    const spots: NodePlace[] = [
      { x, y: upper, words: 'above' },
      { x: x + aside, y: lower, words: 'below' },
      { x: x - aside, y: lower, words: 'below' },
    ]
    members.forEach((node, place) => places.set(node, spots[place]!))
    return { name, left: start + i * each + 4, top, width: each - 8, height: tall }
  })
  return { places, frames, radius }
}

/** Smaller when there are many nodes. */
function nodeRadius(count: number, width: number, height: number): number {
  const room = Math.min(width, height * 1.4) / (count < 6 ? 14 : count * 2.2)
  return Math.round(Math.max(14, Math.min(32, room)))
}

/** Whether two nodes rarely exchange messages: two leaves of a star, or members of different groups. */
export function isFar({ middle, groups = [] }: Formation, a: string, b: string): boolean {
  if (middle !== undefined) return a !== middle && b !== middle
  return groups.length > 0 && !groups.some(({ members }) => members.includes(a) && members.includes(b))
}
