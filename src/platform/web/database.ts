import program from '@sqlite.org/sqlite-wasm/sqlite3.wasm?url'
import type { Database, DatabaseOptions } from '../database.ts'
import { isThere, readBytes, writeWhole } from './files.ts'
import { SqliteProblem, startSqlite } from './sqlite.ts'

/** Whoever imports this waits until SQLite is there; others begin without it. */
const sqlite = await startSqlite(await WebAssembly.compile(await (await fetch(program)).arrayBuffer()))

/** Opens a SQLite file, or makes it. What is written lies in memory until it is saved or closed. */
export function openDatabase(path: string, { mode = 'make', pagesMax }: DatabaseOptions = {}): Database {
  const bytes = mode === 'make' && !isThere(path) ? null : readBytes(path)
  const database = sqlite.open(bytes)
  if (pagesMax !== undefined) database.run(`PRAGMA max_page_count = ${pagesMax}`)
  let isOpen = true
  const save = (): void => writeWhole(path, database.bytes())
  return {
    run: (sql, ...values) => database.run(sql, ...values),
    rows: (sql, ...values) => database.rows(sql, ...values),
    save,
    close() {
      if (!isOpen) return
      isOpen = false
      if (mode !== 'read') save()
      database.close()
    },
  }
}

/** A database that is gone when it is closed. */
export function memoryDatabase(): Database {
  return sqlite.open(null)
}

/** What SQLite itself found wrong; null: it was something else. */
export function foundBySqlite(error: unknown): string | null {
  return error instanceof SqliteProblem ? error.message : null
}
