/** The drawing's texts and boxes. They carry their own style, and need only the colours of the page around them. */
import type { Box, Point } from '../../diagram/geometry.ts'
import { fitText, type Font } from '../../text/text-width.ts'
import { element, steps, type Attributes, type Markup } from '../result/markup.ts'

/** The app and the reports both define these, for the light and for the dark theme. */
export const colours = {
  text: 'var(--text)',
  soft: 'var(--text-soft)',
  ground: 'var(--ground)',
  raised: 'var(--raised)',
  line: 'var(--line)',
  link: 'var(--line-strong)',
  accent: 'var(--accent)',
  own: 'var(--series-3)',
  ok: 'var(--ok)',
  warning: 'var(--unknown)',
  violation: 'var(--violation)',
  fault: 'var(--fault)',
} as const

const baseSize = 12

export interface TextStyle extends Font {
  readonly fill?: string | undefined
  readonly isStruck?: boolean | undefined
  readonly anchor?: 'start' | 'middle' | 'end'
  /** A longer text ends in an ellipsis, and is whole in its tooltip. */
  readonly width?: number
}

/** The attributes of the root, which texts inherit. */
export const textDefaults = { fill: colours.text, 'font-size': baseSize, 'text-anchor': 'middle' }

/** A line of text, centred on `y`. */
export function textAt(x: number, y: number, text: string, style: TextStyle): Markup | null {
  if (text === '') return null
  const shown = fitText(text, (style.width ?? Infinity) + 0.5, style)
  const attributes = {
    x: Math.round(x),
    y: Math.round(y + 0.35 * style.size),
    fill: style.fill,
    'text-anchor': style.anchor,
    'font-size': style.size === baseSize ? undefined : style.size,
    'text-decoration': style.isStruck ? 'line-through' : undefined,
    'font-weight': style.isBold ? 600 : undefined,
    'font-family': style.isMono ? 'var(--mono-family)' : undefined,
  }
  return element('text', attributes, shown, shown !== text && element('title', {}, text))
}

export function roundedBox({ left, top, width, height }: Box, attributes: Attributes): Markup {
  return element('rect', { x: left, y: top, width, height, rx: 4, fill: 'none', ...attributes })
}

export function stroked(d: string, stroke: string, attributes: Attributes = {}): Markup | null {
  return d === '' ? null : element('path', { d, fill: 'none', stroke, ...attributes })
}

export function segment(from: Point, to: Point): string {
  return steps`M${from.x} ${from.y}L${to.x} ${to.y}`
}

/** An arrowhead at `at` that points towards `to`. */
export function arrowhead(at: Point, to: Point, fill: string): Markup {
  const degrees = (180 / Math.PI) * Math.atan2(to.y - at.y, to.x - at.x)
  return element('path', {
    d: 'M7 0L-7 6L-3 0L-7-6z',
    fill,
    transform: steps`translate(${at.x} ${at.y})rotate(${degrees})`,
  })
}
