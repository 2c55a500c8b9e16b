/** One node's file, as a protocol's layout reads it during one query. */
import type { Json } from '../../../base/json.ts'
import type { DiskReader } from './disk-reader.ts'
import { damageOf } from '../../../model/damage.ts'
import type { LogRow, NodeView } from '../../../model/display/node-view.ts'
import type { Key, TableRow } from '../../../model/durable.ts'
import type { NodeId } from '../../../model/identity.ts'
import { textFor } from '../../../text/catalogue-text.ts'
import type { Cell, CellLook } from './layout.ts'

/** The keys of the rows of an index table by their names, for the rows from `low` to `high`. */
interface NameIndex {
  low: number
  high: number
  readonly keys: Map<string, number>
}

/** The indexes outlast a query, so that each row is read for them about once. */
const indexes = new WeakMap<object, Map<string, NameIndex>>()
/** A search goes back this many rows. */
const searchDepthMax = 20_000
const rowsPerRead = 256
/** The end of a log can be overwritten, so this many rows are read again. */
const unsettledRows = 32

export class DiskFile {
  readonly node: NodeId
  /** Null while the node is down. It tells what has become of a row: committed, expired, erased or about to be. */
  readonly view: NodeView | null
  readonly reader: DiskReader
  readonly #values = new Map<string, Json | undefined>()
  readonly #memos = new Map<string, unknown>()

  constructor(node: NodeId, view: NodeView | null, reader: DiskReader) {
    this.node = node
    this.view = view
    this.reader = reader
  }

  get(table: string, key: Key): Json | undefined {
    const id = `${table} ${key}`
    return this.#values.getOrInsertComputed(id, () => this.reader.get(table, key))
  }

  /** A part of a row. Undefined if the row is absent or damaged, or lacks the expected shape. */
  read<V, T>(table: string, key: Key, part: (value: V) => T): T | undefined {
    const value = this.get(table, key)
    return value === undefined ? undefined : attempt(value, part)
  }

  /** The cell of a row, or none if the row is absent or `look` returns null. */
  cell<V>(table: string, key: Key, look: (value: V) => CellLook | null): Cell[] {
    if (this.get(table, key) === undefined) return []
    const seen = this.read(table, key, look)
    if (seen === null) return []
    const damaged = {
      text: textFor('onDisk.damaged'),
      mark: 'refused',
      status: textFor('onDisk.status.damaged'),
    } as const
    return [{ ...(seen ?? damaged), row: { table, key } }]
  }

  /** The running node's memory of an entry, a transaction or a key. */
  remembered(index: LogRow['index']): LogRow | undefined {
    return this.view?.log.findLast((row) => row.index === index)
  }

  bounds(table: string): readonly [first: number, last: number] | null {
    return this.#memo(`bounds ${table}`, () => this.reader.bounds(table))
  }

  /** All rows of a table with named keys, or `count` of them if it has more. */
  some(table: string, count: number): TableRow[] {
    return this.#memo(`some ${table} ${count}`, () => this.reader.some(table, count))
  }

  /** The names of the last rows of an index table, oldest first. */
  lastNames<V>(table: string, count: number, nameOf: (value: V) => string | null): string[] {
    const [, last] = this.bounds(table) ?? []
    if (last === undefined) return []
    return this.reader
      .range(table, last - count + 1, last)
      .flatMap(({ value }) => attempt(value, nameOf) ?? [])
  }

  /** The highest key of an index table whose row has that name. Each table must always be given the same `nameOf`. */
  find<V>(table: string, name: string, nameOf: (value: V) => string | null): number | null {
    const bounds = this.bounds(table)
    if (bounds === null) return null
    const index = this.#memo(`index ${table}`, () => this.#updatedIndex(table, bounds[1], nameOf))
    const found = (): number | null => {
      const key = index.keys.get(name)
      return key !== undefined && this.read(table, key, nameOf) === name ? key : null
    }
    const lowest = Math.max(bounds[0], bounds[1] - searchDepthMax)
    while (found() === null && index.low > lowest) {
      const from = Math.max(lowest, index.low - rowsPerRead)
      for (const { key, value } of this.reader.range(table, from, index.low - 1).reverse()) {
        const rowName = attempt(value, nameOf)
        if (rowName && !index.keys.has(rowName)) index.keys.set(rowName, Number(key))
      }
      index.low = from
    }
    return found()
  }

  #updatedIndex<V>(table: string, last: number, nameOf: (value: V) => string | null): NameIndex {
    const tables = indexes.getOrInsertComputed(this.reader.identity, () => new Map<string, NameIndex>())
    const known = tables.get(table)
    const isUsable =
      known !== undefined &&
      known.high <= last &&
      last - known.high < searchDepthMax &&
      known.keys.size < 2 * searchDepthMax
    const index = isUsable ? known : { low: last + 1, high: last, keys: new Map<string, number>() }
    tables.set(table, index)
    for (const { key, value } of this.reader.range(table, index.high - unsettledRows, last)) {
      const name = attempt(value, nameOf)
      if (name) index.keys.set(name, Number(key))
    }
    index.high = last
    return index
  }

  #memo<T>(id: string, compute: () => T): T {
    return this.#memos.getOrInsertComputed(id, compute) as T
  }
}

/** Undetected damage, a Byzantine peer or another release can leave a row of any shape. */
function attempt<V, T>(value: Json, part: (value: V) => T): T | undefined {
  if (damageOf(value) !== null) return undefined
  try {
    return part(value as V)
  } catch {
    return undefined
  }
}
