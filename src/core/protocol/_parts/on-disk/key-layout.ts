/** The layout of a key-value store, and the default one: a column for each of the keys that were written last. */
import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import type { OwnRequest, Subject } from '../../../model/display/disk-table.ts'
import type { Row, TableSpec } from '../../../model/durable.ts'
import { writesOf } from '../../../model/operation.ts'
import { textFor, verbatim, type CatalogueText } from '../../../text/catalogue-text.ts'
import { compareNames } from '../face.ts'
import type { DiskFile } from './disk-file.ts'
import type { Cell, CellLook, Column, DiskLayout, Disks } from './layout.ts'

export interface KeysDeclaration extends Pick<DiskLayout, 'legend'> {
  /** The tables that hold keys. */
  readonly tables: readonly string[]
  /** The key that a row of these tables is about. By default, the row's own. */
  keyOf?(row: Row): string
  cellsOf(file: DiskFile, key: string): Cell[]
  titleOf?(key: string): CatalogueText
  readonly width?: number
  fixedColumns?(disks: Disks): Column[]
}

/** Older keys are only in the listing of a file. */
const keysMax = 48
/** The characters that fit a narrow column of the default layout. There are two widths, so that columns seldom move. */
const narrowLengthMax = 9

export function keyLayout(keys: KeysDeclaration): DiskLayout {
  return {
    ...(keys.legend && { legend: keys.legend }),
    fixedColumns: (disks) => keys.fixedColumns?.(disks) ?? [],
    subjects({ files, recent }, wanted) {
      const stored = files.flatMap((file) => keys.tables.flatMap((table) => file.some(table, keysMax)))
      const namesOf = (rows: readonly Row[]): string[] =>
        rows.map((row) => keys.keyOf?.(row) ?? String(row.key))
      const written = namesOf(recent.filter(({ table }) => keys.tables.includes(table)))
      const latest = lastDistinct([...namesOf(stored).sort(compareNames), ...written]).slice(-keysMax)
      const isHeld = (key: string): boolean => files.some((file) => keys.cellsOf(file, key).length > 0)
      return lastDistinct([...wanted.map(String), ...latest]).filter(isHeld)
    },
    columnsOf: (subject) => [
      {
        title: keys.titleOf?.(String(subject)) ?? verbatim(String(subject)),
        width: keys.width ?? 1,
        cellsOf: (file) => keys.cellsOf(file, String(subject)),
      },
    ],
    subjectOf: ({ operation }) =>
      'key' in operation ? operation.key : (writesOf(operation)[0]?.[0] ?? null),
    compare: compareNames,
  }
}

/** Each item at its last position. */
export function lastDistinct<T extends Subject>(items: readonly T[]): T[] {
  return [...new Set(items.toReversed())].reverse()
}

/** For rows that do not name their request: whether one of `values` is what the request writes to `key`. */
export function writesOneOf({ operation }: OwnRequest, key: string, values: readonly Json[]): boolean {
  const written =
    'value' in operation && 'key' in operation
      ? [[operation.key, operation.value] as const]
      : writesOf(operation)
  return written.some(
    ([own, value]) => own === key && values.some((held) => canonicalJson(held) === canonicalJson(value)),
  )
}

/** A key's values, or their number if they have more characters than fit the cell. The status lists them all. */
export function siblingsLook(
  values: readonly string[],
  vector: string,
  lengthMax: number,
): Pick<CellLook, 'text' | 'note' | 'status'> {
  const [text, count] = [values.join(' | '), values.length]
  return {
    text: count > 1 && text.length > lengthMax ? textFor('onDisk.siblings', { count }) : text,
    note: vector,
    status:
      count > 1
        ? textFor('onDisk.siblings.status', { values: text, vector })
        : textFor('onDisk.version.status', { vector }),
  }
}

/** For a protocol that declares no layout: the rows that were written last, as they are. */
export function defaultLayout(spec: TableSpec): DiskLayout {
  const tables = Object.keys(spec)
  const rowOf = (name: string): Row => {
    const [table = '', key = ''] = name.split(/ (.*)/s)
    return { table, key: spec[table] === 'index' ? Number(key) : key }
  }
  const layout = keyLayout({
    tables,
    keyOf: ({ table, key }) => `${table} ${key}`,
    titleOf: (name) => verbatim(tables.length === 1 ? String(rowOf(name).key) : name),
    cellsOf(file, name) {
      const { table, key } = rowOf(name)
      return file.cell(table, key, (value: Json) => plainLook(String(key), value))
    },
  })
  const subjectOf: DiskLayout['subjectOf'] = (request, disks) => {
    const key = layout.subjectOf(request, disks)
    const table = tables.find(
      (name) => key !== null && disks.files.some((file) => file.get(name, key) !== undefined),
    )
    return table === undefined ? null : `${table} ${key}`
  }
  const columnsOf: DiskLayout['columnsOf'] = (subject, disks, isCurrent) =>
    layout.columnsOf(subject, disks, isCurrent).map((column) => {
      const lines = disks.files
        .flatMap((file) => column.cellsOf(file))
        .flatMap(({ text, note }) => [text, note])
      const isWide = lines.some((line) => typeof line === 'string' && line.length > narrowLengthMax)
      return { ...column, width: isWide ? 2.3 : 1.25 }
    })
  return { ...layout, subjectOf, columnsOf }
}

/** An object takes both lines. A list, such as a log that is saved whole, shows its last item. */
function plainLook(key: string, value: Json): CellLook {
  const holds = (request: OwnRequest): boolean => writesOneOf(request, key, [value])
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    const fields = Object.entries(value).map(
      ([name, field]) => `${/^\w+$/.test(name) ? name : JSON.stringify(name)}:${JSON.stringify(field)}`,
    )
    const rest = fields.splice(Math.ceil(fields.length / 2))
    if (rest.length === 0) return { text: `{${fields.join()}}`, holds }
    return { text: `{${fields.join()},`, note: `${rest.join()}}`, holds }
  }
  if (!Array.isArray(value) || value.length < 2) return { text: JSON.stringify(value), holds }
  return {
    text: `…${JSON.stringify(value.at(-1))}]`,
    note: textFor('onDisk.items', { count: value.length }),
    holds,
  }
}
