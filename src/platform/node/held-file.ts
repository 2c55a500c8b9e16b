import type { Database } from 'better-sqlite3'
import { openSqlite } from './sqlite.ts'

/** Kept here, because whoever has forgotten how to let go of a file still holds it: a lock must not go with the garbage. */
const held = new Set<Database>()

/**
 * Holds a file for this process alone and gives how to let go of it; null: another one holds it. The system keeps the
 * lock for as long as the process lives, so that a dead one holds nothing.
 */
export function heldFile(path: string): (() => void) | null {
  const database = openSqlite(path, { timeout: 0 })
  try {
    database.pragma('locking_mode = EXCLUSIVE')
    database.exec('BEGIN EXCLUSIVE')
    held.add(database)
    return () => {
      held.delete(database)
      database.close()
    }
  } catch (error) {
    database.close()
    if (String((error as { code?: unknown }).code).startsWith('SQLITE_BUSY')) return null
    throw error
  }
}
