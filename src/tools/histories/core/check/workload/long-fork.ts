import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { objectName } from '../../../../../core/text/argument-types.ts'
import { FindingCollector, type CheckFinding } from '../../../../../core/check/finding-collector.ts'
import { workloadCheck } from '../../../../../core/check/workload/workload-check.ts'
import { textOf } from '../../../../../core/check/workload/workload-object.ts'
import { undecided, type Undecided } from '../../../../../core/model/results/finding.ts'

type MicroOperation = readonly [string, Json, Json]

/** One read of a group of keys, with the values in the order of the keys' names. */
interface GroupRead {
  readonly source: RecordedOperation
  readonly keys: readonly string[]
  readonly values: readonly Json[]
  readonly writesSeen: number
}

/**
 * Checks for long forks. Every key is written once, and groups of keys are read together. Reads of one group are
 * ordered by the writes that they saw; two that each miss a write that the other saw are a long fork, which snapshot
 * isolation forbids and parallel snapshot isolation allows (Sovran and others, SOSP 2011; Jepsen's `long-fork`). After
 * sorting by the number of writes seen, comparing neighbours suffices, because inclusion is transitive.
 */
export const longFork = workloadCheck('long-fork', false, ({ operations, budget }) => {
  const findings = new FindingCollector<'fork'>(['fork'])
  let ambiguous: Undecided | null = null
  const groups = new Map<string, GroupRead[]>()
  let reads = 0
  for (const op of operations) {
    if (!budget.spend()) return null
    const read = toGroupRead(op)
    if (read === null) continue
    reads++
    const id = canonicalJson(read.keys)
    groups.getOrInsert(id, []).push(read)
  }
  for (const group of groups.values()) {
    if (!budget.spend(group.length)) return null
    group.sort((a, b) => a.writesSeen - b.writesSeen)
    for (const [index, read] of group.entries()) {
      if (index === 0) continue
      const before = group[index - 1]!
      if (!seesAllOf(read, before)) findings.add('fork', () => forkFinding(before, read))
      else ambiguous ??= describeValueConflict(before, read)
    }
  }
  const values = { reads, groups: groups.size }
  const fallback =
    ambiguous === null ? ({ answer: 'ok', sentence: textFor('long-fork.ok', values) } as const) : ambiguous
  return findings.toResult(fallback, { ...values, forks: findings.count('fork') })
})

/** Converts an acknowledged read-only transaction of at least two keys; returns null for any other operation. */
function toGroupRead(source: RecordedOperation): GroupRead | null {
  const { outcome, outputKnown, output } = source
  if (outcome !== 'ok' || !outputKnown || !Array.isArray(output)) return null
  const steps = output as unknown as readonly MicroOperation[]
  if (steps.length < 2 || steps.some(([f]) => f !== 'r' && f !== 'read')) return null
  const sorted = steps.map(([, key, value]) => ({ key: textOf(key), value }))
  sorted.sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
  return {
    source,
    keys: sorted.map(({ key }) => key),
    values: sorted.map(({ value }) => value),
    writesSeen: sorted.filter(({ value }) => value !== null).length,
  }
}

function seesAllOf(larger: GroupRead, smaller: GroupRead): boolean {
  return smaller.values.every((value, keyIndex) => value === null || larger.values[keyIndex] !== null)
}

/**
 * Describes two ordered reads that saw different values of a key, or returns null. The key was then written more than
 * once, so the check's assumption does not hold.
 */
function describeValueConflict(smaller: GroupRead, larger: GroupRead): Undecided | null {
  const keyIndex = smaller.values.findIndex(
    (value, index) => value !== null && canonicalJson(value) !== canonicalJson(larger.values[index]!),
  )
  if (keyIndex < 0) return null
  return undecided('ambiguous', 'long-fork.two-values', {
    key: objectName(smaller.keys[keyIndex]!),
    first: smaller.source.process,
    value: canonicalJson(smaller.values[keyIndex]!),
    other: larger.source.process,
    value2: canonicalJson(larger.values[keyIndex]!),
  })
}

function forkFinding(smaller: GroupRead, larger: GroupRead): CheckFinding {
  const missed = smaller.values.findIndex(
    (value, keyIndex) => value !== null && larger.values[keyIndex] === null,
  )
  const extra = larger.values.findIndex(
    (value, keyIndex) => value !== null && smaller.values[keyIndex] === null,
  )
  const values = {
    first: smaller.source.process,
    key: objectName(smaller.keys[missed]!),
    other: larger.source.process,
    key2: objectName(smaller.keys[extra]!),
  }
  return {
    kind: 'contradiction',
    sentence: textFor('long-fork.fork', values),
    operations: [smaller.source, larger.source],
  }
}
