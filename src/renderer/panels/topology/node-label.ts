/** Fits a node's words into the room of its label. */
import { boxAround, intersects, shifted, type Box } from '../../../core/diagram/geometry.ts'
import {
  indents,
  reachOf,
  usualLabelPx,
  type NodePlace,
  type NodeSize,
} from '../../../core/diagram/ring-layout.ts'
import { textWidth } from '../../../core/text/text-width.ts'
import type { NodeLook } from './use-node-looks.ts'

export interface FittedLabel {
  readonly role: string
  readonly rolePx: number
  readonly line: string
  readonly addition: string
  readonly linePx: number
  /** Whether each vote is there. Empty if there are none, or too many to count at a glance. */
  readonly dots: readonly boolean[]
  /** The votes in figures, in place of dots. */
  readonly count: string
  readonly width: number
}

const fontPxMin = 12
const linePx = 13
const dotsMax = 5
const dotPx = 13
/** Badges that are wider than this show only their icons. */
const badgesPxMax = 130

/** A label of one line says of a node that does not run only that. */
export function fittedLabel(
  { role, line, addition, tally, appearance, status }: NodeLook,
  size: NodeSize,
): FittedLabel {
  const isStopped = appearance === 'down' || appearance === 'paused'
  const title = (!size.isRoomy && isStopped) || role === '' ? status : role
  const shown = size.isRoomy ? tally : null
  const hasDots = shown !== null && shown.needed <= dotsMax
  const dots = hasDots ? Array.from({ length: shown.needed }, (_, i) => i < shown.count) : []
  const count = shown === null || hasDots ? '' : `${shown.count}/${shown.needed}`
  const tallyPx = shown === null ? 0 : 4 + dots.length * dotPx + textWidth(count, { size: linePx })
  const [second, third] = size.isRoomy ? [line, addition] : ['', '']
  const roleEm = textWidth(title, { size: 1, isBold: true })
  const lineEm = Math.max(textWidth(second, { size: 1 }), textWidth(third, { size: 1 }))
  const fitting = (em: number, room: number, px: number): number =>
    Math.max(fontPxMin, Math.min(px, Math.floor(room / em)))
  const fonts = {
    rolePx: fitting(roleEm, size.label.width, size.rolePx),
    linePx: fitting(lineEm, size.label.width - tallyPx, linePx),
  }
  const width = Math.min(size.label.width, Math.max(roleEm * fonts.rolePx, lineEm * fonts.linePx + tallyPx))
  return { role: title, line: second, addition: third, dots, count, ...fonts, width }
}

export function hasCompactBadges({ badges }: NodeLook, { isRoomy }: NodeSize): boolean {
  const px = badges.reduce(
    (sum, { text }) => sum + 26 + textWidth(text, { size: fontPxMin, isBold: true }),
    0,
  )
  return !isRoomy || px > badgesPxMax
}

/** Whether the node's button is there without the pointer or the focus. */
export function showsAction({ appearance }: NodeLook, { action }: NodePlace): boolean {
  return action !== null && (appearance === 'down' || appearance === 'paused' || appearance === 'leader')
}

/** Restart and Resume take this much of the gap on either side of the button. */
const longerWordPx = 5
const movesSize = { width: 224, height: 24 }

/** The box of that button, from the node's centre; null if it is not there. */
export function actionBox(look: NodeLook, place: NodePlace): Box | null {
  if (!showsAction(look, place)) return null
  const [box, px] = [place.action!, look.appearance === 'leader' ? 0 : longerWordPx]
  return { ...box, left: box.left - px, width: box.width + 2 * px }
}

/** The badges lie on the lower rim, or on the upper one if the node's button is in their way. */
export function badgesBox(look: NodeLook, place: NodePlace, { radius }: NodeSize): Box {
  const lower = { left: -badgesPxMax / 2, top: radius - 8, width: badgesPxMax, height: 18 }
  const action = actionBox(look, place)
  return action !== null && intersects(action, lower) ? { ...lower, top: -radius - 10 } : lower
}

/** The buttons that appear under the pointer: next to the circle, within the stage, and clear of the node's own button and label. */
export function movesBox(look: NodeLook, place: NodePlace, size: NodeSize, stage: Box): Box {
  const { width, height } = movesSize
  const left = Math.max(-place.x, Math.min(-width / 2, stage.width - place.x - width))
  const [reach, action] = [reachOf(size) + 2, actionBox(look, place)]
  const tops = [
    -reach - height,
    reach,
    ...(action === null ? [] : [action.top - height - 1, action.top + action.height + 1]),
  ]
  const boxes = tops.map((top) => ({ left, top, width, height }))
  const isFree = (box: Box): boolean =>
    place.y + box.top >= 0 &&
    place.y + box.top + height <= stage.height &&
    !intersects(box, boxAround({ x: 0, y: 0 }, size.radius)) &&
    !(action && intersects(action, box))
  const free = boxes.filter(isFree)
  return (
    boxes.slice(0, 2).find((box) => isFree(box) && !(place.label && intersects(place.label, box))) ??
    free[0] ??
    boxes[0]!
  )
}

/** The part of the stage that a node's words cover. */
export function wordsBox(look: NodeLook, place: NodePlace, size: NodeSize): Box | null {
  const { label } = place
  if (label === null) return null
  const { width } = fittedLabel(look, size)
  return shifted({ ...label, left: label.left + indents[label.align] * (label.width - width), width }, place)
}

/** The parts of the stage that a node covers, or will with a slightly longer label. */
export function coveredBy(look: NodeLook, place: NodePlace, size: NodeSize): Box[] {
  const { label, action } = place
  const width = Math.min(
    size.label.width,
    24 * Math.ceil(Math.max(usualLabelPx, fittedLabel(look, size).width) / 24),
  )
  const indent = label === null ? 0 : indents[label.align] * (label.width - width)
  return [
    boxAround({ x: 0, y: 0 }, reachOf(size) + 2),
    ...(label === null ? [] : [{ ...label, left: label.left + indent, width }]),
    ...(showsAction(look, place) ? [action!] : []),
    ...(look.badges.length === 0 ? [] : [badgesBox(look, place, size)]),
  ].map((box) => shifted(box, place))
}
