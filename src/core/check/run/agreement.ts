import { canonicalJson } from '../../base/canonical-json.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { groupByKey, verdictOfFindings, type HistoryFinding } from './findings.ts'

/**
 * Agreement and validity of consensus: all learners of a decree learn the same value, and it had been proposed by
 * then (Lamport, Paxos Made Simple, section 1).
 */
export function checkAgreement(history: readonly HistoryOperation[], budget: CheckBudget): Verdict {
  return verdictOfFindings('agreement', history, budget, () => {
    const decrees = groupByKey(history)
    const findings = [...decrees].flatMap(([key, group]) => checkDecree(key, group))
    const learned = history.filter(isLearned).length
    const data = { decrees: decrees.size, learned, findings: findings.length }
    return { findings, ok: textFor('agreement.ok', { decrees: decrees.size, learned }), data }
  })
}

function isLearned({ outcome, operation, value }: HistoryOperation): boolean {
  return outcome === 'ok' && !(operation.f === 'read' && value === null)
}

function checkDecree(key: string, group: readonly HistoryOperation[]): HistoryFinding[] {
  const answers = group.filter(isLearned).sort((a, b) => a.returnUs! - b.returnUs!)
  const [first] = answers
  if (first === undefined) return []
  const other = answers.find((op) => canonicalJson(op.value) !== canonicalJson(first.value))
  const values = { key, first: first.client, value: canonicalJson(first.value) }
  if (other !== undefined) {
    const message = textFor('agreement.two', {
      ...values,
      other: other.client,
      value2: canonicalJson(other.value),
    })
    return [{ kind: 'disagreement', sentence: message, operations: [first, other] }]
  }
  const proposed = group.some(
    ({ operation, outcome, callUs }) =>
      operation.f === 'propose' &&
      outcome !== 'fail' &&
      callUs <= first.returnUs! &&
      canonicalJson(operation.value) === canonicalJson(first.value),
  )
  return proposed
    ? []
    : [{ kind: 'unwritten-value', sentence: textFor('agreement.nobody', values), operations: [first] }]
}
