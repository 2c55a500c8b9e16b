import { homeOf, isOwnClient, type NodeId } from '../../model/identity.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { Assurance } from './assurance.ts'
import { finalReads } from './findings.ts'
import { checkConvergedHistory } from '../workload/converged-history.ts'
import { isRead } from '../workload/final-reads.ts'
import { checkRunHistory } from '../workload/workload-check.ts'
import { workloadObjects } from '../workload/workload-object.ts'
import { undecided } from '../../model/results/finding.ts'

/**
 * Checks that after the last update and a quiet period, every client reads the same at its home node. Values that
 * replicas may order differently (sets, siblings, the appends of several clients) are compared without order.
 * Unknown if the clients of one of the `nodes` have no final read.
 */
export function checkConverged(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  nodes: readonly NodeId[] = [],
): Verdict {
  const verdict = checkRunHistory('converged', history, budget, ({ operations }) => {
    const finalReadIndexes = new Set(finalReads(history).map((read) => read.index))
    const reads = operations.filter((item) => item.key !== null && finalReadIndexes.has(item.index))
    return checkConvergedHistory(
      // The quiet period before these reads outlasts all pending operations.
      workloadObjects(reads, '').map((item) => ({ name: item.name, reads: item.operations, late: [] })),
    )
  })
  if (verdict.answer !== 'ok' || nodes.length === 0) return verdict
  const homeNodesOf = (operations: readonly HistoryOperation[]): Set<NodeId> =>
    new Set(operations.flatMap(({ client }) => (isOwnClient(client) ? [] : homeOf(client, nodes))))
  const read = homeNodesOf(finalReads(history))
  const unreadNodes = [...homeNodesOf(history)].filter((node) => !read.has(node))
  if (unreadNodes.length === 0) return verdict
  const reason = undecided('no-evidence', 'converged.unread', {
    nodes: unreadNodes.join(', '),
    count: unreadNodes.length,
  })
  return { ...verdict, ...reason }
}

/** A real system may apply an update of unknown outcome at any time, also between two final reads. */
export function checkSystemConverged(
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  assurance: Assurance,
): Verdict {
  const gap = assurance.finalReadsGap(history)
  if (gap !== null) return { check: 'converged', ...gap, witness: noWitness }
  return checkRunHistory('converged', history, budget, ({ operations }) => {
    const objects = workloadObjects(operations, '').map(({ name, operations: own }) => ({
      name,
      reads: own.filter((op) => op.outcome === 'ok' && assurance.isFinalRead(history[op.index]!)),
      late: own.filter((op) => op.outcome === 'info' && !isRead(op)),
    }))
    return checkConvergedHistory(objects)
  })
}
