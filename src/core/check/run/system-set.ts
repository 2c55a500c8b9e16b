import type { Json } from '../../base/json.ts'
import { undecided } from '../../model/finding.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { Assurance } from './assurance.ts'
import { groupByKey } from './findings.ts'
import { checkSet } from './workload-checks.ts'

/**
 * The set check for a real system, whose replicas may lag: a stale read is allowed, and an element is lost only if
 * every final read lacks it. Final reads that disagree about an acknowledged element decide nothing.
 */
export function checkSystemSet(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  assurance: Assurance,
): Verdict {
  const verdict = checkSet(history, budget, { mayBeStale: true })
  const { unexpected = 0, duplicates = 0 } = (verdict.witness.data ?? {}) as { [count: string]: number }
  if (verdict.answer === 'unknown' || unexpected + duplicates > 0) return verdict
  const sets = [...groupByKey(history)].map(([key, operations]) => ({
    key,
    ...compareFinalReads(operations, assurance),
  }))
  if (verdict.answer === 'illegal' && sets.some(({ hasLoss }) => hasLoss)) return verdict
  const disputed = sets.find(({ disputedCount }) => disputedCount > 0)
  if (verdict.answer === 'ok' && disputed === undefined) return verdict
  const reason =
    assurance.finalReadsGap(history) ??
    undecided('ambiguous', 'system.gap.replicasDiffer', { key: (disputed ?? sets[0]!).key })
  return { check: verdict.check, ...reason, witness: noWitness }
}

function compareFinalReads(
  operations: readonly HistoryOperation[],
  assurance: Assurance,
): { readonly hasLoss: boolean; readonly disputedCount: number } {
  const finalReads: ReadonlySet<Json>[] = []
  // The elements that were acknowledged or read before the final reads.
  const known = new Set<Json>()
  for (const item of operations) {
    if (item.outcome !== 'ok') continue
    const elements = Array.isArray(item.value) ? (item.value as readonly Json[]) : []
    if (item.operation.f === 'add') known.add(item.operation.element)
    else if (assurance.isFinalRead(item)) finalReads.push(new Set(elements))
    else for (const element of elements) known.add(element)
  }
  const misses = [...known].map((element) => finalReads.filter((read) => !read.has(element)).length)
  return {
    hasLoss: misses.some((count) => count > 0 && count === finalReads.length),
    disputedCount: misses.filter((count) => count > 0 && count < finalReads.length).length,
  }
}
