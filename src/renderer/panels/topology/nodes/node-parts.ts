/**
 * Finds room in the cluster's drawing for the parts that come and go: each node's badges and buttons, and the Heal button
 * on the wall between two sides of a partition. Each part tries a list of positions, and takes the best that is free.
 *
 * A node's `place` is its centre, with the boxes that the layout has reserved for its label and its button. A node's boxes
 * are relative to that centre, and `shifted(box, place)` puts one on the stage, the area of the whole drawing.
 */
import {
  boxAround,
  contains,
  intersects,
  padded,
  shifted,
  type Box,
} from '../../../../core/diagram/geometry.ts'
import { indents, reachOf, type NodePlace, type NodeSize } from '../../../../core/diagram/ring-layout.ts'
import { headingPx, nodeBoxes, type StageLayout } from '../../../../core/diagram/stage-layout.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import { smallBold, textWidth } from '../../../../core/text/text-width.ts'
import { labelRoom } from './node-label.ts'
import type { NodeLook } from './use-node-looks.ts'
import type { BadgeDisplay } from './use-node-status.ts'

/** The boxes of one node's parts, relative to its centre. */
export interface NodeParts {
  /** The button that is always visible: Crash, Restart or Resume. */
  readonly action: Box | null
  readonly badges: (Box & { readonly isCompact: boolean }) | null
  /** The row of fault buttons that appears while the pointer is on the node. */
  readonly moves: Box
}

export interface PlacedParts {
  readonly nodes: { readonly [node: NodeId]: NodeParts }
  /** The boxes of everything that is always shown: nodes with their words and parts, clients and headings. */
  readonly covered: readonly Box[]
  /** The labels and the buttons among them, which the arrows of a wait go around. */
  readonly avoided: readonly Box[]
}

type Size = Pick<Box, 'width' | 'height'>

/** Restart and Resume are longer words than Crash, so their button grows by this much on each side if there is room. */
const longerWordPx = 5
/** A badge is a small tag on a node, such as a lock. Its width grows in multiples of `step`. */
const badgePx = { height: 18, icon: 24, step: 12, widthMax: 170, textGap: 2, rimOverlap: 6 }
/**
 * The size of the row of fault buttons. A running node has four, or no Crash if that is always visible, and a crashed one has Restart and the menu, or only the
 * menu.
 */
const movesPx = { height: 24, running: 244, crash: 64, down: 116, menu: 28 }
const wallButtonSize = { width: 46, height: 24 }
/** The distance between the positions that a Heal button tries. */
const wallStepPx = 8
const clientPaddingPx = 4
/** The text of a region's heading, without the gap below it. */
const headingTextPx = headingPx - 8

/** Leaves out the badges whose text a large node already has in the second line of its label. */
export function shownBadges({ badges }: NodeLook, { isRoomy }: NodeSize): BadgeDisplay[] {
  return badges.filter(({ isInLine }) => !(isRoomy && isInLine))
}

/** The Heal button of each wall: at the lowest position that covers the least of the nodes. */
export function wallButtonBoxes({ walls, places, size }: StageLayout): Box[] {
  const taken = [...places.values()].flatMap((place) => nodeBoxes(place, size))
  return walls.map(({ left, top, height }) => {
    // The positions go up the wall, from one step above its foot to the regions' headings.
    const positionCount = Math.max(1, Math.floor((height - headingPx - wallButtonSize.height) / wallStepPx))
    const lowestTop = top + height - wallButtonSize.height - wallStepPx
    const boxes = Array.from({ length: positionCount }, (_, i) => ({
      ...wallButtonSize,
      left: left - wallButtonSize.width / 2,
      top: lowestTop - wallStepPx * i,
    }))
    return leastCovering(boxes, taken)
  })
}

/** Places the labels and permanent buttons first, then the badges, and last the buttons that appear under the pointer. */
export function placeParts(
  looks: ReadonlyMap<NodeId, NodeLook>,
  layout: StageLayout,
  { offersCrash, wallButtons }: { readonly offersCrash: boolean; readonly wallButtons: readonly Box[] },
): PlacedParts {
  const { size, bounds } = layout
  const nodes = [...layout.places].flatMap(([node, place]) => {
    const look = looks.get(node)
    if (look === undefined) return []
    const label = labelRoom(look, place, size)
    const action = actionBox(look, place, layout, offersCrash)
    const circle = boxAround({ x: 0, y: 0 }, reachOf(size))
    const labelAndAction = [label, action].filter((box) => box !== null)
    return { node, place, look, action, labelAndAction, ownBoxes: [circle, ...labelAndAction] }
  })
  const covered = [
    ...layout.clients.map((place) => padded(place, clientPaddingPx)),
    ...layout.regions.map((region) => ({ ...region, height: headingTextPx })),
    ...wallButtons,
    ...nodes.flatMap(({ ownBoxes, place }) => ownBoxes.map((box) => shifted(box, place))),
  ]
  const isFree = (box: Box): boolean => contains(bounds, box) && !covered.some((one) => intersects(box, one))

  // Each node's badges take their room at once, so that the next node's badges avoid them.
  const nodesWithBadges = nodes.map((item) => {
    const { look, place } = item
    const badges = badgesBox(look, place, size, (box) => isFree(shifted(box, place)))
    if (badges !== null) covered.push(shifted(badges, place))
    return { ...item, badges }
  })
  const parts = nodesWithBadges.map(({ node, look, place, action, badges, ownBoxes }) => {
    const ownWithBadges = badges === null ? ownBoxes : [...ownBoxes, badges]
    const moves = movesBox(movesSize(look, action), place, ownWithBadges, layout, covered)
    return [node, { action, badges, moves }] as const
  })
  const labelsAndActions = nodes.flatMap(({ labelAndAction, place }) =>
    labelAndAction.map((box) => shifted(box, place)),
  )
  return { nodes: Object.fromEntries(parts), covered, avoided: [...labelsAndActions, ...wallButtons] }
}

