import type { Json } from '../base/json.ts'

/** The key type of a table: integers (a log) or names (single records, accounts). */
export type TableKeys = 'index' | 'name'

/** The tables of one node's disk. The live runtime makes one SQLite table of each. */
export type TableSpec = { readonly [table: string]: TableKeys }

export type Key = number | string

/** The address of a row. */
export interface Row {
  readonly table: string
  readonly key: Key
}

export interface TableRow extends Row {
  readonly value: Json
}

/** One change to the disk. `deleteFrom` and `deleteUpTo` are for index tables, bounds included. */
export type DurableWrite =
  | { readonly kind: 'put'; readonly table: string; readonly key: Key; readonly value: Json }
  | { readonly kind: 'delete'; readonly table: string; readonly key: Key }
  | { readonly kind: 'deleteFrom'; readonly table: string; readonly key: number }
  | { readonly kind: 'deleteUpTo'; readonly table: string; readonly key: number }

/** The contents of a node's disk: table → key → value. Absent tables are empty. */
export type DiskImage = Map<string, Map<Key, Json>>

export function emptyDisk(tables: TableSpec): DiskImage {
  return new Map(Object.keys(tables).map((table) => [table, new Map<Key, Json>()]))
}

/** Applies one write in place. */
export function applyWrite(disk: DiskImage, write: DurableWrite): void {
  const table = disk.getOrInsertComputed(write.table, () => new Map<Key, Json>())
  switch (write.kind) {
    case 'put':
      table.set(write.key, write.value)
      return
    case 'delete':
      table.delete(write.key)
      return
    case 'deleteFrom':
      for (const key of table.keys()) if ((key as number) >= write.key) table.delete(key)
      return
    case 'deleteUpTo':
      for (const key of table.keys()) if ((key as number) <= write.key) table.delete(key)
      return
  }
}

/** The rows of an index table in ascending key order. */
export function rowsByIndex(disk: DiskImage, table: string): [number, Json][] {
  return [...(disk.get(table) ?? [])]
    .map(([key, value]): [number, Json] => [key as number, value])
    .sort((a, b) => a[0] - b[0])
}

/** One row, or null. */
export function row(disk: DiskImage, table: string, key: Key): Json {
  return disk.get(table)?.get(key) ?? null
}

/** Copies a disk's tables. Rows are shared, because they are never changed in place. */
export function copyDisk(disk: DiskImage): DiskImage {
  return new Map([...disk].map(([table, rows]) => [table, new Map(rows)]))
}

/** The tables of an embedded protocol, once for each possible group: `s1.log`. */
export function tablesWithin(groups: readonly string[], tables: TableSpec): TableSpec {
  return Object.fromEntries(
    groups.flatMap((group) => Object.entries(tables).map(([table, keys]) => [`${group}.${table}`, keys])),
  )
}
