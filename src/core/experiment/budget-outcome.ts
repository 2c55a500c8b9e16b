import type { Measures } from '../measure/measures.ts'
import { sentence, type Sentence } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { FaultBudget } from './fault-budget.ts'

/** A run held against what its schedule was said to cost at most. */
export interface BudgetOutcome {
  /** Null: nothing was promised, or nobody can tell. */
  readonly isKept: boolean | null
  readonly sentence: Sentence
}

export function budgetOutcome(
  { kind, pauseMsMax = Infinity }: FaultBudget,
  measures: Measures,
  verdicts: readonly Verdict[],
): BudgetOutcome {
  const answers = verdicts.flatMap(({ answer, promised }) => (promised === false ? [] : [answer]))
  const longestUs = Math.max(0, ...measures.downtimes.map(({ fromUs, untilUs }) => untilUs - fromUs))
  const outcome = (isKept: boolean | null, key: string): BudgetOutcome => ({
    isKept,
    sentence: sentence(`budget.outcome.${key}`, { seconds: (longestUs / 1_000_000).toFixed(1) }),
  })
  const isBeyond = kind === 'beyond-fault-model'
  if (answers.includes('illegal')) return isBeyond ? outcome(null, 'broke') : outcome(false, 'broken')
  if (unexcusedUs(measures) > pauseMsMax * 1000)
    return measures.processorWaitMs === undefined ? outcome(false, 'stopped') : outcome(null, 'busy')
  if (verdicts.length === 0 || answers.includes('unknown')) return outcome(null, 'unknown')
  return isBeyond ? outcome(null, 'lucky') : outcome(true, longestUs === 0 ? 'steady' : 'paused')
}

/** The longest time without service in which no fault began or ended: each of these may make a recovery begin anew. */
function unexcusedUs({ downtimes, faults }: Measures): number {
  const changes = faults.flatMap(({ fromUs, untilUs }) => [fromUs, untilUs ?? Infinity]).sort((a, b) => a - b)
  const spans = downtimes.flatMap(({ fromUs, untilUs }) => {
    const ends = [...changes.filter((atUs) => atUs > fromUs && atUs < untilUs), untilUs]
    return ends.map((endUs, i) => endUs - (ends[i - 1] ?? fromUs))
  })
  return Math.max(0, ...spans)
}
