import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { amountOf } from '../linearizable/models/counter.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { noFinalReads } from './counter-bounds.ts'
import { FindingCollector, type CheckFinding, type CheckResult } from '../finding-collector.ts'
import { isRead, finalReadsOf } from './final-reads.ts'
import { unknownResult, workloadCheck } from './workload-check.ts'
import { workloadObjects } from './workload-object.ts'
import { undecided, type Undecided } from '../../model/results/finding.ts'

const examplesMax = 5

/** Checks that after the last update, every process reads the same value. */
export const converged = workloadCheck('converged', true, ({ operations, budget }) => {
  const objects = workloadObjects(operations, 'linearizable.the-object')
  if (!budget.spend(operations.length)) return null
  return checkConvergedHistory(
    objects.map(({ name, operations: objectOperations }) => ({
      name,
      reads: finalReadsOf(objectOperations),
      late: objectOperations.filter((op) => op.outcome === 'info' && !isRead(op)),
    })),
  )
})

/** One object's reads to compare. */
interface FinalReadGroup {
  readonly name: string
  readonly reads: readonly RecordedOperation[]
  /**
   * Updates of unknown outcome that may have taken effect between the reads; empty if a quiet period rules that out.
   */
  readonly late: readonly RecordedOperation[]
}

/**
 * Whether all final reads of an object agree. Values that replicas may order differently (sets, siblings, the
 * appends of several clients) are compared without order. Unknown if no object had final reads from two processes.
 */
export function checkConvergedHistory(objects: readonly FinalReadGroup[]): CheckResult {
  const findings = new FindingCollector<'differ'>(['differ'])
  let unknownReason: Undecided | null = null
  const compared = objects.filter(({ reads }) => new Set(reads.map((op) => op.process)).size > 1)
  if (objects.every(({ reads }) => reads.length === 0)) return noFinalReads()
  if (compared.length === 0) return unknownResult(undecided('no-evidence', 'converged.one-reader'))
  for (const { name, reads, late } of compared) {
    const first = reads[0]!
    const text = canonicalJson(comparableValue(first))
    const others = reads.filter((op) => canonicalJson(comparableValue(op)) !== text)
    const other = others.find((op) => !isExplainedBy(late, comparableValue(first), comparableValue(op)))
    if (other !== undefined) findings.add('differ', () => differenceFinding(name, first, other))
    else if (others.length > 0)
      unknownReason ??= undecided('ambiguous', 'converged.late', {
        key: name,
        first: first.process,
        other: others[0]!.process,
      })
  }
  const data = { keys: compared.length, findings: findings.count('differ') }
  if (unknownReason !== null) return findings.toResult(unknownReason, data)
  return findings.toResult(
    { answer: 'ok', sentence: textFor('converged.ok', { keys: compared.length }) },
    data,
  )
}

/** Whether updates that took effect between two reads could explain their whole difference. */
function isExplainedBy(late: readonly RecordedOperation[], left: Json, other: Json): boolean {
  // Siblings are replaced as a whole, and a compare-and-set may have replaced any value.
  if (late.some(({ f }) => f === 'put' || f === 'cas')) return true
  const lateInputs = new Set(late.map(({ input }) => canonicalJson(input)))
  if (Array.isArray(left) && Array.isArray(other)) {
    const surplus = new Map<string, number>()
    for (const item of left as readonly string[]) surplus.set(item, (surplus.get(item) ?? 0) + 1)
    for (const item of other as readonly string[]) surplus.set(item, (surplus.get(item) ?? 0) - 1)
    return [...surplus].every(([item, count]) => count === 0 || lateInputs.has(item))
  }
  if (typeof left === 'number' && typeof other === 'number' && !late.some(({ f }) => f === 'write'))
    return isSubsetSum(
      late.map((change) => amountOf(change) ?? 0),
      left - other,
    )
  return lateInputs.has(canonicalJson(left)) || lateInputs.has(canonicalJson(other))
}

/**
 * Whether a subset of the amounts adds up to the difference, in either direction. Also true if there are too many
 * subsets to try.
 */
function isSubsetSum(amounts: readonly number[], difference: number): boolean {
  let sums = new Set([0])
  for (const amount of amounts) {
    sums = new Set([...sums].flatMap((sum) => [sum, sum + amount]))
    if (sums.size > sumsMax) return true
  }
  return sums.has(difference) || sums.has(-difference)
}

const sumsMax = 10_000

function differenceFinding(key: string, first: RecordedOperation, other: RecordedOperation): CheckFinding {
  const names = { key, first: first.process, other: other.process }
  const [left, right] = [comparableValue(first), comparableValue(other)]
  const difference =
    Array.isArray(left) && Array.isArray(right) ? listDifference(left as string[], right as string[]) : null
  if (difference !== null && difference['count'] === 0 && difference['count2'] !== 0)
    return { ...differenceFinding(key, other, first), operations: [first, other] }
  // If the lists have the same elements, they differ only in the number of duplicates.
  const message =
    difference !== null && difference['count'] !== 0
      ? textFor(difference['count2'] === 0 ? 'converged.lacksOne' : 'converged.lack', {
          ...names,
          ...difference,
        })
      : textFor('converged.differ', { ...names, value: canonicalJson(left), value2: canonicalJson(right) })
  return { kind: 'divergence', sentence: message, operations: [first, other] }
}

/** Counts the elements that each of two replicas has and the other lacks, with a few examples. */
function listDifference(
  left: readonly string[],
  right: readonly string[],
): { [name: string]: string | number } {
  const [leftSet, rightSet] = [new Set(left), new Set(right)]
  const onlyFirst = left.filter((item) => !rightSet.has(item))
  const onlyOther = right.filter((item) => !leftSet.has(item))
  return {
    count: onlyFirst.length,
    examples: examplesOf(onlyFirst),
    count2: onlyOther.length,
    examples2: examplesOf(onlyOther),
  }
}

function examplesOf(items: readonly string[]): string {
  if (items.length === 0) return '–'
  return `${items.slice(0, examplesMax).join(', ')}${items.length > examplesMax ? ' …' : ''}`
}

/** Returns a read's value, with list items sorted so that their order is ignored. */
function comparableValue({ output }: RecordedOperation): Json {
  const versions = versionsOf(output)
  return Array.isArray(versions) ? versions.map((item: Json) => canonicalJson(item)).sort() : versions
}

/** Returns the siblings of a read without its causal context, which may differ between readers. */
function versionsOf(output: Json): Json {
  if (output === null || typeof output !== 'object' || Array.isArray(output)) return output
  const { values, context } = output as { readonly values?: Json; readonly context?: Json }
  return context !== undefined && Array.isArray(values) ? values : output
}
