/** Accounts for every column and outcome value of a log that was read: as a mapping, and as a list of the guesses. */
import type { ParsedLog } from './ambiguity/ambiguity.ts'
import { statedSuccesses } from './ambiguity/outcome-columns.ts'
import type { HistoryPart } from './history-part.ts'
import { listedValuesMax } from './mapping/column-survey.ts'
import { eventTypeNamed, isErrorName, mappedTarget } from './mapping/field-names.ts'
import {
  mappingOf,
  meaningAt,
  otherValues,
  withMapping,
  type Mapping,
  type MappingEntry,
} from './mapping/mapping.ts'
import type { RecordKind } from './mapping/outcome-cells.ts'
import {
  isDefinedWord,
  isOutcome,
  normalizeWord,
  outcomeFromName,
  parseFlag,
} from './mapping/outcome-names.ts'
import type { Column } from './mapping/record-fields.ts'
import { standardName } from './mapping/standard-names.ts'
import { mappedMeaning, namesColumn, scopeOf } from './mapping/value-translation.ts'
import { valueText } from '../../../../core/history/value-text.ts'
import type { OperationDraft } from './operations/operation-draft.ts'
import { targetOf, type Guess } from './reading-report.ts'

/** A read with a value that does not count, because of cells whose meaning was guessed. */
export interface DiscardedRead {
  readonly line: number
  readonly part: number
  readonly causes: readonly MappingEntry[]
}

export interface WholeReading {
  /** The mapping under which the log is read in the same way without a guess. */
  readonly mapping: Mapping
  readonly guesses: readonly Guess[]
  readonly discardedReads: readonly DiscardedRead[]
}

/** `given` is the user's own part of the log's mapping. */
export function wholeReading(parts: readonly HistoryPart[], log: ParsedLog, given: Mapping): WholeReading {
  const { map = {}, values = {}, order, numbers, patterns } = log.mapping
  const entries: MappingEntry[] = []
  const guesses = new Map<string, Guess>()
  const discardedReads: DiscardedRead[] = []
  const subjectOf = (name: string): string =>
    Object.keys(values).find((it) => it.toLowerCase() === name.toLowerCase()) ?? name
  const addGuess = (guess: Guess, value?: string): void => {
    const label = JSON.stringify([guess.column, value])
    guesses.getOrInsert(label, guess)
  }
  for (const [part, { columns, kinds, isDeclared, isStandard, format }] of parts.entries()) {
    const isConfirmed = (column: Column, text: string): boolean =>
      mappedMeaning(given.values ?? {}, column.name, text) !== undefined ||
      (isDefinedWord(text) && isStated(column, given) && (isStandard || normalizeWord(text) !== 'fail'))
    for (const column of columns?.columns ?? []) {
      if (mappedTarget(column.name, map) === undefined) entries.push(...columnEntries(column, log))
      const isEmpty = column.field === null && column.nonEmptyCount === 0
      const { line, text } = column.firstCell
      // Jepsen's format has these inside `value`, so a column of that name may as well be a further field.
      const isAddition =
        columns!.definition === 'documented' &&
        columns!.layout === 'events' &&
        format !== 'porcupine' &&
        /^(?:key|output|expected)$/.test(column.field ?? '') &&
        !isMapped(column, given)
      if (isAddition || (!isDeclared && !isEmpty && !isStated(column, given)))
        addGuess({ column: column.name, value: text, line, part })
      for (const [value, firstLine] of column.unlistedLines ?? []) {
        addGuess({ column: column.name, value, line: firstLine, part }, value)
        entries.push({ path: ['values', subjectOf(column.name), value], meaning: 'ok' })
      }
    }
    for (const kind of kinds) {
      const cells = kind.cells.flatMap(({ column, text }) => {
        const stated = mappedMeaning(values, column.name, text)
        const isValue = text !== '' || (column.field === 'outcome' && isOutcomeMissing(kind, columns!.layout))
        if (!isValue && stated === undefined) return []
        const path = ['values', subjectOf(column.name), text] as const
        return [{ column, text, path, meaning: stated ?? meaningOf(column, text, kind) }]
      })
      const guessed = isDeclared ? [] : cells.filter(({ column, text }) => !isConfirmed(column, text))
      for (const { column, text } of guessed)
        addGuess({ column: column.name, value: text, line: kind.line, part }, text)
      entries.push(...cells.map(({ path, meaning }) => ({ path, meaning })))
      const causes = cells.filter(({ meaning }) => meaning === 'info' || meaning === 'fail')
      if (kind.discardedReadLine !== null && causes.length > 0 && causes.every((it) => guessed.includes(it)))
        discardedReads.push({ line: kind.discardedReadLine, part, causes })
    }
  }
  for (const { column, operation, text, meaning } of unlistedResults(log)) {
    addGuess({ column, value: text, line: operation.line, part: operation.part ?? 0 }, text)
    entries.push({ path: ['values', `${column}@${operation.f}`, text], meaning })
  }
  const own = {
    map,
    values,
    ...(order && { order }),
    ...(numbers && { numbers }),
    ...(patterns && { patterns }),
  }
  return { mapping: withListedValues(own, entries, given), guesses: [...guesses.values()], discardedReads }
}

