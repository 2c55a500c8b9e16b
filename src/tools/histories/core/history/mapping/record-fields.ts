import type { Json } from '../../../../../core/base/json.ts'
import { textFor, type CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import type { Outcome } from '../../../../../core/model/operation.ts'
import {
  isAnnotation,
  isErrorName,
  isGuess,
  mappedTarget,
  recogniseColumn,
  suggestsProcess,
} from './field-names.ts'
import { HistoryParseError, parseError, quoted, type TextLocation } from '../history-problem.ts'
import { optionsText } from './mapping.ts'
import { isFailureWord, withoutPointZero } from './outcome-names.ts'
import {
  previewRowsMax,
  timeFields,
  type ColumnMap,
  type HistoryField,
  type PreviewRow,
  type ReadColumn,
  type RecordLayout,
  type TimeUnit,
} from '../reading-report.ts'

/** A record's values by field; undefined for a missing field. */
export type Fields = { [field in HistoryField]?: Json | undefined } & {
  /** The outcome assigned by a value map. */
  mappedOutcome?: Outcome | undefined
  /** Whether a value map says that the operation found no such key. */
  isAbsent?: true
  /** The cells of columns that were unused or not understood. */
  rest?: { [column: string]: Json } | undefined
}
export type Members = { readonly [name: string]: Json | undefined }

export interface Column extends ReadColumn {
  field: HistoryField | null
  source: ReadColumn['source']
  /** Whether the column was assigned its field only because there was no better candidate. */
  readonly isGuess: boolean
  /** Whether the column is the process only by a guess, which its name does not support. */
  readonly isGuessedProcess: boolean
  /** Whether the column's name says that it holds nothing that a verdict depends on. */
  readonly isIrrelevant: boolean
  /** Whether this is one of several columns for its field. */
  isShared: boolean
  /** Whether a value map takes outcomes from this column, although it is not the column for `outcome`. */
  isTranslated?: true
  /** For an ignored column, the number of records in which it is not empty. */
  nonEmptyCount: number
  /** Whether operations retain cells of this column in their `rest`. */
  isRetained: boolean
  /** In a declared format, the field that this inert column would hold in any other log. */
  readonly synonymOf?: HistoryField
  /** The first line that has the column. For an ignored column, the first in which it is not empty, with that cell. */
  firstCell: { readonly line: number; readonly text: string | null }
  /** For the column of results in a log of events: whether a read has another result under `value`, which counts. */
  isOverruled?: true
  /** For a process that a value map gives outcomes: the values that the map lacks, each with its first line. */
  unlistedLines?: Map<string, number>
  /** For the column of outcomes, the words in it that name one. */
  words?: { [word: string]: Outcome }
}

/** `collection` is `history/1`, which also has the names `op` and `status`. */
export type Definition = 'documented' | 'collection'

/** A file with more distinct field names than this is using data as names. */
const columnsMax = 1000
const cellLengthMax = 80
const namesListedMax = 20

/** Binds the columns of a file to fields as they appear, and picks the fields out of each record. */
export class RecordFields {
  readonly layout: RecordLayout
  /** The definition by which the records are read; null if the log has a format of its own. */
  readonly definition: Definition | null
  readonly #map: ColumnMap
  readonly #givenMap: ColumnMap
  #hasJointColumn = false
  readonly #columns = new Map<string, Column>()
  readonly #bound: { [field in HistoryField]?: Column | undefined } = {}
  /** The columns in the order of the last record, which the next one most likely has too. */
  readonly #lastOrder: Column[] = []
  readonly #preview: { readonly line: number; readonly members: Members }[] = []

  /** `givenMap` is the user's own part of `map`. */
  constructor(layout: RecordLayout, map: ColumnMap, givenMap: ColumnMap, definition: Definition | null) {
    this.layout = layout
    this.definition = definition
    this.#map = map
    this.#givenMap = givenMap
  }

  get columns(): readonly Column[] {
    return [...this.#columns.values()]
  }

  get size(): number {
    return this.#columns.size
  }

  /** Finds a column by name. Letter case matters only if the file has both spellings. */
  findColumn(name: string): Column | undefined {
    return (
      this.#columns.get(name) ??
      this.columns.find((candidate) => candidate.name.toLowerCase() === name.toLowerCase())
    )
  }

  /** Columns that hold data and are not read. */
  get ignored(): readonly Column[] {
    return this.columns.filter(
      ({ field, nonEmptyCount, isTranslated }) => field === null && nonEmptyCount > 0 && !isTranslated,
    )
  }

  /** Ignored columns that may hold a field under a name that is not known. */
  get unrecognised(): readonly Column[] {
    const isStandard = (name: string): boolean => recogniseColumn(name, this.layout, {}).source === 'name'
    return this.ignored.filter(
      ({ name, source }) => source === null && !isAnnotation(name) && !isStandard(name),
    )
  }

  get rows(): PreviewRow[] {
    return this.#preview.map(({ line, members }) => ({
      line,
      cells: this.columns.map(({ name }) => cellText(Object.hasOwn(members, name) ? members[name] : '')),
    }))
  }

  columnOf(field: HistoryField): Column | undefined {
    return this.#bound[field]
  }

  unitOf(field: HistoryField): TimeUnit | null {
    return this.#bound[field]?.unit ?? null
  }

  /** Keeps one of the first records for the report. */
  preview(members: Members, line: number): void {
    if (this.#preview.length < previewRowsMax) this.#preview.push({ line, members })
  }

  /** Binds new column names to fields. The user's map takes precedence over standard names, and those over synonyms. */
  declare(names: readonly string[], location: TextLocation): void {
    const newNames = names.filter((name) => !this.#columns.has(name))
    if (this.#columns.size + newNames.length > columnsMax)
      throw parseError(location, 'history.found.tooManyFields', 'history.expected.fewer', { columnsMax })
    const found = newNames.map((name): Column => {
      const column = recogniseColumn(name, this.layout, this.#map)
      const isIrrelevant = isAnnotation(name) && !isErrorName(name)
      const firstCell = { line: location.line, text: null }
      const isGuessedProcess =
        column.field === 'process' &&
        mappedTarget(name, this.#givenMap) === undefined &&
        column.source === 'map' &&
        !suggestsProcess(name)
      const state = {
        isShared: false,
        nonEmptyCount: 0,
        isRetained: false,
        isIrrelevant,
        isGuessedProcess,
        firstCell,
      }
      const isWeak = isGuess(column, this.layout)
      if (this.#isOfOtherFormat(column, names))
        return { name, field: null, unit: null, source: null, ...state, isGuess: false }
      if (!this.#isInert(column)) return { ...column, ...state, isGuess: isWeak }
      const synonym = isWeak && this.definition === 'collection' ? {} : { synonymOf: column.field! }
      return { name, field: null, unit: null, source: null, ...state, isGuess: false, ...synonym }
    })
    const isFirst = this.#columns.size === 0
    for (const column of found) this.#columns.set(column.name, column)
    if (isFirst && this.layout === 'events' && !found.some(({ field }) => field === 'type')) {
      const status = found.find(({ field }) => field === 'outcome')
      if (status !== undefined) status.field = 'type'
    }
    let conflict: HistoryParseError | null = null
    for (const column of found.toSorted((a, b) => rank(b) - rank(a))) {
      const other = this.#bind(column)
      if (other !== null) conflict ??= duplicateColumnError(column, other, location, !found.includes(other))
    }
    for (const column of found.filter(({ isAlsoProcess }) => isAlsoProcess)) {
      this.#bound.process ??= column
      this.#hasJointColumn = true
    }
    const { duration, call, return: end } = this.#bound
    if (duration !== undefined && call !== undefined && end !== undefined)
      this.#unbind(call.isGuess ? call : duration)
    if (conflict !== null) throw conflict
  }

  /** Whether a documented name is a further field here, because this format has another for the same purpose. */
  #isOfOtherFormat({ field, source }: ReadColumn, names: readonly string[]): boolean {
    if (this.definition === null || source !== 'name') return false
    if (this.layout === 'events')
      return field === 'outcome' && (names.includes('type') || this.#columns.has('type'))
    const has = (name: string): boolean => names.includes(name) || this.#columns.has(name)
    return (
      this.definition === 'collection' &&
      ((field === 'f' && has('op')) || (field === 'outcome' && has('status')))
    )
  }

  /** No verdict depends on the node, so its synonyms count in every format. */
  #isInert({ name, field, source }: ReadColumn): boolean {
    if (this.definition === null || source !== 'synonym' || field === 'node') return false
    return this.definition !== 'collection' || !isCollectionName(name)
  }

  /** Binds a column to its field. Returns a conflicting column of equal rank, if there is one. */
  #bind(column: Column): Column | null {
    const { field } = column
    if (field === null) return null
    const bound = this.#bound[field]
    if (bound === undefined) this.#bound[field] = column
    else if (
      (bound.source === 'map' && column.source === 'map') ||
      isNestedPair(bound, column) ||
      [bound, column].some(isJointKey)
    )
      bound.isShared = column.isShared = true
    else {
      const loses = rank(bound) > rank(column) || column.isGuess || field === 'node'
      this.#unbind(column)
      return loses ? null : bound
    }
    return null
  }

  #unbind(column: Column): void {
    if (this.#bound[column.field!] === column) this.#bound[column.field!] = undefined
    // A second column for the process or a time describes them further.
    const isIrrelevant =
      column.isIrrelevant || column.field === 'process' || timeFields.includes(column.field!)
    Object.assign(column, { field: null, unit: null, source: null, isIrrelevant })
  }

  pick(members: Members, location: TextLocation): Fields {
    const fields = emptyFields()
    let isComposite = this.#hasJointColumn
    let position = 0
    for (const name in members) {
      let column = this.#lastOrder[position]
      if (column?.name !== name)
        column = this.#lastOrder[position] =
          this.#columns.get(name) ?? this.#declareAndGet(name, members, location)
      position++
      const value = members[name]
      const { field } = column
      if (field !== null && !column.isShared) setField(fields, field, value)
      else if (value === null || value === undefined || value === '') continue
      else if (field === 'key' || field === 'process') isComposite = true
      else if (field !== null) fields[field] ??= value
      else {
        if (column.nonEmptyCount++ === 0) column.firstCell = { line: location.line, text: cellText(value) }
        if (
          this.definition === null &&
          column.source === null &&
          (!column.isIrrelevant || isFailureWord(value))
        )
          retainCell(fields, column, value)
      }
    }
    const { process } = this.#bound
    if (process?.isGuessedProcess && this.definition === null)
      retainCell(fields, process, members[process.name] ?? null)
    if (isComposite) this.#compose(fields, members)
    return fields
  }

  /**
   * Builds composite keys and process names such as `users/17`. A slash within a part is escaped, so that different
   * parts give different names.
   */
  #compose(fields: Fields, members: Members): void {
    for (const field of ['key', 'process'] as const) {
      const isJoint = field === 'process' && this.#hasJointColumn
      if (this.#bound[field]?.isShared !== true && !isJoint) continue
      const isPart = (column: Column): boolean =>
        column.field === field || (isJoint && column.isAlsoProcess === true)
      const names = this.columns.filter(isPart).map(({ name }) => name)
      const order = Object.keys(this.#map).map((name) => name.toLowerCase())
      names.sort((a, b) => order.indexOf(a.toLowerCase()) - order.indexOf(b.toLowerCase()))
      const parts = names
        .map((name) => members[name] ?? '')
        .map((part) => (typeof part === 'string' ? part : JSON.stringify(part)))
      if (parts.some((part) => part !== ''))
        fields[field] = parts.map((part) => part.replace(/^[[{"#]|[\\/]/g, '\\$&')).join('/')
    }
  }

  #declareAndGet(name: string, members: Members, location: TextLocation): Column {
    this.declare(Object.keys(members), location)
    return this.#columns.get(name)!
  }

  /** Names the synonyms and the ignored columns. `isCollection`: the file is `history/1`, with its own two names. */
  notes(isCollection: boolean): CatalogueText[] {
    const synonyms = this.columns
      .filter(({ name, source }) => source === 'synonym' && !(isCollection && isCollectionName(name)))
      .map(({ name, field }) => `${quoted(name)} → ${field}`)
    return [
      synonyms.length > 0 && textFor('history.columnSynonyms', { synonyms: synonyms.join(', ') }),
      this.ignored.length > 0 && textFor('history.columnsIgnored', { names: namesOf(this.ignored) }),
    ].filter((note) => note !== false)
  }
}

function isCollectionName(name: string): boolean {
  return name === 'op' || name === 'status'
}

export function namesOf(columns: readonly Column[]): string {
  const names = columns.slice(0, namesListedMax).map(({ name }) => quoted(name))
  return [...names, ...(columns.length > names.length ? ['…'] : [])].join(', ')
}

/** Every record gets the same shape, which keeps the engine on its fast path. */
function emptyFields(): Fields {
  const none = undefined
  return {
    process: none,
    type: none,
    f: none,
    key: none,
    value: none,
    output: none,
    time: none,
    index: none,
    call: none,
    return: none,
    outcome: none,
    rest: none,
  }
}

/** The same as `fields[field] = value`, which is several times slower because the name varies. */
function setField(fields: Fields, field: HistoryField, value: Json | undefined): void {
  if (field === 'process') fields.process = value
  else if (field === 'f') fields.f = value
  else if (field === 'value') fields.value = value
  else if (field === 'type') fields.type = value
  else if (field === 'time') fields.time = value
  else if (field === 'key') fields.key = value
  else if (field === 'call') fields.call = value
  else if (field === 'return') fields.return = value
  else if (field === 'outcome') fields.outcome = value
  else if (field === 'output') fields.output = value
  else fields[field] = value
}

/**
 * Returns a column's precedence. `call` outranks `callNs`: if a file has both, the first gives the order and the second
 * is an annotation.
 */
function rank({ source, unit, isGuess: isWeak, name }: Column): number {
  if (source === 'synonym') return isWeak ? -2 : name.includes('.') ? -1 : 0
  return source === 'map' ? 3 : unit === null ? 2 : 1
}

/**
 * Whether one column is nested in the other, like `resp` and `resp.value`: a member that is a map in some records, and
 * null or a plain value in others.
 */
function isNestedPair(a: Column, b: Column): boolean {
  const isNested = a.name.startsWith(`${b.name}.`) || b.name.startsWith(`${a.name}.`)
  return isNested && a.field !== 'key' && a.field !== 'process'
}

/** A key that serves as the process adds to a column that is the key by its name. */
function isJointKey({ field, isAlsoProcess }: Column): boolean {
  return field === 'key' && isAlsoProcess === true
}

/** `isLate`: the other column was bound by an earlier record, so only a mapping of both can replace it. */
function duplicateColumnError({ name }: Column, other: Column, location: TextLocation, isLate: boolean) {
  const field = other.field!
  const first = { map: { [other.name]: field } }
  const second = { map: { [name]: field, ...(isLate && { [other.name]: 'ignore' }) } }
  return new HistoryParseError(
    location,
    textFor('history.found.twoColumnsForField', { field, first: quoted(other.name), second: quoted(name) }),
    textFor('logFormat.expected.oneChoice', { first: optionsText(first), second: optionsText(second) }),
    [first, second],
  )
}

/** Keeps a cell that was not read, so that its possible meanings can be examined. */
export function retainCell(fields: Fields, column: Column, value: Json): void {
  column.isRetained = true
  if (column.name !== '__proto__')
    (fields.rest ??= {})[column.name] = typeof value === 'string' ? withoutPointZero(value) : value
}

function cellText(value: Json | undefined): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null)
  return text.length > cellLengthMax ? `${text.slice(0, cellLengthMax)}…` : text
}
