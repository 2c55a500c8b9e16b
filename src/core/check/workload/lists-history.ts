import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { FindingCollector, type CheckResult } from '../finding-collector.ts'
import { isRead } from './final-reads.ts'
import type { WorkloadInput } from './workload-check.ts'
import { workloadObjects, type WorkloadObject } from './workload-object.ts'
import { findingOf } from '../../model/results/finding.ts'

const violationKinds = {
  lost: 'lost-write',
  unexpected: 'unwritten-value',
  duplicate: 'duplicate-element',
  order: 'wrong-order',
} as const
type Kind = keyof typeof violationKinds

/**
 * Checks topics that are read whole: every acknowledged append is in every final read (`isFinalRead`), no value is
 * duplicated or was never appended, and the appends of one process are in its order. No order is required between
 * processes.
 */
export function checkListsHistory(
  { operations, budget }: WorkloadInput,
  isFinalRead: (read: RecordedOperation) => boolean,
): CheckResult | null {
  const collector = new FindingCollector<Kind>(['lost', 'unexpected', 'duplicate', 'order'])
  let [acknowledged, reads] = [0, 0]
  for (const topic of workloadObjects(operations, 'workload.the-log')) {
    const appends = new Map<string, RecordedOperation>()
    for (const op of topic.operations) {
      if (op.f === 'append') appends.set(canonicalJson(op.input), op)
      if (op.f === 'append' && op.outcome === 'ok') acknowledged++
    }
    for (const read of topic.operations) {
      if (!isRead(read) || read.outcome !== 'ok' || !read.outputKnown) continue
      const found = (read.output as readonly Json[]).map((value) => canonicalJson(value))
      if (!budget.spend(1 + Math.ceil((found.length + (isFinalRead(read) ? appends.size : 0)) / 100)))
        return null
      if (isFinalRead(read)) reads++
      if (isFinalRead(read)) reportLost(topic, read, found, appends, collector)
      reportMisplaced(topic, read, found, appends, collector)
    }
  }
  const findings = collector.count('lost', 'unexpected', 'duplicate', 'order')
  const data = { acknowledged, reads, lost: collector.count('lost'), findings }
  return collector.toResult({ answer: 'ok', sentence: textFor('log.ok', { acknowledged, reads }) }, data)
}

function reportLost(
  topic: WorkloadObject,
  read: RecordedOperation,
  found: readonly string[],
  appends: ReadonlyMap<string, RecordedOperation>,
  collector: FindingCollector<Kind>,
): void {
  const foundSet = new Set(found)
  for (const [value, append] of appends)
    if (append.outcome === 'ok' && !foundSet.has(value))
      report('lost', topic, read, value, [append, read], collector)
}

function reportMisplaced(
  topic: WorkloadObject,
  read: RecordedOperation,
  found: readonly string[],
  appends: ReadonlyMap<string, RecordedOperation>,
  collector: FindingCollector<Kind>,
): void {
  const seen = new Set<string>()
  const newest = new Map<string, RecordedOperation>()
  for (const value of found) {
    const append = appends.get(value)
    if (append === undefined || append.outcome === 'fail' || append.call > read.return) {
      report('unexpected', topic, read, value, append === undefined ? [read] : [append, read], collector)
      continue
    }
    if (seen.has(value)) report('duplicate', topic, read, value, [append, read], collector)
    seen.add(value)
    const before = newest.get(append.process)
    if (before !== undefined && before.index > append.index)
      report('order', topic, read, value, [append, before, read], collector)
    else newest.set(append.process, append)
  }
}

function report(
  kind: Kind,
  { name }: WorkloadObject,
  read: RecordedOperation,
  value: string,
  operations: readonly RecordedOperation[],
  collector: FindingCollector<Kind>,
): void {
  collector.add(kind, () => {
    const values = { reader: read.process, writer: operations[0]!.process, key: name, value }
    return { ...findingOf(violationKinds[kind], `log.${kind}`, values), operations }
  })
}
