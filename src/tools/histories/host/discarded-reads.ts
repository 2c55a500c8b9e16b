/** An *ok* must not rest on a guess that discarded a read with a value: that read may be the violation. */
import { quoted } from '../core/history/history-problem.ts'
import { mappingOf, withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import type { Interpretation } from './interpretation.ts'
import { offering } from './other-readings.ts'

/**
 * Keeps an ok only if it also holds when the records that were guessed to be failures count as successes. `check`
 * returns the verdicts under a mapping, or null if the log cannot be read with it.
 */
export async function unknownIfReadsDiscarded(
  verdicts: readonly Verdict[],
  { whole, ambiguities, files }: Interpretation,
  check: (mapping: Mapping) => Promise<readonly Verdict[] | null>,
): Promise<readonly Verdict[]> {
  const [first] = whole.discardedReads
  if (first === undefined || !verdicts.some(({ answer }) => answer === 'ok')) return verdicts
  const causes = whole.discardedReads.flatMap((read) => read.causes)
  const subjects = new Set(causes.map(({ path }) => path[1]))
  const values = Object.entries(whole.mapping.values ?? {}).filter(([subject]) => subjects.has(subject))
  const assumed = ambiguities.flatMap(({ needsRereading, readings }) =>
    needsRereading ? [readings[0]!] : [],
  )
  const discarding = [...assumed, { values: Object.fromEntries(values) }].reduce(
    (a, b) => withMapping(a, b),
    {},
  )
  const counting = withMapping(discarding, mappingOf(causes.map(({ path }) => ({ path, meaning: 'ok' }))))
  const counted = await check(counting)
  const [, column, value] = first.causes[0]!.path
  const line = textFor('history.atLine', { line: first.line })
  const question = textFor('logFormat.question.discardedRead', {
    place: files.length > 1 ? problemAt(files[first.part]!, line) : line,
    column: quoted(column!),
    value: quoted(value!),
  })
  return verdicts.map((verdict) => {
    const answer = counted?.find((other) => other.check === verdict.check)?.answer ?? 'unknown'
    if (verdict.answer !== 'ok' || answer === 'ok') return verdict
    return offering(verdict.check, textFor('logFormat.verdictDepends', { question }), [
      { answer: 'ok', mapping: discarding },
      { answer, mapping: counting },
    ])
  })
}
