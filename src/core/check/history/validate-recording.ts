import type { RecordedHistory, RecordedOperation } from '../../history/recorded-history.ts'
import { timeText } from '../time-text.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

/**
 * Checks that a history is well-formed: each operation has a unique index and a call time and returns after its
 * call, an acknowledged one has a return, and a process has one operation outstanding. Returns the first violated
 * condition with its operation, or null. One pass, in call order.
 */
export function validateRecording({ operations, clock, order }: RecordedHistory): Undecided | null {
  const busyUntil = new Map<string, number>()
  let seenIndexes: Set<number> | null = null
  for (let position = 0; position < operations.length; position++) {
    const op = operations[position]!
    // Consecutive indexes, the usual case, need no set to prove them unique.
    if (seenIndexes === null && op.index !== position)
      seenIndexes = new Set(operations.slice(0, position).map(({ index }) => index))
    if (seenIndexes?.has(op.index) === true)
      return undecided('malformed-history', 'check.assumption.duplicate-index', { index: op.index })
    seenIndexes?.add(op.index)
    if (Number.isNaN(op.call))
      return undecided('malformed-history', 'check.assumption.no-call', { index: op.index })
    if (Number.isNaN(op.return))
      return undecided('malformed-history', 'check.assumption.no-return', { index: op.index })
    // Without recorded call times, the times are only positions in an order.
    if (order !== 'realtime') continue
    const problem = validateTimes(op, clock) ?? validateNoOverlap(op, clock, busyUntil.get(op.process))
    if (problem !== null) return problem
    busyUntil.set(op.process, op.return)
  }
  return null
}

function validateTimes(op: RecordedOperation, clock: RecordedHistory['clock']): Undecided | null {
  const { index, call, outcome } = op
  if (!Number.isFinite(call)) return undecided('malformed-history', 'check.assumption.no-call', { index })
  if (outcome === 'ok' && !Number.isFinite(op.return))
    return undecided('malformed-history', 'check.assumption.no-return', { index })
  if (op.return >= call) return null
  const values = { index, call: timeText(call, clock), return: timeText(op.return, clock) }
  return undecided('malformed-history', 'check.assumption.return-before-call', values)
}

function validateNoOverlap(
  { index, process, call }: RecordedOperation,
  clock: RecordedHistory['clock'],
  busyUntil = -Infinity,
): Undecided | null {
  if (busyUntil <= call) return null
  return undecided('busy-process', 'check.assumption.busy-process', {
    index,
    client: process,
    time: timeText(call, clock),
  })
}
