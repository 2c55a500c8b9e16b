/** A live node's durable storage. */
import { closeSync, fstatSync, openSync, writeSync } from 'node:fs'
import { crc32 } from 'node:zlib'
import type Database from 'better-sqlite3'
import { isSqliteError, openSqlite } from '#platform/sqlite.ts'
import { required } from '../../../core/base/assert.ts'
import type { Json } from '../../../core/base/json.ts'
import { unreachable } from '../../../core/base/unreachable.ts'
import { rowKeyOf, type StoredRow } from '../../../core/disk/medium.ts'
import { markOf } from '../../../core/model/damage.ts'
import type { DiskImage, DurableWrite, Key, Row, TableSpec } from '../../../core/model/durable.ts'
import type { GatedWrite } from '../../../core/node/gate.ts'

/** Faultline's own table, next to the protocol's. */
export const metaTable = 'faultline_meta'

/**
 * The write-ahead log grows by 1 MiB, written in pieces: Linux caches a large write as one unit and scans all of it
 * at each sync.
 */
const preallocation = { piece: new Uint8Array(2 ** 14), pieces: 64 }

/**
 * The size of the write-ahead log is checked rarely. After a stat, Linux 6.13 and later give the next write a
 * fine-grained timestamp, which makes the following sync slower.
 */
const commitsPerSizeCheck = 16

/**
 * The number of consecutive puts into one table that share a statement. The overhead of a statement equals the cost of
 * inserting a row.
 */
const putsPerStatement = 8

/** A commit waits for another program's lock in several attempts, so that the wait can be reported while it lasts. */
export const lockWait = { attemptMs: 100, attempts: 50 }

type Put = Extract<DurableWrite, { kind: 'put' }>

interface TableStatements {
  readonly find: Database.Statement
  readonly put: Database.Statement
  readonly putBatch: Database.Statement
  readonly delete: Database.Statement
  readonly deleteFrom: Database.Statement
  readonly deleteUpTo: Database.Statement
}

/**
 * One SQLite table per protocol table, in WAL mode with every commit synced. The version of the last write is stored
 * in the same transaction, so that after any crash the file shows exactly which writes are durable. SQLite has no
 * checksums, so each row gets one, and corruption is detected before a value is used.
 */
export class NodeDisk {
  readonly #database: Database.Database
  readonly #tables: ReadonlyMap<string, TableStatements>
  readonly #begin: Database.Statement
  readonly #commit: Database.Statement
  readonly #setVersion: Database.Statement
  /** The file descriptor of SQLite's write-ahead log. */
  readonly #walDescriptor: number
  #walBytes = 0
  #commits = 0

  /** `pagesMax` is the size limit in pages of 4 KiB, or null. Throws SQLite's errors. */
  constructor(file: string, spec: TableSpec, pagesMax: number | null) {
    const database = openSqlite(file)
    this.#database = database
    // A commit writes whole pages. Log appends fill them, but rows keyed by name each touch a different page, so small
    // pages suit those.
    const pageBytes = Object.values(spec).includes('index') ? 4096 : 1024
    database.pragma(`page_size = ${pageBytes}`)
    database.pragma('journal_mode = WAL')
    database.pragma('synchronous = FULL')
    // A checkpoint stalls the node for some milliseconds, so let the log grow to 16 MiB first.
    database.pragma(`wal_autocheckpoint = ${(16 * 2 ** 20) / pageBytes}`)
    database.exec(
      `CREATE TABLE IF NOT EXISTS ${metaTable} (key TEXT PRIMARY KEY, value INTEGER) WITHOUT ROWID`,
    )
    for (const [table, keys] of Object.entries(spec)) {
      // Without rowids a table keyed by name is one B-tree instead of two, and a commit writes less than half as many
      // pages.
      const [type, kind] = keys === 'index' ? ['INTEGER', ''] : ['TEXT', 'WITHOUT ROWID']
      database.exec(
        `CREATE TABLE IF NOT EXISTS "${table}" (key ${type} PRIMARY KEY, value TEXT, sum INTEGER, version INTEGER) ${kind}`,
      )
    }
    if (pagesMax !== null) database.pragma(`max_page_count = ${(pagesMax * 4096) / pageBytes}`)
    this.#tables = new Map(Object.keys(spec).map((table) => [table, statementsFor(database, table)]))
    this.#begin = database.prepare('BEGIN IMMEDIATE')
    this.#commit = database.prepare('COMMIT')
    this.#setVersion = database.prepare(`INSERT OR REPLACE INTO ${metaTable} VALUES ('version', ?)`)
    this.#walDescriptor = openSync(`${file}-wal`, 'a')
    this.#preallocateWal()
    database.pragma(`busy_timeout = ${lockWait.attemptMs}`)
  }

  /** Loads all rows, in key order. A row with a wrong checksum is loaded as a corruption marker. */
  load(): DiskImage {
    const valueOf = (row: StoredRow): [Key, Json] => [
      row.key,
      checksumOf(row, row.text) === row.sum ? (JSON.parse(row.text) as Json) : markOf('corrupt'),
    ]
    return new Map(
      [...this.#tables.keys()].map((table) => [
        table,
        new Map(Array.from(storedRows(this.#database, table), valueOf)),
      ]),
    )
  }

  /** Stores rows verbatim, even corrupt ones. */
  store(rows: readonly StoredRow[]): void {
    this.#database.transaction(() => {
      for (const { table, key, text, sum, version } of rows)
        this.#tables.get(table)!.put.run(key, text, sum, version)
    })()
  }