/** Whether the user's mapping or the column's documented name says what it holds. */
function isStated(column: Column, given: Mapping): boolean {
  return column.source === 'name' || isMapped(column, given)
}

function isMapped({ name }: Column, { map = {}, values = {} }: Mapping): boolean {
  return mappedTarget(name, map) !== undefined || Object.keys(values).some((it) => namesColumn(it, name))
}

/**
 * Where the mapping finds outcomes among the results, a result that it does not list may be a new failure: any result
 * of an update, and a text that a read returned and nobody wrote. Returns each with the meaning that it has now.
 */
function unlistedResults({ operations, names, mapping, columnsOf }: ParsedLog) {
  const [column] = columnsOf('output')
  const maps = Object.entries(mapping.values ?? {}).filter(
    ([subject, meanings]) =>
      column !== undefined && namesColumn(subject, column) && Object.values(meanings).some(isOutcome),
  )
  if (column === undefined || maps.length === 0) return []
  const scopes = new Set(maps.map(([subject]) => scopeOf(subject).operation))
  const renamed = Object.entries(mapping.values?.[columnsOf('f')[0] ?? ''] ?? {})
  for (const [from, to] of renamed) if (scopes.has(standardName(from))) scopes.add(standardName(to))
  const inputs = new Set(operations.flatMap(({ input }) => input))
  const isRegister = ![...names.values()].includes('append')
  const found = new Map<
    string,
    { column: string; operation: OperationDraft; text: string; meaning: string }
  >()
  for (const operation of operations) {
    const { f, input, output } = operation
    const [name, text] = [names.get(f)!, valueText(output)]
    if (text === '' || output === input || !(scopes.has(name) || scopes.has(null))) continue
    const isWord = typeof output === 'string' && parseFlag(text) === null
    const isUnwritten = name === 'read' && isRegister && isWord && !inputs.has(output)
    const isCode =
      (name === 'write' || (isWord && /^(?:delete|append|enqueue|push|cas|acquire|release)$/.test(name))) &&
      outcomeFromName(text) !== 'ok'
    if (!isUnwritten && !isCode) continue
    const listed = isCode && found.size >= listedValuesMax ? otherValues : text
    const isListed = isUnwritten && mappedMeaning(mapping.values!, column, text) !== undefined
    const meaning = isCode ? 'ok' : JSON.stringify(text)
    if (!isListed && !found.has(`${f} ${listed}`))
      found.set(`${f} ${listed}`, { column, operation, text: listed, meaning })
  }
  return [...found.values()]
}

/** An empty cell says nothing in an invocation, or beside a type or an operation that never returned. */
function isOutcomeMissing({ operations, cells }: RecordKind, layout: string): boolean {
  const hasWords = cells.some(({ column }) => column.field === 'outcome' && column.words !== undefined)
  return operations.ok !== undefined && (layout === 'operations' || hasWords)
}

/** A column of outcomes that is otherwise unused appears only among the value maps. */
function columnEntries(column: Column, log: ParsedLog): MappingEntry[] {
  const { name, field, isTranslated, nonEmptyCount } = column
  if (isTranslated) return []
  if (log.columns.some((it) => it.name === name && it.isOverruled))
    return [{ path: ['map', name], meaning: 'ignore' }]
  const isUnused = field === null && !log.isDeclared
  const isEmptyError = isUnused && nonEmptyCount === 0 && isErrorName(name)
  const successes = isEmptyError ? [''] : isUnused && column.isRetained ? statedSuccesses(log, name) : null
  if (successes === null) return [{ path: ['map', name], meaning: targetOf(column) }]
  return successes.map((text) => ({ path: ['values', name, text], meaning: 'ok' }))
}

/** The meaning of a value that no value map lists. It must not override what another column says. */
function meaningOf({ field }: Column, text: string, { operations }: RecordKind): string {
  const named = outcomeFromName(text) ?? (field === 'type' ? eventTypeNamed(text) : null)
  return named ?? (operations.ok ? 'ok' : operations.fail ? 'fail' : 'info')
}

/** Adds the entries. A guessed `*` goes where its values can be listed, so that a new value is noticed. */
function withListedValues(mapping: Mapping, entries: readonly MappingEntry[], given: Mapping): Mapping {
  const bySubject = new Map<string, Map<string, string>>()
  for (const { path, meaning } of entries) {
    if (path[0] !== 'values') continue
    const meanings = bySubject.getOrInsertComputed(path[1], () => new Map())
    if (meanings.get(path[2]) !== 'ok') meanings.set(path[2], meaning)
  }
  const listed = [...bySubject].flatMap(([subject, meanings]) => {
    const { [otherValues]: other, ...stated } = mapping.values?.[subject] ?? {}
    const isKept =
      meanings.size > listedValuesMax || meaningAt(given, ['values', subject, otherValues]) !== undefined
    return other !== undefined && isKept
      ? []
      : [[subject, { ...Object.fromEntries(meanings), ...stated }] as const]
  })
  const { map } = withMapping(mappingOf(entries.filter(({ path }) => path[0] === 'map')), mapping)
  return { ...mapping, map: map!, values: { ...mapping.values, ...Object.fromEntries(listed) } }
}
