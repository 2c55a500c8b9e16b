/** Checks a log under every reading that explains it, one question at a time. A verdict is definite only if all give it. */
import type { Json } from '../../../core/base/json.ts'
import type { Ambiguity } from '../core/history/ambiguity/ambiguity.ts'
import {
  entriesText,
  offeredReadings,
  optionsText,
  withMapping,
  type Mapping,
  type OfferedReading,
} from '../core/history/mapping/mapping.ts'
import { choicesAmong, offeredChoices, type Choice } from '../core/history/open-question.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { noWitness, type Answer, type Verdict } from '../../../core/model/verdict.ts'
import { overallHistoryAnswer } from './history-result.ts'

/** The verdicts under the first reading of each ambiguity. */
export interface CheckedReading {
  readonly verdicts: readonly Verdict[]
  readonly ambiguities: readonly Ambiguity[]
}

/**
 * Reads and checks the log as the command would with these options. Null if the reading is impossible, as when it makes
 * an operation return before its call.
 */
export type CheckReading = (mapping: Mapping) => Promise<CheckedReading | null>

interface Result {
  readonly mapping: Mapping
  readonly verdicts: readonly Verdict[]
}

/** Beyond this many readings, the verdict is unknown. */
const readingsMax = 64
const optionsShownMax = 12

export function checkAllReadings(first: CheckedReading, check: CheckReading): Promise<readonly Verdict[]> {
  let readingsLeft = readingsMax
  async function resolve(
    { verdicts, ambiguities }: CheckedReading,
    settled: Mapping,
  ): Promise<readonly Verdict[]> {
    const [ambiguity, ...rest] = ambiguities
    if (ambiguity === undefined) return verdicts
    const [assumed, ...others] = ambiguity.readings as [Mapping, ...Mapping[]]
    const own = await resolve({ verdicts, ambiguities: rest }, withMapping(settled, assumed))
    const isAll = (answer: Answer): boolean => own.every((verdict) => verdict.answer === answer)
    const isUnquestioned =
      ambiguity.isOnlyForViolations === true && !own.some(({ answer }) => answer === 'illegal')
    if (others.length === 0 || isUnquestioned || (ambiguity.weakest === 0 && isAll('illegal')))
      return own.map((verdict) => withAssumption(verdict, ambiguity))
    const results: Result[] = [{ mapping: assumed, verdicts: own }]
    for (const reading of others) {
      if (isAll('ok') && reading === ambiguity.readings[ambiguity.weakest ?? -1]) continue
      if (readingsLeft-- <= 0) return own.map((verdict) => undecided(verdict, ambiguity, results, false))
      const mapping = withMapping(settled, reading)
      const checked = await check(mapping)
      if (checked === null) continue
      const found = await resolve(checked, mapping)
      const isUndecided = found.every(({ kind }) => kind === 'unknown-initial-value')
      if (!(isUndecided && ambiguity.isFirstBest === true))
        results.push({ mapping: reading, verdicts: found })
    }
    return own.map((verdict) => combine(verdict, ambiguity, results))
  }
  return resolve(first, {})
}

/** An unknown verdict that asks one question. Its data has the readings, each with the answer that it gives. */
export function offering(
  check: string,
  sentence: CatalogueText,
  readings: readonly Omit<OfferedReading, 'options'>[],
  choices: readonly Choice[] = choicesAmong(readings),
): Verdict {
  const offered = readings.map(({ answer, mapping }) => ({
    answer,
    options: optionsText(mapping),
    mapping: { ...mapping },
  }))
  const reasons = choices.map(({ answer, entries }) => answerWith(answer, entriesText(entries)))
  return {
    check,
    answer: 'unknown',
    kind: 'ambiguous',
    sentence,
    witness: { ...noWitness, reasons, data: { readings: offered, choices } as unknown as Json },
  }
}

