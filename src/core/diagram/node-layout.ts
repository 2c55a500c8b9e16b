/** Positions the nodes of the Cluster view. */
import type { LayoutHints } from '../model/display/layout-hints.ts'
import type { NodeId } from '../model/identity.ts'
import { boxAround, intersects, type Box, type LabelSide, type NodePosition, type Point } from './geometry.ts'
import { drawnGrouping, ungrouped, type Grouping } from './grouping.ts'
import {
  headingOnly,
  regionLayout,
  type ClusterLayout,
  type NodeSize,
  type Regions,
  type RegionStyle,
} from './region-layout.ts'

/** The area available to the cluster. */
export interface Area {
  readonly left: number
  readonly width: number
  readonly height: number
}

/** The margin for labels, which lie outside the ellipse. `bare` applies without labels. */
const marginPx = { x: 140, label: 82, bare: 48 }

/** This many nodes need the full width for their labels. */
const crowdedNodeCount = 8

export const ringLabel = { width: 84, height: 28, gap: 18 }

/** The height of a region's heading. */
export const headingPx = 32

const labelled = (radius: number, width: number, lines: number): RegionStyle['sizes'][number] => ({
  radius,
  label: { width, height: 14 * lines, gap: 12 },
  rowsMax: 2,
})

/** Labels lose width and then lines before nodes get small. */
const regionStyle: RegionStyle = {
  sizes: [
    labelled(26, 96, 3),
    labelled(22, 88, 3),
    labelled(18, 80, 3),
    labelled(18, 116, 2),
    labelled(16, 70, 3),
    labelled(18, 80, 2),
    labelled(16, 64, 2),
    labelled(15, 54, 2),
    labelled(15, 54, 1),
    ...[16, 13, 10, 7].map((radius) => ({ radius, label: { width: 0, height: 0, gap: 0 }, rowsMax: 12 })),
  ],
  footerPx: 0,
  rowGapPx: 16,
  headingPx,
  paddingPx: 3,
  gapPx: 18,
  lanePx: 9,
  growthPx: 130,
}

/** Regions are no higher than this, however high the view is. */
const regionHeightMax = 440

/**
 * Draws the groups in regions. Without groups it uses the protocol's formation or an ellipse, clockwise from the top,
 * or rows if their labels would overlap there.
 */
export function nodeLayout(
  ids: readonly NodeId[],
  area: Area,
  formation: LayoutHints = {},
  grouping: Grouping = ungrouped,
  asidePx: NonNullable<RegionStyle['asidePx']> = () => 0,
): ClusterLayout {
  const drawn = drawnGrouping(ids, grouping, formation)
  const height = Math.min(regionHeightMax, area.height - 6)
  const box = { left: area.left + 4, top: (area.height - height) / 2, width: area.width - 12, height }
  const grouped = drawn.groups.length > 1 ? regionLayout(drawn, box, { ...regionStyle, asidePx }) : null
  if (grouped !== null) return grouped
  const size = { radius: nodeRadius(ids.length, area.width, area.height), label: ringLabel }
  const positions = ringPositions(ids, area, formation)
  const boxes = [...positions.values()].flatMap((position) => nodeBoxes(position, size))
  const corner = { left: box.left, top: 0, height: headingPx, width: 170 }
  const width = Math.min(
    corner.width,
    ...boxes.filter((item) => intersects(item, corner)).map(({ left }) => left - box.left),
  )
  const ring = { positions, ...size, ...headingOnly(ids, drawn.heading, { ...corner, width }) }
  if (fitsWithoutOverlap(boxes, area)) return ring
  return (
    regionLayout(
      { ...drawn, groups: [{ members: ids, heading: drawn.heading }], links: null },
      box,
      regionStyle,
    ) ?? ring
  )
}

/** The bounds of a node's circle and, if it has one, of its label. */
export function nodeBoxes(position: NodePosition, { radius, label }: NodeSize): Box[] {
  const { x, y, labelSide, labelOffsetY = 0 } = position
  const { width, height } = label
  const distance = radius + label.gap
  const left = { left: x - distance - width, right: x + distance, above: x - width / 2, below: x - width / 2 }
  const beside = y + labelOffsetY - height / 2
  const top = { left: beside, right: beside, above: y - distance - height, below: y + distance }
  const labels = height === 0 ? [] : [{ left: left[labelSide], top: top[labelSide], width, height }]
  return [boxAround(position, radius), ...labels]
}

