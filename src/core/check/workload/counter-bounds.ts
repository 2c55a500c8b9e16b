import type { CheckResult } from '../finding-collector.ts'
import { checkCounterHistory } from './counter-history.ts'
import { finalReadsOf } from './final-reads.ts'
import { unknownResult, workloadCheck } from './workload-check.ts'
import { workloadObjects } from './workload-object.ts'
import { undecided } from '../../model/results/finding.ts'

/** Jepsen's `counter` check: every read must lie within the bounds. */
export const counterBounds = workloadCheck('counter', true, (input) => checkCounterHistory(input))

/**
 * Maelstrom's `pn-counter` check: only each process's last read after all updates is checked, since replicas may lag
 * until then.
 */
export const counterFinalReads = workloadCheck('counter', true, (input) => {
  const objects = workloadObjects(input.operations, '')
  const finalReadSet = new Set(objects.flatMap(({ operations }) => finalReadsOf(operations)))
  return finalReadSet.size === 0
    ? noFinalReads()
    : checkCounterHistory(input, (read) => finalReadSet.has(read))
})

export function noFinalReads(): CheckResult {
  return unknownResult(undecided('no-evidence', 'check.no-last-reads'))
}
