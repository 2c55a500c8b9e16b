import { canonicalJson } from '../../base/canonical-json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { ValueIds } from '../linearizable/value-ids.ts'
import { FindingCollector } from '../finding-collector.ts'
import { workloadCheck } from './workload-check.ts'

/** Checks that all issued identifiers are distinct (Jepsen's and Maelstrom's `unique-ids`). */
export const uniqueIds = workloadCheck('unique-ids', false, ({ operations, formatTime, budget }) => {
  const findings = new FindingCollector<'duplicate'>(['duplicate'])
  const ids = new ValueIds()
  const first: RecordedOperation[] = []
  let issuedCount = 0
  if (!budget.spend(Math.ceil(operations.length / 10))) return null
  for (const op of operations) {
    if (op.outcome !== 'ok' || !op.outputKnown) continue
    issuedCount++
    const id = ids.id(op.output)
    const before = (first[id] ??= op)
    if (before === op) continue
    const values = {
      id: canonicalJson(op.output),
      first: before.process,
      other: op.process,
      time: formatTime(before.return),
      time2: formatTime(op.return),
    }
    findings.add('duplicate', () => ({
      kind: 'duplicate-id',
      sentence: textFor('unique-ids.duplicate', values),
      operations: [before, op],
    }))
  }
  const ok = { answer: 'ok', sentence: textFor('unique-ids.ok', { given: issuedCount }) } as const
  return findings.toResult(ok, { given: issuedCount, duplicates: findings.count('duplicate') })
})