export function answerWith(answer: Answer, options: string): CatalogueText {
  if (answer === 'unknown') return textFor('logFormat.unknownWith', { options })
  return answer === 'ok'
    ? textFor('logFormat.okWith', { options })
    : textFor('logFormat.illegalWith', { options })
}

/** Under a reading with another model, the check may not exist. */
function verdictIn({ verdicts }: Result, check: string): Verdict {
  const answer = overallHistoryAnswer(verdicts)
  return (
    verdicts.find((verdict) => verdict.check === check) ??
    verdicts.find((verdict) => verdict.answer === answer)!
  )
}

function combine(verdict: Verdict, ambiguity: Ambiguity, results: readonly Result[]): Verdict {
  const outcomeOf = (item: Verdict): string => JSON.stringify([item.answer, offeredReadings(item)])
  if (results.some((result) => outcomeOf(verdictIn(result, verdict.check)) !== outcomeOf(verdict)))
    return undecided(verdict, ambiguity, results, true)
  return verdict.answer === 'illegal'
    ? bestSupported(verdict, ambiguity, results)
    : withAssumption(verdict, ambiguity)
}

/** Options must include what was assumed, because under those options the data may no longer suggest it. */
function withAssumption(verdict: Verdict, { readings, needsRereading }: Ambiguity): Verdict {
  const offered = offeredReadings(verdict)
  if (offered.length === 0 || !needsRereading) return verdict
  const completed = offered.map(({ answer, mapping }) => ({
    answer,
    mapping: withMapping(readings[0]!, mapping),
  }))
  return offering(verdict.check, verdict.sentence, completed, offeredChoices(verdict))
}

/**
 * Selects the counterexample of the reading that claims least, or else of one that takes an unused column for outcomes:
 * any other may cite an operation that failed.
 */
function bestSupported(
  verdict: Verdict,
  { readings, weakest }: Ambiguity,
  results: readonly Result[],
): Verdict {
  const best = results.find(({ mapping }) =>
    weakest === undefined ? mapping.map === undefined : mapping === readings[weakest],
  )
  const candidate = best?.verdicts.find(({ check }) => check === verdict.check)
  const cited = ({ witness }: Verdict): string => JSON.stringify([witness.operations, witness.blocked])
  if (candidate === undefined || cited(candidate) === cited(verdict)) return verdict
  const reading = textFor('logFormat.counterexampleReading', { mapping: optionsText(best!.mapping) })
  return { ...candidate, witness: { ...candidate.witness, reasons: [...candidate.witness.reasons, reading] } }
}

/** A reading that leaves a later question open is offered with each answer to that question. */
function undecided(
  { check }: Verdict,
  ambiguity: Ambiguity,
  results: readonly Result[],
  isComplete: boolean,
): Verdict {
  const verdicts = results.map((result) => verdictIn(result, check))
  const groups = verdicts.map((verdict, index) => {
    const { mapping } = results[index]!
    const later = offeredReadings(verdict).map((item) => ({
      answer: item.answer,
      mapping: withMapping(mapping, item.mapping),
    }))
    return later.length > 0 ? later : [{ answer: verdict.answer, mapping }]
  })
  // Truncating the list hides no answer, and then as few of this question's readings as possible.
  const firstPerAnswer = (items: (typeof groups)[number]) =>
    items.filter(({ answer }, index) => items.findIndex((other) => other.answer === answer) === index)
  const ordered = [...firstPerAnswer(groups.flat()), ...groups.flatMap(firstPerAnswer), ...groups.flat()]
  const listed = [...new Set(ordered)].slice(0, optionsShownMax)
  const later = verdicts.map(({ sentence }) => sentence.values['question']).find((item) => item !== undefined)
  const question =
    later === undefined
      ? ambiguity.question
      : textFor('logFormat.andOn', { first: ambiguity.question, second: later })
  const sentence = isComplete
    ? textFor('logFormat.verdictDepends', { question })
    : textFor('logFormat.verdictMayDepend', { question })
  return offering(check, sentence, listed)
}
