/** Formats a run's summary in one language. */
import type { Language } from '../text/language.ts'
import { textFor } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import type { Phase } from './summary-phases.ts'
import { formatSummaryLine, type RunNarrative } from './run-summary.ts'
import { formatHeadline } from './result/result-text.ts'

/** A run's summary in one language, as the workbench, reports and the command line show it. */
export interface SummaryText {
  /** The three questions with their short answers. */
  readonly headline: string
  readonly lines: readonly string[]
  /** The numbers that `lines` explain, by name. */
  readonly keyFigures: { readonly [name: string]: number }
  readonly phases: readonly {
    readonly title: string
    readonly throughputPerSecond: number
    readonly latencyP50Ms: number | null
  }[]
}

export function summaryText(summary: RunNarrative, language: Language): SummaryText {
  const { result, lines, figures, phases } = summary
  return {
    headline: formatHeadline(result, language),
    lines: lines.map((line) => formatSummaryLine(line, language)),
    keyFigures: Object.fromEntries(figures.map(({ name, value }) => [name, value])),
    phases: phases.map(({ title, answersPerSecond, waitMs }) => ({
      title: formatText(title, language),
      throughputPerSecond: answersPerSecond,
      latencyP50Ms: waitMs,
    })),
  }
}

/** The rows of the table of phases, each a label and one cell per phase. */
export function phaseRows(phases: readonly Phase[], language: Language): readonly (readonly string[])[] {
  const format = (key: string, value = ''): string => formatText(textFor(key, { value }), language)
  return [
    [
      format('story.phase.throughput'),
      ...phases.map(({ answersPerSecond }) => formatNumber(answersPerSecond)),
    ],
    [
      format('story.phase.latency'),
      ...phases.map(({ waitMs }) =>
        waitMs === null ? '–' : format('story.milliseconds', formatNumber(waitMs)),
      ),
    ],
  ]
}

function formatNumber(value: number): string {
  return value === 0 || value >= 100 ? value.toFixed(0) : value.toFixed(value < 1 ? 2 : 1)
}
