import { homeOf, type NodeId } from '../model/identity.ts'
import { sentence } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { HistoryOperation } from '../trace/history.ts'
import type { Budget } from './budget.ts'
import { lastReads } from './findings.ts'
import { checkConvergedHistory } from './workload/converged-history.ts'
import { runVerdict } from './workload/workload-check.ts'
import { workloadObjects } from './workload/workload-object.ts'

/**
 * Checks that after the last update and a quiet period, every client reads the same at its home node. Values that
 * replicas may order differently (sets, siblings, the appends of several clients) are compared without order.
 * Unknown if the clients of one of the `nodes` have no final read.
 */
export function checkConverged(
  history: readonly HistoryOperation[],
  budget: Budget,
  nodes: readonly NodeId[] = [],
): Verdict {
  const verdict = runVerdict('converged', history, budget, ({ operations }) => {
    const last = new Set(lastReads(history).map((read) => read.index))
    const reads = operations.filter((one) => one.key !== null && last.has(one.index))
    return checkConvergedHistory(
      // The quiet period before these reads outlasts all pending operations.
      workloadObjects(reads, '').map((one) => ({ name: one.name, reads: one.operations, late: [] })),
    )
  })
  if (verdict.answer !== 'ok' || nodes.length === 0) return verdict
  const homes = (operations: readonly HistoryOperation[]): Set<NodeId> =>
    new Set(operations.map(({ client }) => homeOf(client, nodes)))
  const read = homes(lastReads(history))
  const unread = [...homes(history)].filter((node) => !read.has(node))
  if (unread.length === 0) return verdict
  const why = sentence('converged.unread', { nodes: unread.join(', '), count: unread.length })
  return { ...verdict, answer: 'unknown', sentence: why }
}