  has(table: string, key: Key): boolean {
    return this.#tables.get(table)?.find.get(key) !== undefined
  }

  /**
   * Commits the writes atomically. False if the thread is being terminated and nothing was written, whatever SQLite
   * returned. Throws SQLite's errors (disk full, I/O error), in which case nothing was written either.
   */
  commit(pendingWrites: readonly Pick<GatedWrite, 'writes'>[], version: number): boolean {
    const writes: DurableWrite[] = []
    for (const pending of pendingWrites) for (const write of pending.writes) writes.push(write)
    try {
      if (!didRun(this.#begin.run())) return false
      if (!this.#applyAll(writes, version)) return false
      if (!didRun(this.#setVersion.run(version))) return false
      if (!didRun(this.#commit.run())) return false
    } catch (error) {
      if (this.#database.inTransaction) this.#database.exec('ROLLBACK')
      throw error
    }
    if (++this.#commits % commitsPerSizeCheck === 0) this.#preallocateWal()
    return !this.#database.inTransaction
  }

  close(): void {
    closeSync(this.#walDescriptor)
    this.#database.close()
  }

  /**
   * Preallocates the write-ahead log: syncing a file that has grown also writes its length, which takes 50 % longer.
   * SQLite reads the log up to the first invalid frame.
   */
  #preallocateWal(): void {
    const size = fileBytes(this.#walDescriptor)
    if (size === null || size === this.#walBytes) return
    this.#walBytes = size
    try {
      for (let i = 0; i < preallocation.pieces; i++)
        this.#walBytes += writeSync(this.#walDescriptor, preallocation.piece)
    } catch {
      // The real disk is full. The log then grows with each commit, as long as one fits.
    }
  }

  #applyAll(writes: readonly DurableWrite[], version: number): boolean {
    for (let at = 0; at < writes.length;) {
      const first = writes[at]!
      const table = required(this.#tables.get(first.table), `The protocol declares no table ${first.table}.`)
      const next = writes.slice(at, at + putsPerStatement)
      const isSameTablePut = (write: DurableWrite): write is Put =>
        write.kind === 'put' && write.table === first.table
      const isBatch = next.length === putsPerStatement && next.every(isSameTablePut)
      const result = isBatch
        ? putRows(table.putBatch, next, version)
        : this.#applyWrite(table, first, version)
      if (!didRun(result)) return false
      at += isBatch ? putsPerStatement : 1
    }
    return true
  }

  #applyWrite(table: TableStatements, write: DurableWrite, version: number): unknown {
    switch (write.kind) {
      case 'put':
        return putRows(table.put, [write], version)
      case 'delete':
        return table.delete.run(write.key)
      case 'deleteFrom':
        return table.deleteFrom.run(write.key)
      case 'deleteUpTo':
        return table.deleteUpTo.run(write.key)
      default:
        return unreachable(write)
    }
  }
}

/** Every row of a table, in key order. */
export function storedRows(database: Database.Database, table: string): Iterable<StoredRow> {
  return database
    .prepare<[string], StoredRow>(
      `SELECT ? AS "table", key, value AS text, sum, version FROM "${table}" ORDER BY key`,
    )
    .iterate(table)
}

/** Whether the error reports a corrupt page, a file that is not a database, or a missing table or column. */
export function isCorruptionError(error: unknown): boolean {
  if (!isSqliteError(error)) return false
  return /^SQLITE_(CORRUPT|NOTADB)/.test(error.code) || /^no such (table|column)/.test(error.message)
}

/** Covers the row's location too, so that a misplaced row is detected. */
export function checksumOf(location: Row, text: string): number {
  return crc32(`${rowKeyOf(location)} ${text}`)
}

function putRows(insert: Database.Statement, puts: readonly Put[], version: number): unknown {
  const values: Key[] = []
  for (const put of puts) {
    const text = JSON.stringify(put.value)
    values.push(put.key, text, checksumOf(put, text), version)
  }
  return insert.run(...values)
}

/** Null in a thread that is being terminated. */
function fileBytes(file: number): number | null {
  return (fstatSync(file) as { size: number } | undefined)?.size ?? null
}

function statementsFor(database: Database.Database, table: string): TableStatements {
  const insert = (rows: number): Database.Statement =>
    database.prepare(`INSERT OR REPLACE INTO "${table}" VALUES ${Array(rows).fill('(?, ?, ?, ?)').join()}`)
  return {
    find: database.prepare(`SELECT 1 FROM "${table}" WHERE key = ?`),
    put: insert(1),
    putBatch: insert(putsPerStatement),
    delete: database.prepare(`DELETE FROM "${table}" WHERE key = ?`),
    deleteFrom: database.prepare(`DELETE FROM "${table}" WHERE key >= ?`),
    deleteUpTo: database.prepare(`DELETE FROM "${table}" WHERE key <= ?`),
  }
}

/** In a thread that is being terminated, SQLite's calls return undefined and do nothing. */
function didRun(result: unknown): boolean {
  return result !== undefined
}
