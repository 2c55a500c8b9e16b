/** The chart's playhead: an upright line that is interrupted wherever it would strike through a label. */
import { textWidth } from '../../text/text-width.ts'
import { path, steps as pathCommands, type Box, type Content, type Markup } from './markup.ts'

/** The classes of `resultStyle` that set a size. */
const fontSizes: { readonly [name: string]: number } = { large: 13, title: 14, head: 15 }
const defaultFontSize = 12
/** The part of a label's height that lies below its baseline. */
const descent = 4

/** The boxes of a drawing's labels, from top to bottom. */
export function labelBoxes(drawing: Markup): Box[] {
  return labelsIn(drawing).sort((a, b) => a.y - b.y)
}

/** `labels` are in order from top to bottom. The line is drawn in segments, one above each label that it would cross. */
export function playheadLine(x: number, top: number, bottom: number, labels: readonly Box[]): Content {
  const crossed = labels.filter((box) => box.x <= x && x <= box.x + box.width && box.y < bottom)
  const segment = (fromY: number, untilY: number): string =>
    fromY < untilY ? pathCommands`M${x} ${fromY}V${untilY}` : ''
  let line = ''
  let nextY = top
  for (const { y, height } of crossed) {
    line += segment(nextY, y)
    nextY = Math.max(nextY, y + height)
  }
  return path('playhead', line + segment(nextY, bottom))
}

function labelsIn(markup: Markup | string): Box[] {
  if (typeof markup === 'string') return []
  const [text] = markup.children
  const isLabel = markup.tag === 'text' && typeof text === 'string'
  return isLabel ? [boxOf(text, markup.attributes)] : markup.children.flatMap(labelsIn)
}

function boxOf(text: string, { x, y, class: names = '' }: Markup['attributes']): Box {
  const classes = names.split(' ')
  const size = Math.max(defaultFontSize, ...classes.map((name) => fontSizes[name] ?? 0))
  const width = textWidth(text, { size, isBold: classes.includes('strong') || classes.includes('head') })
  return { x: Number(x) - anchorShare(classes) * width, y: Number(y) - size, width, height: size + descent }
}

/** The share of a label that lies before its position. */
function anchorShare(classes: readonly string[]): number {
  if (classes.includes('end')) return 1
  return classes.includes('middle') ? 0.5 : 0
}