/** The box of Restart on a crashed node, of Resume on a paused one, or of Crash on the leader. */
function actionBox(
  { appearance }: NodeLook,
  place: NodePlace,
  { places }: StageLayout,
  offersCrash: boolean,
): Box | null {
  const { action } = place
  if (action === null) return null
  if (appearance === 'leader') return offersCrash ? action : null
  const isStopped = appearance === 'down' || appearance === 'paused'
  if (!isStopped) return null
  const widened = (box: Box): Box => ({
    ...box,
    left: box.left - longerWordPx,
    width: box.width + 2 * longerWordPx,
  })
  const wouldTouchNeighbour = [...places.values()].some(
    (other) =>
      other !== place &&
      other.action !== null &&
      intersects(shifted(widened(action), place), shifted(widened(other.action), other)),
  )
  return wouldTouchNeighbour ? action : widened(action)
}

/** Badges without room for their words show only their icons, and lie on the rim if even those have none. */
function badgesBox(
  look: NodeLook,
  place: NodePlace,
  size: NodeSize,
  isFree: (box: Box) => boolean,
): NodeParts['badges'] {
  const badges = shownBadges(look, size)
  if (badges.length === 0) return null
  const { height, icon, step, widthMax, textGap, rimOverlap } = badgePx
  const compact = { width: badges.length * icon, height, isCompact: true }
  const wordsPx = badges.reduce((sum, { text }) => sum + textWidth(text, smallBold) + textGap, 0)
  // A lease counts down in its badge, which should not move with every digit.
  const worded = { width: step * Math.ceil((compact.width + wordsPx) / step), height, isCompact: false }
  // Small nodes show only icons, except for a lock, whose text matters most.
  const mayShowWords = size.isRoomy || badges[0]!.icon === 'lock'
  const sizes = mayShowWords && worded.width <= widthMax ? [worded, compact] : [compact]
  const free = sizes.flatMap((one) => boxesAround(one, place, size)).find(isFree)
  return free ?? { ...compact, left: -compact.width / 2, top: size.radius - rimOverlap }
}

function movesSize({ appearance }: NodeLook, action: Box | null): Size {
  const { height, running, crash, down, menu } = movesPx
  const hasOwnButton = action !== null
  if (appearance !== 'down') return { width: hasOwnButton ? running - crash : running, height }
  return { width: hasOwnButton ? menu : down, height }
}

/**
 * The buttons touch their node's circle, or a part straight above or below it. They stay on the stage and clear of the
 * node's own parts, and cover as little as they can of the others.
 */
function movesBox(
  moves: Size,
  place: NodePlace,
  ownBoxes: readonly Box[],
  { size, bounds }: StageLayout,
  covered: readonly Box[],
): Box {
  const reach = reachOf(size)
  const inLine = ownBoxes.filter(({ left, width }) => left < 0 && left + width > 0)
  const tops = inLine.flatMap(({ top, height }) => [top + height + 1, top - moves.height - 1])
  const lefts = [-moves.width / 2, -reach, reach - moves.width]
  const aboveAndBelow = lefts.flatMap((left) => tops.map((top) => ({ ...moves, left, top })))
  const beside = [reach, -reach - moves.width].map((left) => ({ ...moves, left, top: -moves.height / 2 }))
  const withinWidth = (box: Box): Box => ({
    ...box,
    left: Math.max(0, Math.min(box.left, bounds.width - box.width)),
  })
  const candidates = [...aboveAndBelow, ...beside].map((box) => withinWidth(shifted(box, place)))
  const onStage = candidates.filter((box) => contains(bounds, box))
  const clear = onStage.filter((box) => !ownBoxes.some((part) => intersects(box, shifted(part, place))))
  // If no candidate meets both conditions, the second is dropped, and then the first.
  const preferred = [clear, onStage].find((boxes) => boxes.length > 0) ?? candidates
  const best = leastCovering(preferred, covered)
  return shifted(best, { x: -place.x, y: -place.y })
}

/** The places next to a node, best first: below and above its circle, beside it, and below and above its label. */
function boxesAround<S extends Size>(box: S, { label }: NodePlace, size: NodeSize): (S & Box)[] {
  const { width, height } = box
  const reach = reachOf(size)
  const atCircle = [
    { left: -width / 2, top: reach },
    { left: -width / 2, top: -reach - height },
    { left: reach, top: -height / 2 },
    { left: -reach - width, top: -height / 2 },
  ]
  if (label === null) return atCircle.map((corner) => ({ ...box, ...corner }))
  // The box is aligned as the label's text is. Its indent is 0 for left, 0.5 for centred and 1 for right.
  const left = label.left + indents[label.align] * (label.width - width)
  const atLabel = [label.top + label.height, label.top - height].map((top) => ({ left, top }))
  return [...atCircle, ...atLabel].map((corner) => ({ ...box, ...corner }))
}

/** The first of the boxes that cover the smallest area. */
function leastCovering(boxes: readonly Box[], taken: readonly Box[]): Box {
  const areas = boxes.map((box) => taken.reduce((sum, other) => sum + overlapArea(box, other), 0))
  return boxes[areas.indexOf(Math.min(...areas))]!
}

function overlapArea(a: Box, b: Box): number {
  const width = Math.min(a.left + a.width, b.left + b.width) - Math.max(a.left, b.left)
  const height = Math.min(a.top + a.height, b.top + b.height) - Math.max(a.top, b.top)
  return Math.max(0, width) * Math.max(0, height)
}
