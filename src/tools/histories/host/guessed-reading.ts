/** Says what a reading guessed and how it understood the log, and completes the mapping that makes it final. */
import { quoted } from '../core/history/history-problem.ts'
import { entriesOf, entriesText, withMapping, type Mapping } from '../core/history/mapping/mapping.ts'
import { standardName } from '../core/history/mapping/standard-names.ts'
import { mappedMeaning } from '../core/history/mapping/value-translation.ts'
import type { GuessedReading } from '../core/history/reading-report.ts'
import type { RecordedOperation } from '../../../core/history/recorded-history.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { HistoryInput } from './history-inputs.ts'
import type { Interpretation } from './interpretation.ts'
import { sourceLinesOf, type Located } from './source-lines.ts'

const successesShownMax = 4
const failuresShownMax = 8

/** The assumptions beyond the names of columns and outcomes. */
function assumptionsOf({ ambiguities, isByTimes, givenMapping, files }: Interpretation): Mapping[] {
  const isOrderGiven =
    givenMapping.order !== 'auto' || files.length > 1 || (givenMapping.clockSkewMs ?? 0) > 0
  return [
    ...ambiguities.flatMap(({ needsRereading, readings }) => (needsRereading ? [readings[0]!] : [])),
    ...(isByTimes && !isOrderGiven ? [{ order: 'times' as const }] : []),
  ]
}

/** One sentence for each guess, with its column, value and line. A reading without any is final. */
export function guessTexts(reading: Interpretation): CatalogueText[] {
  const { whole, files } = reading
  const placed = whole.guesses.map(({ column, value, line, part }) => {
    const place = problemAt(files[part]!, textFor('history.atLine', { line }))
    const guess =
      value === null
        ? textFor('logFormat.unmappedColumn', { column: quoted(column) })
        : textFor('logFormat.unmappedCell', { column: quoted(column), value: quoted(value) })
    return problemAt(place, guess)
  })
  const assumed = assumptionsOf(reading)
    .flatMap(entriesOf)
    .filter(({ path }) => !whole.guesses.some(({ column }) => column === path[1]))
    .map((entry) => textFor('logFormat.unconfirmedEntry', { entry: entriesText([entry]) }))
  return [...placed, ...assumed]
}

/** Returns null if nothing was guessed. */
export async function guessedReading(
  reading: Interpretation,
  inputs: readonly HistoryInput[],
): Promise<GuessedReading | null> {
  const assumed = assumptionsOf(reading).flatMap(entriesOf)
  const subjects = new Set([
    ...reading.whole.guesses.map(({ column }) => quoted(column)),
    ...assumed.map(({ path }) => (path.length === 1 ? `--${path[0]}` : quoted(path[1]))),
  ])
  if (subjects.size === 0) return null
  const operations = exampleOperations(reading)
  const sources = await sourceLinesOf(operations, inputs, reading)
  const examples = operations.map((op, index) => ({ source: sources[index]!, operation: operationText(op) }))
  return { subjects: [...subjects], examples }
}

/** A successful operation of each name, with a result if one has it, and then one of each kind of failure. */
function exampleOperations({ recorded, kinds, whole }: Interpretation): (RecordedOperation & Located)[] {
  const successes = new Map<string, RecordedOperation>()
  for (const op of recorded.operations) {
    const known = successes.get(op.f)
    if (op.outcome === 'ok' && (known === undefined || (known.output === null && op.output !== null)))
      successes.set(op.f, op)
  }
  const failures = kinds.flatMap(({ cells, operations: { ok, fail, info } }) => {
    const isAbsent = cells.some(
      ({ column, text }) => mappedMeaning(whole.mapping.values ?? {}, column.name, text) === 'absent',
    )
    return [isAbsent ? ok : undefined, fail, info].filter((op) => op !== undefined)
  })
  // Texts that differ only in their numbers report the same failure, but codes that are numbers do not.
  const labels = new Map(
    kinds.flatMap(({ cells, operations }) => {
      const label = cells.map(({ text }) => (text.includes(' ') ? text.replace(/\d+/g, '') : text)).join()
      return Object.values(operations).map((op) => [op, `${op.outcome} ${label}`] as const)
    }),
  )
  const distinct = [...Map.groupBy(failures, (op) => labels.get(op)).values()].map(([first]) => first!)
  return [...[...successes.values()].slice(0, successesShownMax), ...distinct.slice(0, failuresShownMax)]
}

/** Such as `p1 read "x" → 1: ok`. */
function operationText({ process, f, key, input, output, outputKnown, outcome }: RecordedOperation): string {
  const short = (value: unknown): string => {
    const text = JSON.stringify(value)
    return text.length > 60 ? `${text.slice(0, 59)}…` : text
  }
  const name = standardName(f)
  const parameters = [key, name === 'txn' && outputKnown ? null : input]
    .filter((it) => it !== null)
    .map(short)
  const result = outputKnown && (output !== null || name === 'read') ? ['→', short(output)] : []
  return `${[process, name, ...parameters, ...result].join(' ')}: ${outcome}`
}

/** The mapping that states the whole reading, with the names that the built-in models have for the operations. */
export function wholeMapping(reading: Interpretation): Mapping {
  const { whole, recorded, history, report, givenMapping } = reading
  const mapping = withMapping(whole.mapping, assumptionsOf(reading).find(({ order }) => order) ?? {})
  const column = report.columns.find(({ field }) => field === 'f')?.name
  if (column === undefined || givenMapping.hasOwnModel === true || history === recorded) return mapping
  const stated = Object.values(mapping.values?.[column] ?? {})
  const names = new Map<string, string>()
  for (const [index, { f }] of recorded.operations.entries()) {
    const name = history.operations[index]!.f
    if (name !== f && !stated.includes(f)) names.set(f, name)
  }
  return names.size === 0
    ? mapping
    : withMapping(mapping, { values: { [column]: Object.fromEntries(names) } })
}
