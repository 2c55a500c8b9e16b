import type { NodeId } from '../../model/identity.ts'
import type { WorkloadId } from '../../model/operation.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { MaelstromChecks } from '../run/check-setup.ts'
import type { ProcessMonitor } from './process-monitor.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

/** The input of the checks of a Maelstrom test. */
export interface MaelstromInput extends MaelstromChecks {
  readonly workload: WorkloadId
  readonly nodes: readonly NodeId[]
  readonly history: readonly HistoryOperation[]
  readonly monitor: ProcessMonitor
  readonly budget: CheckBudget
  readonly progress: (part: number) => void
}

/** Whether an operation may have timed out only because the machine was overloaded. */
export function isDelayedByOverload({ outcome, callUs }: HistoryOperation, input: MaelstromInput): boolean {
  return outcome === 'info' && input.monitor.isOverloaded(callUs, callUs + input.timeoutUs)
}

/** Turns a violation that overload may have caused into `unknown`, and keeps its explanation. */
export function overloadedVerdict({ check, sentence: found, witness }: Verdict): Verdict {
  return unknownVerdict(
    check,
    undecided('host-overloaded', 'external.overloaded'),
    [found, ...witness.reasons],
    witness.data,
  )
}

export function unknownVerdict(
  check: string,
  message: Undecided,
  reasons: readonly CatalogueText[] = [],
  data: Verdict['witness']['data'] = null,
): Verdict {
  return { check, ...message, witness: { ...noWitness, reasons, data } }
}
