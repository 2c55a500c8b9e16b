/** The time axis that the chart's rows share, its columns, and the lines of its legend. */
import { scaleLinear, type ScaleLinear } from 'd3-scale'
import type { Span } from '../../measure/availability/spans.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { formatText } from '../../text/format.ts'
import type { Language } from '../../text/language.ts'
import type { ChartRowId } from './chart-rows.ts'
import { label, type Content } from './markup.ts'

/** A whole number of the windows in which a run is measured. */
export interface Column extends Span {
  readonly firstWindow: number
  readonly endWindow: number
  readonly left: number
  readonly right: number
}

export interface FrameOptions {
  readonly width: number
  readonly language: Language
  readonly gutter: number
  readonly span: Span
  readonly windowUs: number
  /** The time up to which the run is known. */
  readonly knownUs: number
}

const columnCountMax = 85
const columnWidthMin = 7
/** The space between the legend and the plot. */
const legendGap = 12

export class ChartFrame {
  readonly left: number
  readonly right: number
  readonly span: Span
  readonly language: Language
  readonly columnUs: number
  readonly columns: readonly Column[]
  readonly knownUs: number
  readonly #scale: ScaleLinear<number, number>

  constructor({ width, language, gutter, span, windowUs, knownUs }: FrameOptions) {
    this.left = gutter
    this.right = Math.max(width, gutter + 100)
    this.span = span
    this.language = language
    this.knownUs = knownUs
    this.#scale = scaleLinear([span.fromUs, span.untilUs], [this.left, this.right]).clamp(true)
    const countMax = Math.min(columnCountMax, (this.right - gutter) / columnWidthMin)
    const windows = roundStep(Math.max(1, (span.untilUs - span.fromUs) / windowUs / countMax))
    this.columnUs = windows * windowUs
    const first = Math.floor(span.fromUs / this.columnUs)
    this.columns = Array.from({ length: Math.ceil(span.untilUs / this.columnUs) - first }, (_, i) => {
      const fromUs = (first + i) * this.columnUs
      const untilUs = fromUs + this.columnUs
      const firstWindow = (first + i) * windows
      const [left, right] = [this.x(fromUs), this.x(untilUs)]
      return { fromUs, untilUs, firstWindow, endWindow: firstWindow + windows, left, right }
    })
  }

  /** The position of a time, or the nearest edge of the plot. */
  x(timeUs: number): number {
    return this.#scale(timeUs)
  }

  timeAt(x: number): number {
    return Math.round(this.#scale.invert(x))
  }

  shows({ fromUs, untilUs }: Span): boolean {
    return untilUs >= this.span.fromUs && fromUs <= this.span.untilUs
  }

  text(key: string, values?: CatalogueText['values']): string {
    return formatText(textFor(key, values), this.language)
  }

  /** A line of the figures of a column. */
  figure(name: string, value: string | number): string {
    return this.text('page.figure', { name, count: value })
  }

  title(row: ChartRowId, y: number): Content {
    return this.legend(label('large strong', 0, y, this.text(`chart.row.${row}`)))
  }

  subtitle(key: string, y: number, values?: CatalogueText['values']): Content {
    return this.legend(label('soft', 0, y, this.text(key, values)))
  }

  /** Content of the legend, which a chart without a gutter lacks. */
  legend(...content: readonly Content[]): Content {
    return this.left > 0 && content
  }

  legendLine(y: number, swatch: Content, name: string, figure: string | number): Content {
    const shown = typeof figure === 'number' ? figure.toLocaleString(this.language) : figure
    return this.legend(
      swatch,
      label(swatch === null ? 'soft' : 'large', swatch === null ? 0 : 22, y, name),
      label('large strong end', this.left - legendGap, y, shown),
    )
  }
}

/** Whether they share more than an instant. */
export function overlaps(a: Span, b: Span): boolean {
  return a.fromUs < b.untilUs && a.untilUs > b.fromUs
}

export function sumIn(counts: readonly number[], first: number, end = counts.length): number {
  let sum = 0
  for (let i = first; i < Math.min(end, counts.length); i++) sum += counts[i]!
  return sum
}

/** The smallest of 1, 2 or 5 times a power of ten that is at least `value`. */
function roundStep(value: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(value))
  return [1, 2, 5, 10].find((n) => n * magnitude >= value * (1 - 1e-9))! * magnitude
}
