import { checkInfoOf } from '../model/results/check-table.ts'
import { isReadOnly, type Outcome } from '../model/operation.ts'
import type { Verdict } from '../model/verdict.ts'
import type { HistoryOperation } from '../trace/history.ts'
import { undecided } from '../model/results/finding.ts'

/**
 * Turns `ok` into `unknown` if no operation succeeded, or if no operation of a kind that the check requires succeeded.
 */
export function markUnknownIfNothingSucceeded(
  verdict: Verdict,
  operations: readonly { readonly outcome: Outcome }[],
): Verdict {
  if (verdict.answer !== 'ok') return verdict
  if (operations.some(({ outcome }) => outcome === 'ok')) return markUnknownIfCountIsZero(verdict)
  const count = operations.length
  const reason =
    count === 0
      ? undecided('incomplete-history', 'check.nothing-asked')
      : undecided('no-evidence', 'check.nothing-succeeded', { count })
  return { ...verdict, ...reason }
}

function markUnknownIfCountIsZero(verdict: Verdict): Verdict {
  const counts = (verdict.witness.data ?? {}) as { readonly [count: string]: unknown }
  const [, missing] =
    Object.entries(checkInfoOf(verdict.check).requiredCounts ?? {}).find(([name]) => counts[name] === 0) ?? []
  if (missing === undefined) return verdict
  return { ...verdict, ...undecided('no-evidence', `check.unserved.${missing}`) }
}

/**
 * The stricter rule for a user's protocol. Turns `ok` into `unknown` if all reads or all updates failed, or if no read
 * returned a value: a store that keeps nothing would pass.
 */
export function markUnknownIfUnserved(verdict: Verdict, history: readonly HistoryOperation[]): Verdict {
  const missing = verdict.answer === 'ok' ? findUnservedKind(history) : null
  if (missing === null) return verdict
  return { ...verdict, ...undecided('no-evidence', `check.unserved.${missing}`) }
}

function findUnservedKind(history: readonly HistoryOperation[]): 'reads' | 'updates' | 'values' | null {
  const reads = history.filter(({ operation }) => isReadOnly(operation))
  const updates = history.filter(({ operation }) => !isReadOnly(operation))
  const isOk = ({ outcome }: HistoryOperation): boolean => outcome === 'ok'
  if (reads.length > 0 && !reads.some(isOk)) return 'reads'
  if (updates.length > 0 && !updates.some(isOk)) return 'updates'
  return reads.length > 0 && !reads.some((read) => isOk(read) && read.value !== null) ? 'values' : null
}
