import type { Json } from '../../../../../core/base/json.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import { parseError, quoted, type TextLocation } from '../history-problem.ts'
import { optionsText, otherValues, skipMeaning, type ValueMap, type ValueMaps } from './mapping.ts'
import { isOutcome, outcomeFromName, withoutPointZero } from './outcome-names.ts'
import { standardName } from './standard-names.ts'
import type { Column, Fields, Members, RecordFields } from './record-fields.ts'
import { valueText } from '../../../../../core/history/value-text.ts'

interface TranslationRule {
  /** The column reference as the user wrote it. */
  readonly subject: string
  /** A standard operation name. Null if the rule applies to every operation. */
  readonly operation: string | null
  readonly column: Column
  readonly values: ValueMap
  /** Whether the rule reads outcomes from the column of the process, as in a log that names no client. */
  readonly isOutcomeInProcess: boolean
}

/** Applies the value maps of a mapping to records. */
export class ValueTranslation {
  readonly #values = new Map<string, ValueMap>()
  readonly #columns: RecordFields
  #rules: readonly TranslationRule[] = []
  #columnCount = 0

  constructor(values: ValueMaps, columns: RecordFields) {
    for (const [subject, meanings] of Object.entries(values)) {
      const pairs = Object.entries(meanings).filter(([, to]) => to !== skipMeaning)
      if (pairs.length > 0) this.#values.set(subject, Object.fromEntries(pairs))
    }
    this.#columns = columns
  }

  /**
   * Translates `fields` in place. `parseValue` converts a text to a value. Throws a HistoryParseError for an outcome
   * that has no mapping.
   */
  apply(fields: Fields, members: Members, location: TextLocation, parseValue: (text: string) => Json): void {
    const f = valueText(fields.f)
    for (const { subject, operation, column, values, isOutcomeInProcess } of this.#currentRules()) {
      if (operation !== null && ![f, valueText(fields.f)].some((name) => standardName(name) === operation))
        continue
      const { field } = column
      if (field === null && operation === null) column.isTranslated = true
      const cell = valueText(members[column.name])
      const text = Object.hasOwn(values, cell)
        ? cell
        : field === 'f'
          ? standardName(cell)
          : withoutPointZero(cell)
      const other = text === '' ? undefined : values[otherValues]
      const mappedValue = Object.hasOwn(values, text) ? values[text] : other
      const holdsOutcomes = field === null || field === 'outcome'
      const meaning = holdsOutcomes ? (outcomeFromName(mappedValue ?? null) ?? mappedValue) : mappedValue
      if (meaning === undefined) {
        // The value may be a client that the mapping leaves alone, or an outcome that it lacks.
        if (isOutcomeInProcess && !(column.unlistedLines ??= new Map()).has(text))
          column.unlistedLines.set(text, location.line)
        if (!holdsOutcomes || text === '') continue
        const named = outcomeFromName(text)
        if (named === undefined) throw unmappedValueError(subject, text, location)
        setMappedOutcome(fields, named)
      } else if (field === 'f') fields.f = meaning
      else if (meaning === 'absent' && (holdsOutcomes || isOutcomeInProcess || field === 'type'))
        fields.isAbsent = true
      else if (field === 'type' && meaning !== 'info' && meaning !== 'fail') fields.type = meaning
      else if (isOutcome(meaning)) {
        setMappedOutcome(fields, meaning)
        if (field === 'type') fields.type = 'return'
        else if (field === 'output' || field === 'outcome') fields[field] = null
      } else if (holdsOutcomes)
        throw parseError(location, 'logFormat.found.meaning', 'logFormat.expected.outcomeOrField', {
          meaning: quoted(meaning),
          subject: quoted(subject),
        })
      else fields[field] = parseValue(meaning)
    }
    if (fields.isAbsent) setAbsent(fields)
  }

