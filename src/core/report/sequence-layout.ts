/** The geometry of a sequence diagram, in pixels, for the report's SVG and for the app. */
import type { Address } from '../model/identity.ts'
import { laneLabel, stepEffects, stepGaps, stepLabel, stepTime } from '../narrative/sequence/sequence-text.ts'
import type { Sequence, Step } from '../narrative/sequence/sequence.ts'
import { timeDigitsOf } from '../text/argument-types.ts'
import type { Language } from '../text/language.ts'
import { textWidth } from '../text/text-width.ts'

export interface SequenceLayout {
  readonly width: number
  readonly height: number
  /** A lane's name is centred at `x`, above `laneTop`. */
  readonly lanes: readonly { readonly id: Address; readonly x: number }[]
  readonly laneTop: number
  readonly lineHeight: number
  readonly rows: readonly SequenceRow[]
}

/** Texts are left-aligned, in a monospaced font of 11 pixels. */
export interface SequenceRow {
  readonly step: Step
  readonly top: number
  readonly height: number
  /** The height of the arrow or dot, and the baseline of the first effect. */
  readonly y: number
  readonly label: string
  /** The label in lines that fit over the lanes. The first has its baseline at `labelY`. */
  readonly labelLines: readonly string[]
  readonly labelX: number
  readonly labelY: number
  /** One line each. */
  readonly effects: readonly string[]
  readonly effectsX: number
  /** The arrow of a lost message stops short of its lane. */
  readonly arrow: {
    readonly x1: number
    readonly x2: number
    readonly y2: number
  } | null
  /** The lane of a step that has no arrow; null for a fault of the network. */
  readonly dotX: number | null
  /** The step's time, if it is the first, is marked or follows idle time. */
  readonly time: string | null
  /** The marks of steps that are left out above or below this one. */
  readonly gaps: readonly { readonly text: string; readonly x: number; readonly y: number }[]
}

/** Slightly larger than the drawn font, because a report falls back on whichever monospaced font its reader has. */
const font = { size: 11.1, isMono: true }
const lineHeight = 14
const gapHeight = 22
const laneTop = 24
/** The room for a step's number and its time to the millisecond. */
const gutterMin = 96
const lanesWidthDefault = 440
const laneGapDefault = 56
const effectsWidthDefault = 300

/** Within a `widthMax` that is narrow, texts wrap earlier. Many lanes may still exceed it. */
export function layoutSequence(sequence: Sequence, language: Language, widthMax = Infinity): SequenceLayout {
  const { lanes: ids, steps } = sequence
  const gutter = gutterMin + Math.ceil(widthOf('0') * (timeDigitsOf(sequence.sentence) - 3))
  const scale = Math.max(
    0.6,
    Math.min(1, (widthMax - gutter - 12) / (lanesWidthDefault + effectsWidthDefault)),
  )
  const effectsWidth = Math.floor(scale * effectsWidthDefault)
  const lanesWidth = Math.floor(scale * Math.max(lanesWidthDefault, laneGapDefault * ids.length))
  const lanes = ids.map((id, i) => ({ id, x: Math.round(gutter + ((i + 0.5) * lanesWidth) / ids.length) }))
  const xOf = (id: Address): number => lanes.find((lane) => lane.id === id)!.x
  const effectsX = gutter + lanesWidth + 12
  const rows: SequenceRow[] = []
  let top = laneTop
  for (const step of steps) {
    const label = stepLabel(step, language)
    const labelLines = wrap(label, lanesWidth)
    const effects = stepEffects(step, language).flatMap((effect, i) =>
      wrap(i === 0 ? `${laneLabel(step, language)}: ${effect}` : effect, effectsWidth),
    )
    const toX = step.lane === null ? null : xOf(step.lane)
    const fromX = step.kind === 'message' && step.from !== step.lane ? xOf(step.from) : null
    const { before, after } = stepGaps(step, sequence, language)
    const [linesBefore, linesAfter] = [before, after].map((text) =>
      text === null ? [] : wrap(text, effectsX + effectsWidth - 8),
    )
    const labelTop = top + gapHeightOf(linesBefore!)
    const y = labelTop + lineHeight * labelLines.length + 7
    const labelWidth = Math.max(...labelLines.map(widthOf))
    const centreX = toX === null ? gutter + lanesWidth / 2 : ((fromX ?? toX) + toX) / 2
    const reach = step.kind === 'message' && step.fate === 'dropped' ? 0.75 : 1
    const bottom = y + Math.max(7, lineHeight * (effects.length - 1) + 5)
    const height = bottom - top + gapHeightOf(linesAfter!)
    rows.push({
      step,
      top,
      height,
      y,
      label,
      labelLines,
      labelX: Math.round(
        Math.max(gutter, Math.min(centreX - labelWidth / 2, gutter + lanesWidth - labelWidth)),
      ),
      labelY: labelTop + lineHeight,
      effects,
      effectsX,
      arrow: fromX === null || toX === null ? null : { x1: fromX, x2: fromX + reach * (toX - fromX), y2: y },
      dotX: fromX === null ? toX : null,
      time: stepTime(step, sequence) || null,
      gaps: [
        ...linesBefore!.map((text, i) => ({ text, x: 8, y: top + (i + 1) * lineHeight + 2 })),
        ...linesAfter!.map((text, i) => ({ text, x: 8, y: bottom + (i + 1) * lineHeight + 2 })),
      ],
    })
    top += height
  }
  return { width: effectsX + effectsWidth, height: top + 6, lanes, laneTop, lineHeight, rows }
}

function gapHeightOf({ length }: readonly string[]): number {
  return length === 0 ? 0 : gapHeight + (length - 1) * lineHeight
}

function widthOf(text: string): number {
  return textWidth(text, font)
}

/** Breaks a text at spaces, and within a word that is too long by itself. */
function wrap(text: string, width: number): string[] {
  const lines = ['']
  for (const word of text.split(/(?<= )/))
    for (const part of widthOf(word) > width ? Array.from(word) : [word])
      if (widthOf(lines.at(-1)! + part.trimEnd()) > width) lines.push(part)
      else lines[lines.length - 1] += part
  return lines.map((line) => line.trimEnd())
}
