/** Holds a verdict against its log: an `ok` needs results to check, and a violation needs a reading that explains it. */
import type { Json } from '../../../core/base/json.ts'
import { hasValueMap } from '../core/history/ambiguity/ambiguity.ts'
import { counterevidence, explain, isReadStep, stepsOf } from '../core/history/explanation.ts'
import { mappedTarget } from '../core/history/mapping/field-names.ts'
import type { ValueMap } from '../core/history/mapping/mapping.ts'
import { valueText } from '../../../core/history/value-text.ts'
import type { RecordedHistory, RecordedOperation } from '../../../core/history/recorded-history.ts'
import { undecided } from '../../../core/model/results/finding.ts'
import { noWitness, type Answer, type Verdict } from '../../../core/model/verdict.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Interpretation } from './interpretation.ts'
import { offering } from './other-readings.ts'
import { findSkippedOperation } from './skipped-operations.ts'

const readNames = new Set(['read', 'dequeue', 'pop', 'len', 'drain', 'poll'])
/** The updates that succeed in every state. */
const blindNames = new Set([
  'write',
  'delete',
  'append',
  'enqueue',
  'push',
  'add',
  'remove',
  'increment',
  'decrement',
  'txn',
])
/** The other checks state their own counts. */
const countedChecks = new Set(['linearizable', 'sequential', 'transactions'])

export function withEvidence(verdict: Verdict, reading: Interpretation): Verdict {
  if (verdict.answer === 'unknown') return verdict
  const line = findSkippedOperation(verdict, reading)
  if (line !== null)
    return {
      check: verdict.check,
      ...undecided('incomplete-history', 'logFormat.skippedOperation', line),
      witness: noWitness,
    }
  if (verdict.answer === 'ok') return withResultCount(verdict, reading)
  return unknownIfPlaceholderWritten(verdict, reading) ?? unknownIfUnexplained(verdict, reading)
}

/** Clients of queues also say `push` and `pop`. `checkAsQueue` checks the renamed operations. */
export function unknownIfQueue(
  verdict: Verdict,
  { history, report, isStandard, givenMapping }: Interpretation,
  checkAsQueue: (history: RecordedHistory) => Answer,
): Verdict {
  const column = report.columns.find(({ field }) => field === 'f')?.name
  if (verdict.answer !== 'illegal' || isStandard || column === undefined || hasValueMap(givenMapping, column))
    return verdict
  const names: ValueMap = { push: 'enqueue', pop: 'dequeue' }
  const operations = history.operations.map((op) => ({ ...op, f: names[op.f] ?? op.f }))
  if (checkAsQueue({ ...history, operations }) !== 'ok') return verdict
  const question = textFor('logFormat.question.stackOrQueue')
  return offering(verdict.check, textFor('logFormat.verdictDepends', { question }), [
    { answer: 'illegal', mapping: { values: { [column]: { push: 'push', pop: 'pop' } } } },
    { answer: 'ok', mapping: { values: { [column]: names } } },
  ])
}

function withResultCount(
  verdict: Verdict,
  { history: { operations, model }, recorded, lines }: Interpretation,
): Verdict {
  let [reads, others] = [0, 0]
  for (const operation of operations) {
    const { f, output, outputKnown } = operation
    if (!outputKnown) continue
    reads += readCount(operation)
    if (f === 'read' || f === 'write') continue
    const isCount = typeof output === 'number' && /^(?:add|increment|decrement)$/.test(f)
    if (isCount || !(readNames.has(f) || blindNames.has(f))) others++
  }
  // A file that declares its model is checked as it is.
  if (reads + others === 0 && model === null) {
    const read = operations.find((operation) => readCount(operation) > 0)
    const sentence =
      read === undefined
        ? textFor('logFormat.noReads', { f: recorded.operations[0]!.f, line: lines[0]! })
        : textFor('logFormat.noSuccessfulReads', { line: lines[read.index]! })
    return { ...verdict, answer: 'unknown', kind: 'no-evidence', sentence }
  }
  if (!countedChecks.has(verdict.check)) return verdict
  const second =
    others === 0
      ? textFor('logFormat.readsChecked', { reads })
      : textFor('logFormat.resultsChecked', { reads, others })
  return { ...verdict, sentence: textFor('text.spaced', { first: verdict.sentence, second }) }
}

function readCount({ f, input }: RecordedOperation): number {
  return f === 'txn' ? stepsOf(input).filter(([verb]) => isReadStep(verb)).length : Number(readNames.has(f))
}

/** A mapping may have been saved from a log in which nobody wrote the value that it reads as null. */
function unknownIfPlaceholderWritten(
  { check, witness }: Verdict,
  { history: { operations }, mapping, lines, parts, files }: Interpretation,
): Verdict | null {
  const placeholders = Object.values(mapping.values ?? {}).flatMap((meanings) =>
    Object.keys(meanings).filter((text) => text !== '' && meanings[text] === 'null'),
  )
  if (placeholders.length === 0) return null
  const cited = [...witness.operations, witness.blocked ?? -1].map((index) => operations[index])
  const keys = new Set(
    cited.flatMap((op) => (op?.f === 'read' && op.output === null ? [valueText(op.key)] : [])),
  )
  const write = operations.find(
    ({ f, key, input, outcome }) =>
      f === 'write' &&
      outcome !== 'fail' &&
      keys.has(valueText(key)) &&
      placeholders.includes(valueText(input)),
  )
  if (write === undefined) return null
  const line = textFor('history.atLine', { line: lines[write.index]! })
  const place = parts.length === 0 ? line : problemAt(files[parts[write.index]!]!, line)
  const values = { place, value: shortJson(write.input) }
  return { check, ...undecided('ambiguous', 'logFormat.placeholderWritten', values), witness: noWitness }
}

/** The results are trusted where the format or the user says which column holds them. */
function unknownIfUnexplained(verdict: Verdict, reading: Interpretation): Verdict {
  const { history, report, isStandard, givenMapping, lines, parts, files } = reading
  const column =
    report.columns.find(({ field }) => field === 'output') ??
    report.columns.find(({ field }) => field === 'value')
  if (
    column === undefined ||
    (isStandard && (report.layout === 'events' || column.source === 'name' || history.model !== null))
  )
    return verdict
  const { name, field } = column
  if (mappedTarget(name, givenMapping.map ?? {}) !== undefined || hasValueMap(givenMapping, name, 'read'))
    return verdict
  const explanation = explain(history.operations)
  const against = counterevidence(explanation)
  if (against.length === 0) return verdict
  const { operation: read, write, value } = against[0]!
  const placeOf = ({ index }: RecordedOperation): CatalogueText => {
    const line = textFor('history.atLine', { line: lines[index]! })
    return parts.length === 0 ? line : problemAt(files[parts[index]!]!, line)
  }
  const { explained, unwritten, empty } = explanation
  const sentence = textFor('logFormat.unexplained', {
    count: unwritten.length + empty.length,
    reads: explained.length + unwritten.length + empty.length,
    write: textFor('logFormat.unexplained.write', { place: placeOf(write!) }),
    written: shortJson(write!.input),
    read: textFor('logFormat.unexplained.read', { place: placeOf(read) }),
    result: shortJson(value),
  })
  return offering(verdict.check, sentence, [{ answer: 'illegal', mapping: { map: { [name]: field! } } }])
}

function shortJson(value: Json): string {
  const text = JSON.stringify(value)
  return text.length > 60 ? `${text.slice(0, 59)}…` : text
}
