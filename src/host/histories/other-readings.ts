/**
 * Checks an ambiguous log under every plausible reading (interpretation). A verdict is definite only if all readings
 * give it.
 */
import type { Ambiguity } from '../../core/history/ambiguity/ambiguity.ts'
import { optionsText, withMapping, type Mapping } from '../../core/history/mapping.ts'
import { textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import { noWitness, type Answer, type Verdict } from '../../core/model/verdict.ts'
import { overallHistoryAnswer } from './history-result.ts'
import { undecided } from '../../core/model/finding.ts'

/** The index of the chosen reading for each ambiguity. */
type Choice = readonly number[]

interface Result {
  readonly choice: Choice
  readonly verdicts: readonly Verdict[]
}

/** The verdicts of a reading; null if it is impossible, as when it makes an operation return before its call. */
export type CheckReading = (mapping: Mapping, changesModel: boolean) => Promise<readonly Verdict[] | null>

/** Beyond this many combinations of readings, not all are checked, and the verdict is unknown. */
const combinationsMax = 256
/** Once the answers differ, further readings only lengthen the list of options, so fewer are checked. */
const combinationsMaxAfterDisagreement = 36
const optionsShownMax = 6

/**
 * Checks the remaining readings. `first` holds the verdicts of the default reading; any verdict that another reading
 * contradicts becomes `unknown`.
 */
export async function checkAllReadings(
  first: readonly Verdict[],
  ambiguities: readonly Ambiguity[],
  check: CheckReading,
): Promise<readonly Verdict[]> {
  const unresolved = ambiguities.filter(
    ({ readings, doubts }) =>
      readings.length > 1 && (doubts ?? overallHistoryAnswer(first)) === overallHistoryAnswer(first),
  )
  const [defaultChoice, ...others] = choicesOf(unresolved)
  let isComplete =
    unresolved.reduce((product, { readings }) => product * readings.length, 1) <= combinationsMax
  const results: Result[] = [{ choice: defaultChoice!, verdicts: first }]
  for (const [done, choice] of others.entries()) {
    if (
      done >= combinationsMaxAfterDisagreement &&
      results.some(({ verdicts }) => overallHistoryAnswer(verdicts) !== overallHistoryAnswer(first))
    ) {
      isComplete = false
      break
    }
    const mapping = mappingOf(unresolved, choice)
    const verdicts = await check(mapping, countColumnsMappedTo(mapping, 'transaction') > 0)
    if (verdicts !== null) results.push({ choice, verdicts })
  }
  return first.map((verdict) => combineVerdicts(verdict, unresolved, results, isComplete))
}

function answerWith(answer: Answer, options: string): CatalogueText {
  if (answer === 'unknown') return textFor('logFormat.unknownWith', { options })
  return answer === 'ok'
    ? textFor('logFormat.okWith', { options })
    : textFor('logFormat.illegalWith', { options })
}

function choicesOf(unresolved: readonly Ambiguity[]): Choice[] {
  const counts = unresolved.map(({ readings }) => readings.length)
  const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index)
  if (counts.reduce((product, count) => product * count, 1) <= combinationsMax)
    return counts.reduce<Choice[]>(
      (all, count) => all.flatMap((prefix) => upTo(count).map((index) => [...prefix, index])),
      [[]],
    )
  const singleChanges = counts.flatMap((count, varied) =>
    upTo(count)
      .slice(1)
      .map((reading) => counts.map((_, index) => (index === varied ? reading : 0))),
  )
  return [counts.map(() => 0), ...singleChanges, counts.map(() => 1), counts.map((count) => count - 1)]
}

function mappingOf(
  unresolved: readonly Ambiguity[],
  choice: Choice,
  isIncluded = (_at: number): boolean => true,
): Mapping {
  return unresolved.reduce<Mapping>(
    (all, { readings }, index) => (isIncluded(index) ? withMapping(all, readings[choice[index]!]!) : all),
    {},
  )
}

