/** Reads a node's SQLite file for On disk, through a connection of its own that lasts for one query. */
import type Database from 'better-sqlite3'
import { existsSync } from 'node:fs'
import { isSqliteError, openSqlite } from '#platform/sqlite.ts'
import type { Json } from '../../../core/base/json.ts'
import type { DiskReader } from '../../../core/protocol/_parts/on-disk/disk-reader.ts'
import type { FileState } from '../../../core/model/display/disk-table.ts'
import type { Key, TableRow, TableSpec } from '../../../core/model/durable.ts'
import { checksumOf, metaTable } from '../node/node-disk.ts'

type Stored = { readonly key: Key; readonly value: string; readonly sum: number }

/** The control thread waits no longer for a lock, because it also injects the faults. */
const lockWaitMs = 10

/** All reads see the file as of one commit. Only `count` and `newest` read a whole table. */
export class FileReader implements DiskReader {
  readonly identity: object
  readonly tables: readonly string[] = []
  readonly #spec: TableSpec
  readonly #statements = new Map<string, Database.Statement<Key[]>>()
  #database: Database.Database | null = null
  #problem: FileState | null = null

  constructor(file: string, spec: TableSpec, identity: object) {
    this.identity = identity
    this.#spec = spec
    if (!existsSync(file)) return
    this.tables = this.#guarded([], () => {
      this.#database = openSqlite(file, { readonly: true, timeout: lockWaitMs })
      this.#database.exec('BEGIN')
      const names = this.#database
        .prepare(`SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name`)
        .pluck()
        .all()
      // The user may have added tables of any shape.
      return (names as string[]).filter((name) => name !== metaTable && Object.hasOwn(spec, name))
    })
  }

  get state(): FileState {
    const hasRows = this.tables.some(
      (table) => this.#all(table, `SELECT 1 FROM "${table}" LIMIT 1`).length > 0,
    )
    return this.#problem ?? (hasRows ? 'readable' : 'empty')
  }

  get(table: string, key: Key): Json | undefined {
    return this.#rows(table, 'WHERE key = ?', key)[0]?.value
  }

  bounds(table: string): readonly [number, number] | null {
    // SQLite finds a minimum or a maximum without a scan only if it is the whole query.
    const sql = `SELECT (SELECT min(key) FROM "${table}") AS first, (SELECT max(key) FROM "${table}") AS last`
    const [found] = this.#all<{ first: number | null; last: number }>(table, sql)
    return found === undefined || found.first === null ? null : [found.first, found.last]
  }

  range(table: string, from: number, to: number): TableRow[] {
    return this.#rows(table, 'WHERE key BETWEEN ? AND ? ORDER BY key', from, to)
  }

  some(table: string, count: number): TableRow[] {
    return this.#rows(table, 'ORDER BY key LIMIT ?', count)
  }

  count(table: string): number {
    return this.#all<{ count: number }>(table, `SELECT count(*) AS count FROM "${table}"`)[0]?.count ?? 0
  }

  newest(table: string, offset: number, count: number): TableRow[] {
    const order = this.#spec[table] === 'index' ? 'key DESC' : 'version DESC, key'
    return this.#rows(table, `ORDER BY ${order} LIMIT ? OFFSET ?`, count, offset)
  }

  close(): void {
    this.#database?.close()
  }

  #rows(table: string, clauses: string, ...parameters: Key[]): TableRow[] {
    const stored = this.#all<Stored>(
      table,
      `SELECT key, value, sum FROM "${table}" ${clauses}`,
      ...parameters,
    )
    return stored.map(({ key, value: text, sum }) => ({
      table,
      key,
      value:
        checksumOf({ table, key }, text) === sum ? (JSON.parse(text) as Json) : { $damaged: 'corrupt', text },
    }))
  }

  #all<T>(table: string, sql: string, ...parameters: Key[]): T[] {
    if (!this.tables.includes(table)) return []
    return this.#guarded([], () => {
      const statement = this.#statements.getOrInsertComputed(sql, () => this.#database!.prepare<Key[]>(sql))
      return statement.all(...parameters) as T[]
    })
  }

  #guarded<T>(fallback: T, read: () => T): T {
    try {
      return read()
    } catch (error) {
      if (!isSqliteError(error)) throw error
      this.#problem = /^SQLITE_(BUSY|LOCKED)/.test(error.code) ? 'locked' : 'unreadable'
      return fallback
    }
  }
}
