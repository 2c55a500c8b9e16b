/** Direct access to a node's database for disk faults, bypassing the node. */
import type Database from 'better-sqlite3'
import { existsSync, statSync, truncateSync } from 'node:fs'
import { openSqlite } from '#platform/sqlite.ts'
import type { Medium, StoredRow } from '../../../core/disk/medium.ts'
import type { Row, TableSpec } from '../../../core/model/durable.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { checksumOf, isCorruptionError, NodeDisk, storedRows } from '../node/node-disk.ts'
import { databaseFile, wipeDatabase } from './data-folder.ts'

/** Implements `Medium`, the raw row storage that the disk layer damages and repairs, on a node's SQLite file. */
export class DatabaseMedium implements Medium {
  readonly #folder: string
  readonly #node: NodeId
  readonly #file: string
  readonly #tables: TableSpec

  constructor(folder: string, node: NodeId, tables: TableSpec) {
    this.#folder = folder
    this.#node = node
    this.#file = databaseFile(folder, node)
    this.#tables = tables
  }

  /** A consistent snapshot of each table, up to the first page that SQLite cannot read. Works while the node writes. */
  rows(): readonly StoredRow[] {
    const rows: StoredRow[] = []
    this.#withDatabase((database) => {
      // Otherwise SQLite reads nothing from a file that is shorter than its header says.
      database.unsafeMode().pragma('writable_schema = ON')
      database.exec('BEGIN')
      for (const table of Object.keys(this.#tables))
        ignoreCorruption(() => {
          for (const row of storedRows(database, table)) if (typeof row.text === 'string') rows.push(row)
        })
    })
    return rows
  }

  put({ table, key, text, sum }: StoredRow): void {
    this.#withDatabase((database) =>
      database.prepare(`UPDATE "${table}" SET value = ?, sum = ? WHERE key = ?`).run(text, sum, key),
    )
  }

  replace(rows: readonly StoredRow[]): void {
    wipeDatabase(this.#folder, this.#node)
    const disk = new NodeDisk(this.#file, this.#tables, null)
    try {
      disk.store(rows)
    } finally {
      disk.close()
    }
  }

  truncate(fraction: number): void {
    if (!existsSync(this.#file)) return
    // Move the write-ahead log's content into the file.
    this.#withDatabase((database) => database.pragma('wal_checkpoint(TRUNCATE)'))
    truncateSync(this.#file, Math.floor(statSync(this.#file).size * (1 - fraction)))
  }

  checksum(location: Row, text: string): number {
    return checksumOf(location, text)
  }

  #withDatabase(use: (database: Database.Database) => unknown): void {
    if (!existsSync(this.#file)) return
    const database = openSqlite(this.#file)
    try {
      ignoreCorruption(() => use(database))
    } finally {
      database.close()
    }
  }
}

function ignoreCorruption(work: () => unknown): void {
  try {
    work()
  } catch (error) {
    if (!isCorruptionError(error)) throw error
  }
}
