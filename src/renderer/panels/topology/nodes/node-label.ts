/** Fits a node's words into the room of its label. */
import { shifted, type Box } from '../../../../core/diagram/geometry.ts'
import { indents, usualLabelPx, type NodePlace, type NodeSize } from '../../../../core/diagram/ring-layout.ts'
import { textWidth } from '../../../../core/text/text-width.ts'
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

/** The part of the stage that a node's words cover. */
export function wordsBox(look: NodeLook, place: NodePlace, size: NodeSize): Box | null {
  const { label } = place
  if (label === null) return null
  const { width } = fittedLabel(look, size)
  return shifted({ ...label, left: label.left + indents[label.align] * (label.width - width), width }, place)
}

/** The part of its label, from the node's centre, that a node's words cover, or will if they get slightly longer. */
export function labelRoom(look: NodeLook, { label }: NodePlace, size: NodeSize): Box | null {
  if (label === null) return null
  const wordsPx = Math.max(usualLabelPx, fittedLabel(look, size).width)
  const width = Math.min(size.label.width, 24 * Math.ceil(wordsPx / 24))
  return { ...label, left: label.left + indents[label.align] * (label.width - width), width }
}
