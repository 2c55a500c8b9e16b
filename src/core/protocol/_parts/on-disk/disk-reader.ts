/** Read access to one node's durable rows, whether they are in a SQLite file or in memory. */
import type { Json } from '../../../base/json.ts'
import type { FileState } from '../../../model/display/disk-table.ts'
import type { DiskImage, Key, TableRow, TableSpec } from '../../../model/durable.ts'

/** A row with a wrong checksum is read as a damage mark. A table that does not exist is empty. */
export interface DiskReader {
  /** The same object for as long as only the node's own writes have changed the disk. */
  readonly identity: object
  /** Read it last: a file may turn out to be unreadable in any call. */
  readonly state: FileState
  readonly tables: readonly string[]
  get(table: string, key: Key): Json | undefined
  /** The lowest and the highest key of an index table; null if it is empty. */
  bounds(table: string): readonly [first: number, last: number] | null
  /** The rows of an index table from `from` to `to`, in key order. */
  range(table: string, from: number, to: number): TableRow[]
  /** Some rows of a table with named keys: all of them, unless it has more than `count`. */
  some(table: string, count: number): TableRow[]
  /** Reads the whole table, like `newest`. */
  count(table: string): number
  newest(table: string, offset: number, count: number): TableRow[]
}

/** `recent` has the keys of a table that were written last, oldest first, because an image keeps no versions. */
export function imageReader(
  image: DiskImage,
  spec: TableSpec,
  recent: (table: string) => readonly Key[],
): DiskReader {
  const keysOf = (table: string): Key[] => [...(image.get(table)?.keys() ?? [])]
  const rowsAt = (table: string, keys: readonly Key[]): TableRow[] =>
    keys.flatMap((key) => {
      const value = image.get(table)?.get(key)
      return value === undefined ? [] : { table, key, value }
    })
  return {
    identity: image,
    state: [...image.values()].some(({ size }) => size > 0) ? 'readable' : 'empty',
    tables: [...image.keys()].sort(),
    get: (table, key) => image.get(table)?.get(key),
    bounds: (table) => boundsOf(image.get(table)),
    range: (table, from, to) =>
      rowsAt(
        table,
        Array.from({ length: to - from + 1 }, (_, i) => from + i),
      ),
    some: (table, count) => rowsAt(table, firstKeys(image.get(table), count)),
    count: (table) => image.get(table)?.size ?? 0,
    newest(table, offset, count) {
      const keys =
        spec[table] === 'index'
          ? keysOf(table).sort((a, b) => Number(b) - Number(a))
          : [...new Set([...keysOf(table), ...recent(table)].reverse())].filter((key) =>
              image.get(table)?.has(key),
            )
      return rowsAt(table, keys.slice(offset, offset + count))
    },
  }
}

const gapDepthMax = 64

function firstKeys(rows: ReadonlyMap<Key, Json> | undefined, count: number): Key[] {
  const keys: Key[] = []
  for (const key of rows?.keys() ?? []) if (keys.push(key) === count) break
  return keys
}

/** A log without gaps begins with its first row in write order, so its bounds are found without reading every key. */
function boundsOf(rows: ReadonlyMap<Key, Json> | undefined): readonly [number, number] | null {
  if (rows === undefined || rows.size === 0) return null
  const start = Number(rows.keys().next().value)
  const end = start + rows.size - 1
  // A gap near the end shows in the tail, and an earlier one as a row just beyond `end`.
  const tail = Array.from({ length: Math.min(rows.size, gapDepthMax) }, (_, i) => end - i)
  if (tail.every((key) => rows.has(key)) && !rows.has(end + 1) && !rows.has(start - 1)) return [start, end]
  let [first, last] = [Infinity, -Infinity]
  for (const key of rows.keys()) [first, last] = [Math.min(first, Number(key)), Math.max(last, Number(key))]
  return [first, last]
}
