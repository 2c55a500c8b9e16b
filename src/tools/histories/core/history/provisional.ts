/** A reading that rests on a guess, which gives no verdict until the user accepts it: for the terminal, the app and reports. */
import { undecided } from '../../../../core/model/results/finding.ts'
import { noWitness, type Verdict } from '../../../../core/model/verdict.ts'
import { problemAt, textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { quoted } from './history-problem.ts'
import { offeredChoices } from './open-question.ts'
import type { GuessedReading, ReadingReport, SourceLine } from './reading-report.ts'

const subjectsShownMax = 12

/** Whether there is a guess to accept. A question about how to read the log must be answered first. */
export function isProvisional(report: ReadingReport | undefined, verdicts: readonly Verdict[]): boolean {
  return report?.guessed !== undefined && verdicts.every((verdict) => offeredChoices(verdict).length === 0)
}

/** The sentence that says what was guessed. */
export function provisionalText({ subjects }: GuessedReading): CatalogueText {
  const shown = [...subjects.slice(0, subjectsShownMax), ...(subjects.length > subjectsShownMax ? ['…'] : [])]
  return textFor('logFormat.provisional', { subjects: shown.join(', ') })
}

/** In place of a verdict under the guess. One that says what is ambiguous in the log concludes nothing, and stays. */
export function withheldVerdict(verdict: Verdict, guessed: GuessedReading): Verdict {
  if (verdict.kind === 'ambiguous') return verdict
  const reason = undecided('ambiguous', 'logFormat.unconfirmed', { guess: provisionalText(guessed) })
  return { check: verdict.check, ...reason, witness: noWitness }
}

export function sourceLineText({ file, line, text }: SourceLine): CatalogueText {
  const place = textFor('history.atLine', { line })
  return problemAt(file === undefined ? place : problemAt(file, place), textFor('text.plain', { text }))
}

export function ignoredColumnsText({ ignored }: ReadingReport): CatalogueText[] {
  const names = ignored.map(quoted).join(', ')
  return ignored.length === 0 ? [] : [textFor('logFormat.ignoredByGuess', { names })]
}

/** The examples, one sentence each. */
export function understandingNotes({ guessed }: ReadingReport): CatalogueText[] {
  return (guessed?.examples ?? []).flatMap(({ source, operation }) => [
    ...source.map(sourceLineText),
    textFor('logFormat.readAs', { operation }),
  ])
}
