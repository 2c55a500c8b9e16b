import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { FindingCollector } from '../finding-collector.ts'
import { workloadCheck } from './workload-check.ts'
import { undecided, type ViolationKind } from '../../model/results/finding.ts'

/** A violation in the balances of a single read. */
export type BalanceViolation =
  | { readonly kind: 'total'; readonly total: number; readonly expected: number }
  | { readonly kind: 'negative'; readonly account: string; readonly balance: number }
  | { readonly kind: 'missing'; readonly account: string }

/**
 * Checks that money is conserved and no account is overdrawn. `accounts` that a read lacks or shows as null are
 * missing.
 */
export function findBalanceViolation(
  balances: BankBalances,
  accounts: Iterable<string>,
  expected: number,
): BalanceViolation | null {
  let total = 0
  let negative: BalanceViolation | null = null
  for (const account of accounts) {
    const balance = balances[account]
    if (typeof balance !== 'number') return { kind: 'missing', account }
    total += balance
    if (balance < 0) negative ??= { kind: 'negative', account, balance }
  }
  return total === expected ? negative : { kind: 'total', total, expected }
}

/** Balances by account. */
export type BankBalances = Readonly<Record<string, Json | undefined>>
type Kind = BalanceViolation['kind'] | 'foreign'

export const bankViolationKinds: { readonly [kind in Kind]: ViolationKind } = {
  total: 'wrong-balance',
  negative: 'wrong-balance',
  missing: 'wrong-reply',
  foreign: 'wrong-reply',
}

/**
 * Jepsen's `bank`: every read shows all accounts, none negative, with the same total as the opening balances (or as
 * the first read, if the history has none). It does not check which transfers a read reflects.
 */
export const bankBalances = workloadCheck('bank', false, ({ operations, initial, formatTime, budget }) => {
  const findings = new FindingCollector<Kind>(['total', 'negative', 'missing', 'foreign'])
  const reads = operations.filter((op) => op.f === 'read' && op.outcome === 'ok' && op.outputKnown)
  const opening = isBalances(initial) ? initial : ((reads[0]?.output ?? {}) as BankBalances)
  const accounts = Object.keys(opening)
  const knownAccounts = new Set(accounts)
  const expected = accounts.reduce((sum, account) => sum + Number(opening[account] ?? 0), 0)
  for (const op of reads) {
    const balances = op.output as BankBalances
    const readAccounts = Object.keys(balances)
    if (!budget.spend(1 + Math.ceil((accounts.length + readAccounts.length) / 100))) return null
    const values = { reader: op.process, time: formatTime(op.return) }
    const report = (kind: Kind, message: CatalogueText): void =>
      findings.add(kind, () => ({
        kind: bankViolationKinds[kind],
        sentence: message,
        operations: counterexampleOf(kind, op, isBalances(initial) ? op : reads[0]!),
      }))
    const violation = findBalanceViolation(balances, accounts, expected)
    if (violation !== null)
      report(violation.kind, textFor(`bank.${violation.kind}`, { ...values, ...violation }))
    const unknownAccount = readAccounts.find((account) => !knownAccounts.has(account))
    if (unknownAccount !== undefined)
      report('foreign', textFor('bank.foreign', { ...values, account: unknownAccount }))
  }
  const counts = { readings: reads.length, accounts: accounts.length, total: expected }
  const fallback =
    reads.length === 0
      ? undecided('incomplete-history', 'bank.no-reading')
      : ({ answer: 'ok', sentence: textFor('bank.sheets-ok', counts) } as const)
  return findings.toResult(fallback, {
    ...counts,
    wrongTotals: findings.count('total'),
    negative: findings.count('negative'),
    missing: findings.count('missing', 'foreign'),
  })
})

/** A negative balance is a counterexample by itself. Other violations also need the first read. */
function counterexampleOf(kind: Kind, op: RecordedOperation, first: RecordedOperation): RecordedOperation[] {
  return kind === 'negative' ? [op] : [first, op]
}

/** Whether the value maps accounts to integer balances, or to null for a missing balance. */
export function isBalances(value: Json): value is BankBalances {
  return (
    value !== null &&
    typeof value === 'object' &&
    !Array.isArray(value) &&
    Object.values(value).every((balance) => balance === null || Number.isSafeInteger(balance))
  )
}