function countColumnsMappedTo({ map = {} }: Mapping, target: string): number {
  return Object.values(map).filter((field) => field === target).length
}

/**
 * Selects the counterexample of the reading that ignores the fewest columns, because a counterexample may contradict a
 * column that it ignores.
 */
function bestSupportedVerdict(
  verdict: Verdict,
  unresolved: readonly Ambiguity[],
  results: readonly Result[],
): Verdict {
  const [best] = results
    .flatMap(({ choice, verdicts }) => {
      const [mapping, candidate] = [
        mappingOf(unresolved, choice),
        verdicts.find(({ check }) => check === verdict.check),
      ]
      // Transactions have other indexes than the operations that are shown.
      return candidate === undefined || countColumnsMappedTo(mapping, 'transaction') > 0
        ? []
        : [{ mapping, candidate }]
    })
    .toSorted((a, b) => countColumnsMappedTo(a.mapping, 'ignore') - countColumnsMappedTo(b.mapping, 'ignore'))
  const cited = ({ witness }: Verdict): string => JSON.stringify([witness.operations, witness.blocked])
  if (best === undefined || cited(best.candidate) === cited(verdict)) return verdict
  const { candidate, mapping } = best
  const reading = textFor('logFormat.counterexampleReading', { mapping: optionsText(mapping) })
  return { ...candidate, witness: { ...candidate.witness, reasons: [...candidate.witness.reasons, reading] } }
}

function combineVerdicts(
  verdict: Verdict,
  unresolved: readonly Ambiguity[],
  results: readonly Result[],
  isComplete: boolean,
): Verdict {
  const answerOf = ({ verdicts }: Result): Answer =>
    verdicts.find(({ check }) => check === verdict.check)?.answer ?? overallHistoryAnswer(verdicts)
  if (isComplete && results.every((result) => answerOf(result) === verdict.answer))
    return verdict.answer === 'illegal' ? bestSupportedVerdict(verdict, unresolved, results) : verdict
  const differOnlyIn = (a: Result, b: Result, varied: number): boolean =>
    answerOf(a) !== answerOf(b) &&
    a.choice.every((reading, index) => index === varied || reading === b.choice[index])
  const decisive = unresolved.map((_, index) =>
    results.some((a) => results.some((b) => differOnlyIn(a, b, index))),
  )
  // A suggested option may omit an ambiguity only if all readings were checked and none changes the answer.
  const matters = (index: number): boolean => decisive[index]! || !isComplete || !decisive.includes(true)
  const options = new Map<string, { readonly answer: Answer; readonly mapping: Mapping }>()
  for (const result of results) {
    const mapping = mappingOf(unresolved, result.choice, matters)
    if (!options.has(optionsText(mapping)))
      options.set(optionsText(mapping), { answer: answerOf(result), mapping })
  }
  // List one option per answer first, so that truncating the list hides no answer.
  const all = [...options]
  const leading = all.filter(
    ([, { answer }], index) => all.findIndex(([, other]) => other.answer === answer) === index,
  )
  const listed = [...new Set([...leading, ...all.filter(([, { answer }]) => answer !== 'unknown')])].slice(
    0,
    optionsShownMax,
  )
  const questions = unresolved.filter((_, index) => matters(index)).map(({ question }) => question)
  const question = questions.reduce((a, b) => textFor('logFormat.andOn', { first: a, second: b }))
  return {
    check: verdict.check,
    ...(isComplete
      ? undecided('ambiguous', 'logFormat.verdictDepends', { question })
      : undecided('ambiguous', 'logFormat.verdictMayDepend', { question })),
    witness: {
      ...noWitness,
      reasons: listed.map(([text, { answer }]): CatalogueText => answerWith(answer, text)),
      data: {
        readings: listed.map(([text, { answer, mapping }]) => ({
          answer,
          options: text,
          mapping: { ...mapping },
        })),
      },
    },
  }
}
