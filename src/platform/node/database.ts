import Sqlite from 'better-sqlite3'
import type { Database, DatabaseOptions } from '../database.ts'
import { openSqlite } from './sqlite.ts'

/** Opens a SQLite file, or makes it. */
export function openDatabase(path: string, { mode = 'make', pagesMax }: DatabaseOptions = {}): Database {
  const sqlite = openSqlite(path, { readonly: mode === 'read', fileMustExist: mode !== 'make' })
  if (pagesMax !== undefined) sqlite.pragma(`max_page_count = ${pagesMax}`)
  return databaseOf(sqlite)
}

/** A database that is gone when it is closed. */
export function memoryDatabase(): Database {
  return databaseOf(new Sqlite(':memory:'))
}

/** What SQLite itself found wrong; null: it was something else. */
export function foundBySqlite(error: unknown): string | null {
  return error instanceof Sqlite.SqliteError ? error.message : null
}

function databaseOf(sqlite: Sqlite.Database): Database {
  return {
    run: (sql, ...values) => void sqlite.prepare(sql).run(...values),
    rows: (sql, ...values) =>
      sqlite
        .prepare(sql)
        .raw()
        .all(...values) as ReturnType<Database['rows']>,
    close: () => void sqlite.close(),
  }
}
