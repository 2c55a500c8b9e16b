import type { Json } from '../../base/json.ts'
import { undecided } from '../../model/finding.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { Assurance } from './assurance.ts'
import { groupByKey } from './findings.ts'
import { checkSet } from './workload-checks.ts'

/**
 * The set check for a real system, which is about acknowledged additions alone: one is lost if every final read lacks
 * it, and final reads that disagree about one decide nothing. Stale and dirty reads are left to `linearizable`.
 */
export function checkSystemSet(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  assurance: Assurance,
): Verdict {
  const verdict = checkSet(history, budget, { mayBeStale: true, mayRollBack: true })
  const { unexpected = 0, duplicates = 0 } = (verdict.witness.data ?? {}) as { [count: string]: number }
  if (verdict.answer === 'unknown' || unexpected + duplicates > 0) return verdict
  const sets = [...groupByKey(history)].map(([key, operations]) => ({
    key,
    ...compareFinalReads(operations, assurance),
  }))
  if (verdict.answer === 'illegal' && sets.some(({ hasLoss }) => hasLoss)) return verdict
  const disputed = sets.find(({ isDisputed }) => isDisputed)
  if (verdict.answer === 'ok' && disputed === undefined) return verdict
  const reason =
    assurance.finalReadsGap(history) ??
    undecided('ambiguous', 'system.gap.replicasDiffer', { key: (disputed ?? sets[0]!).key })
  return { check: verdict.check, ...reason, witness: noWitness }
}

function compareFinalReads(
  operations: readonly HistoryOperation[],
  assurance: Assurance,
): { readonly hasLoss: boolean; readonly isDisputed: boolean } {
  const successes = operations.filter(({ outcome }) => outcome === 'ok')
  const finalReads = successes
    .filter((item) => assurance.isFinalRead(item))
    .map(({ value }) => new Set(Array.isArray(value) ? (value as readonly Json[]) : []))
  const misses = successes
    .flatMap(({ operation }) => (operation.f === 'add' ? [operation.element] : []))
    .map((element) => finalReads.filter((read) => !read.has(element)).length)
    .filter((count) => count > 0)
  return {
    hasLoss: misses.includes(finalReads.length),
    isDisputed: misses.some((count) => count < finalReads.length),
  }
}
