import type { Language } from '../model/sentence.ts'
import { shortTimes } from './speak.ts'
import { sayHeadline, sayWhole, type Story } from './story.ts'

/** A run's summary in one language, as the workbench, reports and the command line show it. */
export interface SummaryText {
  readonly headline: string
  readonly lines: readonly string[]
}

export function summaryText({ headline, lines }: Story, language: Language): SummaryText {
  return {
    headline: sayHeadline(headline, language),
    lines: lines.map((line) => shortTimes(sayWhole(line, language))),
  }
}
