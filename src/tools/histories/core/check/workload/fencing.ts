import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { FindingCollector, type CheckFinding } from '../../../../../core/check/finding-collector.ts'
import { holdsOf } from './mutual-exclusion.ts'
import { workloadCheck, type WorkloadInput } from '../../../../../core/check/workload/workload-check.ts'
import { workloadObjects } from '../../../../../core/check/workload/workload-object.ts'
import { findingOf } from '../../../../../core/model/results/finding.ts'

const violationKinds = {
  'token-fell': 'wrong-order',
  'token-twice': 'duplicate-id',
  'use-late': 'stale-token',
} as const
type Kind = keyof typeof violationKinds

/** An operation and the token that it received or presented. */
interface TokenOperation {
  readonly token: number
  readonly source: RecordedOperation
}

/**
 * Checks fencing, which makes a lock safe even if its holders overlap (Kleppmann, How to do distributed locking, 2016):
 * tokens are distinct and increase with time, and the guarded resource accepts no older token once it has accepted a
 * newer one. Overlapping holds are counted but are not a violation here.
 */
export const fencing = workloadCheck('mutual-exclusion', true, ({ operations, formatTime, budget }) => {
  const findings = new FindingCollector<Kind>(['use-late', 'token-twice', 'token-fell'])
  let [grants, uses, overlaps] = [0, 0, 0]
  for (const { name, operations: lockOperations } of workloadObjects(operations, 'workload.the-lock')) {
    if (!budget.spend(2 * lockOperations.length)) return null
    const granted = tokenOperations(lockOperations, 'acquire')
    const used = tokenOperations(lockOperations, 'use')
    grants += granted.length
    uses += used.length
    overlaps += overlapCount(holdsOf(lockOperations).map(({ from, until }) => ({ from, until })))
    const first = new Map<number, TokenOperation>()
    for (const current of granted) {
      const before = first.get(current.token)
      if (before === undefined) first.set(current.token, current)
      else findings.add('token-twice', () => createFinding('token-twice', name, before, current, formatTime))
    }
    for (const { before, current } of tokenRegressions(granted))
      findings.add('token-fell', () => createFinding('token-fell', name, before, current, formatTime))
    for (const { before, current } of tokenRegressions(used))
      findings.add('use-late', () => createFinding('use-late', name, before, current, formatTime))
  }
  const ok = textFor('fencing.ok', { grants, uses, overlaps })
  const data = {
    grants,
    uses,
    overlaps,
    usedLate: findings.count('use-late'),
    tokensTwice: findings.count('token-twice'),
    tokensFell: findings.count('token-fell'),
  }
  return findings.toResult({ answer: 'ok', sentence: ok }, data)
})

/**
 * Returns the acknowledged grants with the token that they returned, or the accepted uses with the token that they
 * presented.
 */
function tokenOperations(operations: readonly RecordedOperation[], f: 'acquire' | 'use'): TokenOperation[] {
  return operations.flatMap((source): TokenOperation[] => {
    if (source.f !== f || source.outcome !== 'ok' || !source.outputKnown) return []
    const token = f === 'acquire' ? source.output : source.input
    return typeof token === 'number' && source.output !== false ? [{ token, source }] : []
  })
}

/**
 * Yields each operation whose token is lower than that of one that returned before it was called, with the highest such
 * predecessor.
 */
function* tokenRegressions(
  operations: readonly TokenOperation[],
): Generator<{ before: TokenOperation; current: TokenOperation }> {
  const byReturn = [...operations].sort((a, b) => a.source.return - b.source.return)
  let next = 0
  let highest: TokenOperation | null = null
  for (const current of operations) {
    for (; next < byReturn.length && byReturn[next]!.source.return < current.source.call; next++)
      if (highest === null || byReturn[next]!.token > highest.token) highest = byReturn[next]!
    if (highest !== null && highest.token > current.token) yield { before: highest, current }
  }
}

/** Counts the holds that began during another hold. */
function overlapCount(holds: readonly { readonly from: number; readonly until: number }[]): number {
  let [count, lastUntil] = [0, -Infinity]
  for (const { from, until } of holds) {
    if (from < lastUntil && until > from) count++
    lastUntil = Math.max(lastUntil, until)
  }
  return count
}

function createFinding(
  kind: Kind,
  key: string,
  before: TokenOperation,
  current: TokenOperation,
  formatTime: WorkloadInput['formatTime'],
): CheckFinding {
  const values = {
    key,
    first: before.source.process,
    token: before.token,
    time: formatTime(before.source.return),
    other: current.source.process,
    token2: current.token,
    time2: formatTime(kind === 'token-twice' ? current.source.return : current.source.call),
  }
  return {
    ...findingOf(violationKinds[kind], `fencing.${kind}`, values),
    operations: [before.source, current.source],
  }
}