function fitsWithoutOverlap(boxes: readonly Box[], area: Area): boolean {
  return boxes.every(
    (box, i) =>
      box.left >= area.left &&
      box.left + box.width <= area.left + area.width &&
      box.top >= 0 &&
      box.top + box.height <= area.height &&
      !boxes.slice(i + 1).some((other) => intersects(box, other)),
  )
}

function ringPositions(
  ids: readonly NodeId[],
  area: Area,
  { middle }: LayoutHints,
): Map<NodeId, NodePosition> {
  const others = ids.filter((id) => id !== middle)
  if (middle === undefined || others.length < 3) return ellipseLayout(ids, area, angles(ids.length)).positions
  const { positions, centre } = ellipseLayout(others, area, anglesAround(others.length))
  return positions.set(middle, { ...centre, labelSide: 'below' })
}

/** Clockwise from the top. */
export function angles(count: number): number[] {
  return Array.from({ length: count }, (_, i) => -Math.PI / 2 + (2 * Math.PI * i) / count)
}

/**
 * Angles around a central node. An even count leaves a gap at the bottom, so that no link passes through the centre
 * and its label has room.
 */
function anglesAround(count: number): number[] {
  if (count % 2 === 1) return angles(count)
  const step = (2 * Math.PI * 5) / 6 / count
  return Array.from({ length: count }, (_, i) => -Math.PI / 2 + (i - (count - 1) / 2) * step)
}

function ellipseLayout(
  ids: readonly NodeId[],
  { left, width, height }: Area,
  nodeAngles: readonly number[],
): { readonly positions: Map<NodeId, NodePosition>; readonly centre: Point } {
  const sides = nodeAngles.map(sideOf)
  const top = sides.includes('above') ? marginPx.label : marginPx.bare
  const bottom = sides.includes('below') ? marginPx.label : marginPx.bare
  // If two nodes flank the top or bottom of the ellipse, neither reaches it.
  const sines = nodeAngles.map(Math.sin)
  const [up, down] = [Math.max(0.1, -Math.min(...sines)), Math.max(0.1, ...sines)]
  const ry = Math.max(20, (height - top - bottom) / (up + down))
  // On a phone the labels get less room, or the nodes would touch.
  const offsetX = Math.min(marginPx.x, 0.3 * width)
  const rx = Math.max(20, Math.min(width / 2 - offsetX, ry * (ids.length < crowdedNodeCount ? 2.2 : 4)))
  const centre = { x: left + width / 2, y: top + ry * up }
  const positions = new Map(
    nodeAngles.map((angle, i): [NodeId, NodePosition] => {
      const point = { x: centre.x + rx * Math.cos(angle), y: centre.y + ry * Math.sin(angle) }
      const isBeside = ids.length > crowdedNodeCount && (sides[i] === 'left' || sides[i] === 'right')
      const labelOffsetY = isBeside ? Math.round(10 * Math.sin(angle)) : 0
      return [ids[i]!, { ...point, labelSide: sides[i]!, labelOffsetY }]
    }),
  )
  return { positions, centre }
}

/** A label goes on the side that faces away from the other nodes. */
function sideOf(angle: number): LabelSide {
  const offsetX = Math.cos(angle)
  if (Math.abs(offsetX) < 0.2) return Math.sin(angle) < 0 ? 'above' : 'below'
  return offsetX < 0 ? 'left' : 'right'
}

/** Returns the radius of a node's circle, which is smaller when there are many nodes. */
function nodeRadius(count: number, width: number, height: number): number {
  const fittingRadius = Math.min(width, height * 1.4) / (count < 6 ? 14 : count * 2.2)
  return Math.round(Math.max(14, Math.min(32, fittingRadius)))
}

/** Whether two nodes rarely exchange messages: two leaves of a star, or members of different groups. */
export function isRarelyUsedLink({ middle, groups = [] }: LayoutHints, a: string, b: string): boolean {
  if (middle !== undefined) return a !== middle && b !== middle
  return groups.length > 0 && !groups.some(({ members }) => members.includes(a) && members.includes(b))
}

/** The links between two sides of a partition are not drawn one by one: a wall or an arrow stands for them. */
export function isDrawnLink({ regions }: Regions, a: NodeId, b: NodeId): boolean {
  return !regions.some(
    ({ outline, members }) => outline === 'cut' && members.includes(a) !== members.includes(b),
  )
}
