import type { Json } from '../../base/json.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { timeText } from '../time-text.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

/**
 * Checks that a history is well-formed: each operation has a unique index and returns after its call, an
 * acknowledged one has a return and a result of the right type, and a process has one operation outstanding.
 * Returns the violated condition, or null.
 */
export function validateHistory(history: readonly HistoryOperation[]): Undecided | null {
  const seenIndexes = new Set<number>()
  const busyUntilByProcess = new Map<string, number>()
  const ordered = [...history].sort((a, b) => a.callUs - b.callUs || a.index - b.index)
  for (const op of ordered) {
    const { index, client, process, callUs, returnUs } = op
    if (seenIndexes.has(index))
      return undecided('malformed-history', 'check.assumption.duplicate-index', { index })
    seenIndexes.add(index)
    if (!Number.isFinite(callUs)) return undecided('malformed-history', 'check.assumption.no-call', { index })
    if (returnUs !== null && !(returnUs >= callUs)) {
      return undecided('malformed-history', 'check.assumption.return-before-call', {
        index,
        call: timeText(callUs),
        return: timeText(returnUs),
      })
    }
    if (op.outcome === 'ok' && returnUs === null)
      return undecided('malformed-history', 'check.assumption.no-return', { index })
    if (op.outcome === 'ok' && !hasValidResultType(op))
      return undecided('malformed-history', 'check.assumption.wrong-answer', { index, f: op.operation.f })
    const busyUntil = busyUntilByProcess.get(`${client}/${process}`)
    if (busyUntil !== undefined && busyUntil > callUs) {
      return undecided('busy-process', 'check.assumption.busy-process', {
        index,
        client,
        time: timeText(callUs),
      })
    }
    busyUntilByProcess.set(`${client}/${process}`, returnUs ?? Infinity)
  }
  return null
}

function hasValidResultType({ operation, value }: HistoryOperation): boolean {
  if (operation.f === 'cas') return typeof value === 'boolean'
  if (operation.f === 'remove') return typeof value === 'boolean'
  if (['read-set', 'read-log', 'txn'].includes(operation.f)) return Array.isArray(value)
  if (operation.f === 'read-siblings') return isSiblings(value)
  return true
}

function isSiblings(value: Json): boolean {
  return (
    value !== null &&
    typeof value === 'object' &&
    !Array.isArray(value) &&
    Array.isArray((value as { values?: Json }).values)
  )
}