  #currentRules(): readonly TranslationRule[] {
    if (this.#columnCount === this.#columns.size) return this.#rules
    this.#columnCount = this.#columns.size
    return (this.#rules = [...this.#values]
      .flatMap(([subject, values]): TranslationRule[] => {
        const whole = this.#columns.findColumn(subject)
        if (whole !== undefined) {
          const isOutcomeInProcess =
            whole.field === 'process' && Object.values(values).some((to) => to === 'ok' || to === 'absent')
          return [{ subject, operation: null, column: whole, values, isOutcomeInProcess }]
        }
        const { name, operation } = scopeOf(subject)
        const column = this.#columns.findColumn(name)
        return column === undefined ? [] : [{ subject, operation, column, values, isOutcomeInProcess: false }]
      })
      .sort((a, b) => Number(b.column.field === 'f') - Number(a.column.field === 'f')))
  }
}

/** Returns the test for records that the value maps skip, or null if they skip none. */
export function skipTest(values: ValueMaps): ((record: Members) => boolean) | null {
  const rules = Object.entries(values).filter(([, meanings]) => Object.values(meanings).includes(skipMeaning))
  if (rules.length === 0) return null
  return (record) =>
    rules.some(([column, meanings]) => {
      const text = valueText(memberAt(record, column))
      const isListed = Object.hasOwn(meanings, text) || text === ''
      return meanings[isListed ? text : otherValues] === skipMeaning
    })
}

/** Finds a member by its name or path, in any letter case. */
function memberAt(record: Members, path: string): Json | undefined {
  const wanted = path.toLowerCase()
  for (const [name, value] of Object.entries(record))
    if (name.toLowerCase() === wanted) return value
    else if (wanted.startsWith(`${name.toLowerCase()}.`) && typeof value === 'object' && value !== null)
      return memberAt(value as Members, path.slice(name.length + 1))
  return undefined
}

/** "No such key" overrides every other outcome: a read returned null, a delete is done, and anything else failed. */
function setAbsent(fields: Fields): void {
  const isDone = /^(?:read|delete|dequeue|pop)$/.test(standardName(valueText(fields.f)))
  Object.assign(fields, { outcome: null, output: null, mappedOutcome: isDone ? 'ok' : 'fail' })
  if (isDone) fields.value = null
  if (fields.type !== undefined && fields.type !== 'invoke') fields.type = 'return'
}

/** The meaning that the value maps give a cell of a column, in any operation; undefined if they give none. */
export function mappedMeaning(values: ValueMaps, column: string, text: string): string | undefined {
  for (const [subject, meanings] of Object.entries(values)) {
    if (!namesColumn(subject, column)) continue
    const candidates = [text, withoutPointZero(text), ...(text === '' ? [] : [otherValues])]
    const listed = candidates.find((candidate) => Object.hasOwn(meanings, candidate))
    if (listed !== undefined) return meanings[listed]
  }
  return undefined
}

/** Whether a value map is about this column, in one operation or in all. */
export function namesColumn(subject: string, column: string): boolean {
  return [subject, scopeOf(subject).name].some((name) => name.toLowerCase() === column.toLowerCase())
}

/** Splits a subject such as `result@put` into column and operation. */
export function scopeOf(subject: string): { name: string; operation: string | null } {
  const separator = subject.lastIndexOf('@')
  return separator < 1
    ? { name: subject, operation: null }
    : { name: subject.slice(0, separator), operation: standardName(subject.slice(separator + 1)) }
}

/**
 * Sets a record's mapped outcome. If columns disagree, a failure overrides a success, and `info`, which claims least,
 * overrides both.
 */
function setMappedOutcome(fields: Fields, outcome: Outcome): void {
  if (fields.mappedOutcome !== 'info' && (fields.mappedOutcome === undefined || outcome !== 'ok'))
    fields.mappedOutcome = outcome
}

function unmappedValueError(subject: string, text: string, location: TextLocation): Error {
  const options = optionsText({ values: { [subject]: { [text]: 'info' } } })
  const values = { value: quoted(text), subject: quoted(subject), options }
  return parseError(
    location,
    'logFormat.found.unmappedValue',
    'logFormat.expected.outcomeForEveryValue',
    values,
  ).or([])
}
