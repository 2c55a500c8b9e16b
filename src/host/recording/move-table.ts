/**
 * The table of a run file that has one row for each move (a fault, a heal or an intervention). The files of releases up to
 * 0.8.0 lack it.
 *
 * A row points into the trace, whose events count from 1. `seq` is the last event before the move was accepted.
 * `outcome.seq` is the move's own event if it has one, and otherwise the last event before it was settled.
 */
import { moveRowsGuard } from '../../contract/guard/move-guard.ts'
import { validateWith } from '../../contract/guard/validate.ts'
import { UserError } from '../../contract/user-error.ts'
import { eventPositionOf, isEventOf, type MoveRow } from '../../core/trace/move-row.ts'
import { problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { Database } from '../../platform/database.ts'
import type { TraceStore } from './trace-store.ts'

export const movesTable = 'CREATE TABLE moves (id INTEGER PRIMARY KEY, content TEXT NOT NULL) STRICT'

export function hasMovesTable(database: Database): boolean {
  return database.rows('SELECT 1 FROM sqlite_schema WHERE sql = ?', movesTable).length > 0
}

/** Adds or replaces these rows, all or none. */
export function putMoveRows(database: Database, rows: readonly MoveRow[]): void {
  atomically(database, () => insertRows(database, rows))
}

/** Replaces the whole table with these rows. If that fails, the table stays as it was. */
export function replaceMoveRows(database: Database, rows: readonly MoveRow[]): void {
  atomically(database, () => {
    if (hasMovesTable(database)) database.run('DELETE FROM moves')
    insertRows(database, rows)
  })
}

function insertRows(database: Database, rows: readonly MoveRow[]): void {
  if (!hasMovesTable(database)) database.run(movesTable)
  for (const { id, ...content } of rows)
    database.run('INSERT OR REPLACE INTO moves VALUES (?, ?)', id, JSON.stringify(content))
}

/** Undoes the writes if one throws. Unlike `BEGIN`, a savepoint also works inside a transaction that is already open. */
function atomically(database: Database, write: () => void): void {
  database.run('SAVEPOINT moves')
  try {
    write()
    database.run('RELEASE moves')
  } catch (error) {
    try {
      database.run('ROLLBACK TO moves')
      database.run('RELEASE moves')
    } catch {
      // On a full disk, SQLite may have rolled back by itself.
    }
    throw error
  }
}

export function moveRowsIn(database: Database): { moveRows?: readonly MoveRow[] } {
  if (!hasMovesTable(database)) return {}
  const stored = database.rows('SELECT id, content FROM moves ORDER BY id') as [number, string][]
  const rows = stored.map(([id, content]): unknown => ({ ...JSON.parse(content), id }))
  return { moveRows: validateWith(moveRowsGuard, rows, 'moves') }
}

/** Throws if a row points outside a trace of that length. */
export function checkPositions(rows: readonly MoveRow[], length: number): void {
  rows.forEach(({ seq, outcome }, index) => {
    if (seq > length) throw rowError(index, 'seq', textFor('runFile.moveOutsideTrace', { seq, length }))
    if (outcome.kind === 'pending') return
    const isEventBeforeFirst = outcome.hasEvent && outcome.seq === 0
    if (outcome.seq > length || isEventBeforeFirst)
      throw rowError(index, 'outcome.seq', textFor('runFile.moveOutsideTrace', { seq: outcome.seq, length }))
  })
}

/** Throws if a row points at an event that does not record its move, or that another row has. */
export function checkEvents(rows: readonly MoveRow[], store: TraceStore): void {
  const seqs = rows.flatMap((row) => eventPositionOf(row)?.seq ?? []).sort((a, b) => a - b)
  const unclaimed = new Map(store.eventsAt(seqs).map((event) => [event.seq, event]))
  rows.forEach((row, index) => {
    const position = eventPositionOf(row)
    if (position === null) return
    const event = unclaimed.get(position.seq)
    if (event === undefined || event.timeUs !== position.timeUs || !isEventOf(row, event))
      throw rowError(index, 'outcome.seq', textFor('runFile.notEventOfMove', { seq: position.seq }))
    unclaimed.delete(position.seq)
  })
}

function rowError(index: number, field: string, problem: CatalogueText): UserError {
  return new UserError(problemAt(`moves[${index}].${field}`, problem))
}
