/** Interprets SQLite's error for a failed commit. */
import { diskStopReasons } from '../../../core/disk/disk-fault-state.ts'
import type { NodeId } from '../../../core/model/identity.ts'

/** A message for the user and a reason for the trace. */
export function diskFailure(node: NodeId, error: Error): { sentence: string; reason: string } {
  const code = (error as Error & { readonly code?: string }).code ?? error.name
  const consequence = 'it has stopped serving, and nothing that it acknowledged is lost'
  if (code === 'SQLITE_FULL')
    return { sentence: `The disk of ${node} is full: ${consequence}.`, reason: diskStopReasons.full }
  if (isLockError(error))
    return {
      sentence: `${lockedSentence(node)} The node has stopped, and nothing that it acknowledged is lost.`,
      reason: diskStopReasons.locked,
    }
  const cause = code.startsWith('SQLITE_IOERR')
    ? `The disk of ${node} failed (${code})`
    : `The database of ${node} failed to commit (${code}: ${error.message})`
  return { sentence: `${cause}: ${consequence}.`, reason: diskStopReasons.failed }
}

/** Whether SQLite gave up waiting for a lock, or Windows refused to delete an open file. */
export function isLockError(error: unknown): boolean {
  const { code } = error as { readonly code?: unknown }
  return typeof code === 'string' && (code.startsWith('SQLITE_BUSY') || code === 'EBUSY')
}

export function lockedSentence(node: NodeId): string {
  return `Another program holds a lock on ${node}.db.`
}
