/** Formats a run's summary in one language. */
import { sentence, type Language } from '../model/sentence.ts'
import { shortTimes, speak } from '../i18n/speak.ts'
import type { Phase } from './story-phases.ts'
import { sayHeadline, sayWhole, type Story } from './story.ts'

/** A run's summary in one language, as the workbench, reports and the command line show it. */
export interface SummaryText {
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

export function summaryText({ headline, lines, figures, phases }: Story, language: Language): SummaryText {
  return {
    headline: sayHeadline(headline, language),
    lines: lines.map((line) => shortTimes(sayWhole(line, language))),
    keyFigures: Object.fromEntries(figures.map(({ name, value }) => [name, value])),
    phases: phases.map(({ title, answersPerSecond, waitMs }) => ({
      title: speak(title, language),
      throughputPerSecond: answersPerSecond,
      latencyP50Ms: waitMs,
    })),
  }
}

/** The rows of the table of phases, each a label and one cell per phase. */
export function phaseRows(phases: readonly Phase[], language: Language): readonly (readonly string[])[] {
  const say = (key: string, value = ''): string => speak(sentence(key, { value }), language)
  return [
    [say('story.phase.throughput'), ...phases.map(({ answersPerSecond }) => rounded(answersPerSecond))],
    [
      say('story.phase.latency'),
      ...phases.map(({ waitMs }) => (waitMs === null ? '–' : say('story.milliseconds', rounded(waitMs)))),
    ],
  ]
}

function rounded(value: number): string {
  return value === 0 || value >= 100 ? value.toFixed(0) : value.toFixed(value < 1 ? 2 : 1)
}
