import type { Json } from '../../base/json.ts'
import type { CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import { FindingCollector } from '../finding-collector.ts'
import { validateHistory } from '../linearizable/validate-history.ts'
import { withEvents } from '../workload/workload-check.ts'
import { undecided, type Finding } from '../../model/results/finding.ts'
import { isOwnClient } from '../../model/identity.ts'

/** A violation, with the operations that prove it. */
export interface HistoryFinding extends Finding {
  readonly operations: readonly HistoryOperation[]
}

/** The number of findings that a verdict lists. Its data counts them all. */
const findingsMax = 20

/**
 * The shared driver of checks that list findings. It rejects a malformed or over-budget history, and reports the first
 * finding as the verdict and the others as reasons.
 */
export function verdictOfFindings(
  check: string,
  history: readonly HistoryOperation[],
  budget: CheckBudget,
  find: () => {
    readonly findings: readonly HistoryFinding[]
    readonly ok: CatalogueText
    readonly data: Json
  } | null,
): Verdict {
  const problem = validateHistory(history)
  if (problem !== null) return { check, ...problem, witness: noWitness }
  if (!budget.spend(history.length)) return { check, ...limitReached(budget), witness: noWitness }
  const found = find()
  if (found === null) return { check, ...undecided('no-evidence', 'check.no-last-reads'), witness: noWitness }
  const collector = new FindingCollector(['violation'], findingsMax)
  for (const finding of found.findings) collector.add('violation', () => finding)
  return withEvents(
    { check, ...collector.toResult({ answer: 'ok', sentence: found.ok }, found.data) },
    history,
  )
}

/** Groups operations by key, in call order. Operations without a key are omitted. */
export function groupByKey(history: readonly HistoryOperation[]): Map<string, HistoryOperation[]> {
  const keys = new Map<string, HistoryOperation[]>()
  for (const item of history) {
    if (!('key' in item.operation)) continue
    const { key } = item.operation
    keys.getOrInsert(key, []).push(item)
  }
  return keys
}

/**
 * Returns each client's last read of each key, if it succeeded and began after all updates ended. Data missing from
 * such a read is lost; earlier reads may have reached stale replicas.
 */
export function finalReads(history: readonly HistoryOperation[]): HistoryOperation[] {
  let lastUpdateUs = -Infinity
  let lastUpdateSeq = 0
  const last = new Map<string, HistoryOperation>()
  for (const item of history) {
    if (isReadOnly(item.operation)) {
      // An own client makes no final read, so its last one may have been at any time.
      if (!isOwnClient(item.client))
        last.set(`${item.client} ${'key' in item.operation ? item.operation.key : ''}`, item)
      continue
    }
    // An update that failed had no effect, however long its client kept trying.
    const [endUs, endSeq] =
      item.outcome === 'fail'
        ? [item.callUs, item.events[0]]
        : [item.returnUs ?? item.callUs, item.events[1] ?? item.events[0]]
    if (endUs < lastUpdateUs) continue
    lastUpdateSeq = Math.max(endUs === lastUpdateUs ? lastUpdateSeq : 0, endSeq)
    lastUpdateUs = endUs
  }
  // In the simulator a client invokes again in the same microsecond as its reply, so the event order decides.
  const isAfter = ({ callUs, events }: HistoryOperation): boolean =>
    callUs > lastUpdateUs || (callUs === lastUpdateUs && events[0] > lastUpdateSeq)
  return [...last.values()].filter((item) => item.outcome === 'ok' && isAfter(item))
}
