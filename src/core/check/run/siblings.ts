import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import { groupByKey, finalReads, verdictOfFindings, type HistoryFinding } from './findings.ts'

const violationKinds = {
  lost: 'lost-write',
  stale: 'stale-read',
  resurrected: 'resurrected-value',
  unexpected: 'unwritten-value',
} as const

type Put = HistoryOperation & { readonly operation: { readonly f: 'put' } }

/**
 * Checks a store that keeps concurrent writes as siblings. An acknowledged write must be in every final read, unless a
 * later writer read and replaced it. A value replaced by an acknowledged write must not reappear, and no unwritten
 * value may appear. A value that was written several times may outlast its replacement, which need not have seen them all.
 */
export function checkSiblings(history: readonly HistoryOperation[], budget: CheckBudget): Verdict {
  return verdictOfFindings('siblings', history, budget, () => {
    const finalReadSet = new Set(finalReads(history))
    if (finalReadSet.size === 0) return null
    const findings = [...groupByKey(history).values()].flatMap((group) => checkKey(group, finalReadSet))
    const acknowledged = history.filter((item) => item.operation.f === 'put' && item.outcome === 'ok').length
    const lost = [
      ...new Set(
        findings.flatMap((finding) =>
          finding.kind === 'lost-write' ? [finding.sentence.values['value'] as string] : [],
        ),
      ),
    ]
    const data = { acknowledged, reads: finalReadSet.size, lost }
    return { findings, ok: textFor('siblings.ok', { acknowledged, reads: finalReadSet.size }), data }
  })
}

function checkKey(
  group: readonly HistoryOperation[],
  finalReadSet: ReadonlySet<HistoryOperation>,
): HistoryFinding[] {
  const puts = new Map<string, Put[]>()
  /** Per written value, the writes that were meant to replace it and may have taken effect. */
  const replacedBy = new Map<string, Put[]>()
  for (const item of group) {
    if (item.operation.f !== 'put' || item.outcome === 'fail') continue
    const put = item as Put
    const written = canonicalJson(put.operation.value)
    puts.set(written, [...(puts.get(written) ?? []), put])
    for (const value of put.operation.over) {
      const text = canonicalJson(value)
      replacedBy.set(text, [...(replacedBy.get(text) ?? []), put])
    }
  }
  const reads = group.filter((item) => finalReadSet.has(item))
  const surviving = new Set(reads.flatMap(valuesOf))
  return reads.flatMap((read) => checkRead(read, puts, replacedBy, surviving))
}

function valuesOf({ operation, value }: HistoryOperation): string[] {
  if (operation.f !== 'read-siblings') return []
  return (value as unknown as { values: readonly Json[] }).values.map((item) => canonicalJson(item))
}

/**
 * Checks one final read. `surviving` holds the values that some final read shows; a read that misses one of them is
 * stale.
 */
function checkRead(
  read: HistoryOperation,
  puts: ReadonlyMap<string, readonly Put[]>,
  replacedBy: ReadonlyMap<string, readonly Put[]>,
  surviving: ReadonlySet<string>,
): HistoryFinding[] {
  if (read.operation.f !== 'read-siblings') return []
  const found = new Set(valuesOf(read))
  const { key } = read.operation
  const createFinding = (
    name: keyof typeof violationKinds,
    value: string,
    others: readonly HistoryOperation[],
  ): HistoryFinding => ({
    kind: violationKinds[name],
    sentence: textFor(`siblings.${name}`, {
      reader: read.client,
      key,
      value,
      writer: others[0]?.client ?? '',
    }),
    operations: [...others, read],
  })
  const findings: HistoryFinding[] = []
  for (const [value, writes] of puts) {
    if (found.has(value)) continue
    // A write can replace only those that were invoked before it.
    const replacedUntil = replacedBy.get(value)?.at(-1)?.index ?? -1
    const put = writes.find(({ outcome, index }) => outcome === 'ok' && index >= replacedUntil)
    if (put !== undefined) findings.push(createFinding(surviving.has(value) ? 'stale' : 'lost', value, [put]))
  }
  for (const value of found) {
    const replacer = replacedBy.get(value)?.find((put) => put.outcome === 'ok')
    if (!puts.has(value)) findings.push(createFinding('unexpected', value, []))
    else if (replacer !== undefined && puts.get(value)!.length === 1)
      findings.push(createFinding('resurrected', value, [replacer, ...puts.get(value)!]))
  }
  return findings
}
