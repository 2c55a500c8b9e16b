/** Describes a run's fault budget. */
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { budgetOf } from '../experiment/all-faults.ts'
import { isBudgetKept } from '../experiment/budget/budget-outcome.ts'
import { isUsersCluster, type FaultBudget } from '../experiment/budget/fault-budget.ts'
import type { FaultBudgetKind } from '../model/results/budget.ts'
import type { Language } from '../text/language.ts'
import { textFor } from '../text/catalogue-text.ts'
import { formatText } from '../text/format.ts'
import type { ReportDocument } from './document.ts'

/** The JSON form. */
export interface ReportedBudget {
  readonly label: FaultBudgetKind
  readonly pauseMsMax: number | null
  /** Whether the guarantee was met. Null if nothing was guaranteed, or the run does not show it. */
  readonly kept: boolean | null
  /** The label and its reason. */
  readonly text: string
}

export function reportedBudget(
  { experiment, measures, verdicts }: Pick<ReportDocument, 'experiment' | 'measures' | 'verdicts'>,
  language: Language,
): ReportedBudget {
  const budget = budgetOf(experiment)
  if (isUsersCluster(experiment))
    return { label: budget.kind, pauseMsMax: null, kept: null, text: formatText(budget.reason, language) }
  if (protocolInfoOf(experiment).external?.hasUnknownFaultModel === true)
    return {
      label: budget.kind,
      pauseMsMax: null,
      kept: null,
      text: formatText(textFor('external.noFaultModel'), language),
    }
  const kept = isBudgetKept(budget, measures, verdicts)
  return {
    label: budget.kind,
    pauseMsMax: budget.pauseMsMax ?? null,
    kept,
    text: budgetText(budget, language),
  }
}

export function budgetText({ kind, reason }: FaultBudget, language: Language): string {
  return formatText(textFor('budget.said', { label: `budget.${kind}`, reason }), language)
}
