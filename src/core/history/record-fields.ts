import type { Json } from '../base/json.ts'
import { phrase, type Sentence } from '../model/sentence.ts'
import { isAnnotation, isCollectionName, recognisedColumn } from './field-names.ts'
import { Misreading, quoted, type TextPlace } from './history-problem.ts'
import { soundsLikeFailure } from './outcome-words.ts'
import {
  previewRowsMax,
  type ColumnMap,
  type HistoryField,
  type PreviewRow,
  type ReadColumn,
  type RecordLayout,
  type TimeUnit,
} from './reading-report.ts'

/** A record by field; undefined where it has none. */
export type Fields = { [field in HistoryField]?: Json | undefined }
export type Members = { readonly [name: string]: Json | undefined }

/** A column, with a profile of its values unless it was bound by its standard name or by the user. */
export interface Column extends ReadColumn {
  /** Records in which it is not empty. */
  filled: number
  /** Its scalar values, up to `distinctMax`. */
  readonly distinct: Set<Json>
  /** Whether a value says that something failed: a word such as `timeout`, or false. */
  failure: 'word' | 'false' | null
}

const distinctMax = 10_000
/** More names than these in one file are data used as names. */
const columnsMax = 1000
const cellLengthMax = 80
const namesShownMax = 20

/** Binds the columns of a file to fields as they appear, and picks the fields out of each record. */
export class RecordFields {
  readonly layout: RecordLayout
  readonly #map: ColumnMap
  readonly #columns = new Map<string, Column>()
  readonly #bound: { [field in HistoryField]?: Column } = {}
  readonly #preview: { readonly line: number; readonly members: Members }[] = []
  /** Records picked so far. */
  count = 0

  constructor(layout: RecordLayout, map: ColumnMap) {
    this.layout = layout
    this.#map = map
  }

  get columns(): readonly Column[] {
    return [...this.#columns.values()]
  }

  /** Columns that hold data and are not read. */
  get ignored(): readonly Column[] {
    return this.columns.filter(({ field, filled }) => field === null && filled > 0)
  }

  /** Ignored columns that may hold a field under a name that is not known. */
  get unexplained(): readonly Column[] {
    const isStandard = (name: string): boolean => recognisedColumn(name, this.layout, {}).source === 'name'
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

  /** Binds the names that are new. The user's map goes before standard names, and those before synonyms. */
  declare(names: readonly string[], place: TextPlace): void {
    const fresh = names.filter((name) => !this.#columns.has(name))
    if (this.#columns.size + fresh.length > columnsMax)
      throw new Misreading(place, phrase`more than ${columnsMax} different field names`, phrase`fewer`)
    const found = fresh.map((name) => recognisedColumn(name, this.layout, this.#map))
    let clash: Misreading | null = null
    for (const column of found) {
      const { name, field } = column
      const bound = field === null ? undefined : this.#bound[field]
      const rivals = [...(bound === undefined ? [] : [bound]), ...found.filter((one) => one !== column)]
      const rival = rivals.find((one) => field !== null && one.field === field && rank(one) >= rank(column))
      const loses = rivals.some((one) => field !== null && one.field === field && rank(one) > rank(column))
      const other = rival ?? bound
      if (!loses && other !== undefined) clash ??= twoColumns(name, other.name, field!, place)
      const binding = loses || other !== undefined ? { name, field: null, unit: null, source: null } : column
      const profiled: Column = { ...binding, filled: 0, distinct: new Set(), failure: null }
      this.#columns.set(name, profiled)
      if (profiled.field !== null) this.#bound[profiled.field] = profiled
    }
    if (clash !== null) throw clash
  }

  pick(members: Members, place: TextPlace): Fields {
    const fields = noFields()
    this.count++
    for (const name in members) {
      const column = this.#columns.get(name) ?? this.#declared(name, members, place)
      const value = members[name]
      if (column.field !== null) fields[column.field] = value
      if (column.field === null || (column.field === 'output' && column.source === 'synonym'))
        profile(column, value ?? null)
    }
    return fields
  }

  #declared(name: string, members: Members, place: TextPlace): Column {
    this.declare(Object.keys(members), place)
    return this.#columns.get(name)!
  }

  /** Names the synonyms and the ignored columns. `isCollection`: the file is `history/1`. */
  notes(isCollection: boolean): Sentence[] {
    const synonyms = this.columns
      .filter(({ name, source }) => source === 'synonym' && !(isCollection && isCollectionName(name)))
      .map(({ name, field }) => `${quoted(name)} → ${field}`)
    return [
      ...(synonyms.length === 0 ? [] : [phrase`columns recognised by synonym: ${synonyms.join(', ')}`]),
      ...(this.ignored.length === 0 ? [] : [phrase`columns that were ignored: ${namesOf(this.ignored)}`]),
    ]
  }
}

export function namesOf(columns: readonly Column[]): string {
  const names = columns.slice(0, namesShownMax).map(({ name }) => quoted(name))
  return [...names, ...(columns.length > names.length ? ['…'] : [])].join(', ')
}

/** Every record gets the same shape, which keeps the engine on its fast path. */
function noFields(): Fields {
  const none = undefined
  return { process: none, type: none, f: none, key: none, value: none, output: none, time: none, index: none }
}

/** `call` goes before `callNs`: where a file has both, the first is its order and the second an annotation. */
function rank({ source, unit }: ReadColumn): number {
  return source === 'map' ? 3 : source === 'name' ? (unit === null ? 2 : 1) : 0
}

function twoColumns(name: string, other: string, field: HistoryField, place: TextPlace): Misreading {
  return new Misreading(
    place,
    phrase`two columns for ${field}, ${quoted(name)} and ${quoted(other)}`,
    phrase`one (choose it with --map COLUMN=${field})`,
  )
}

function profile(column: Column, value: Json): void {
  if (value === null || value === '') return
  column.filled++
  if (typeof value === 'object') return
  if (column.distinct.has(value)) return
  if (column.distinct.size < distinctMax) column.distinct.add(value)
  if (soundsLikeFailure(value)) column.failure = 'word'
  else if (/^false$/i.test(String(value))) column.failure ??= 'false'
}

function cellText(value: Json | undefined): string {
  const text = typeof value === 'string' ? value : JSON.stringify(value ?? null)
  return text.length > cellLengthMax ? `${text.slice(0, cellLengthMax)}…` : text
}
