import { countWhile } from '../../base/count-while.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness } from '../../model/verdict.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { limitReached } from '../limit-messages.ts'
import type { CheckBudget } from '../check-budget.ts'
import { findUncoveredAccount, applyTransfer, type BankRead, type BankTransfer } from './bank-ledger.ts'
import { searchBankOrder } from './bank-order.ts'
import { bankViolationKinds, isBalances, findBalanceViolation, type BankBalances } from './bank-balances.ts'
import type { CheckResult } from '../finding-collector.ts'
import { unknownResult, type WorkloadInput } from './workload-check.ts'
import { findingOf, undecided, type Finding, type ViolationKind } from '../../model/results/finding.ts'

/** A bank's history: its reads, its possible transfers and its definitely failed ones. */
interface BankHistory {
  readonly accounts: readonly string[]
  readonly opening: readonly number[]
  readonly formatTime: WorkloadInput['formatTime']
  /** The reads, in return order. */
  readonly readings: readonly BankRead[]
  /** The acknowledged transfers in call order, and the duration of the longest. */
  readonly acknowledgedTransfers: readonly BankTransfer[]
  readonly longestDuration: number
  /** Transfers of unknown outcome. */
  readonly uncertainTransfers: readonly BankTransfer[]
  /** Transfers that failed and must have had no effect. */
  readonly failed: readonly BankTransfer[]
}

/**
 * Checks that money is conserved, no account is overdrawn, acknowledged transfers persist, failed ones have no
 * effect, and all reads and transfers have an order consistent with real time. The cheap conditions come first
 * because they give better counterexamples. The last needs a search, and is `unknown` if the budget runs out.
 */
export function checkBankHistory(input: WorkloadInput, opening: BankBalances): CheckResult {
  const { operations, formatTime, budget } = input
  const accounts = Object.keys(opening)
  const malformed = operations.find((op) => isCompletedRead(op) && !hasExactAccounts(op.output, accounts))
  if (malformed !== undefined) {
    const values = { reader: malformed.process, time: timeOf(malformed, formatTime) }
    return illegalResult(findingOf('wrong-reply', 'bank.malformed', values), [malformed])
  }
  const bank = parseBankHistory(input, accounts, opening)
  if (bank.readings.length === 0) return unknownResult(undecided('incomplete-history', 'bank.no-reading'))
  for (const read of bank.readings) {
    const result = checkBalances(bank, read)
    if (result !== null) return result
  }
  for (const read of bank.readings) {
    const result = checkRange(bank, read)
    if (result !== null) return result
    if (!budget.spend()) return unknownResult(limitReached(budget))
  }
  return (
    checkOrder(bank, budget) ??
    unknownResult(
      budget.stopped === null ? undecided('inconclusive', 'bank.overdrafts') : limitReached(budget),
    )
  )
}

function isCompletedRead({ f, outcome, outputKnown }: RecordedOperation): boolean {
  return f === 'read' && outcome === 'ok' && outputKnown
}

/** Whether the value has a balance for exactly these accounts. */
function hasExactAccounts(value: RecordedOperation['output'], accounts: readonly string[]): boolean {
  if (!isBalances(value) || Object.keys(value).length !== accounts.length) return false
  return accounts.every((account) => typeof value[account] === 'number')
}

function parseBankHistory(
  { operations, formatTime }: WorkloadInput,
  accounts: readonly string[],
  openingBalances: BankBalances,
): BankHistory {
  const reads: BankRead[] = []
  const transfers: BankTransfer[] = []
  const failed: BankTransfer[] = []
  const accountIndexes = new Map(accounts.map((account, index) => [account, index]))
  const balancesOf = (balances: BankBalances): number[] =>
    accounts.map((account) => Number(balances[account]))
  for (const source of operations) {
    const { f, outcome, output, call, return: end } = source
    if (isCompletedRead(source))
      reads.push({ source, balances: balancesOf(output as BankBalances), begin: call, end })
    if (f !== 'transfer') continue
    const request = source.input as { readonly from: string; readonly to: string; readonly amount: number }
    const [from, to] = [accountIndexes.get(String(request.from)), accountIndexes.get(String(request.to))]
    // A transfer with an unknown account must have failed. If it was acknowledged, the balances will show that.
    if (from === undefined || to === undefined) continue
    const transfer = {
      source,
      from,
      to,
      amount: request.amount,
      begin: call,
      end: outcome === 'ok' ? end : Infinity,
    }
    if (outcome === 'fail') failed.push(transfer)
    else transfers.push(transfer)
  }
  reads.sort((a, b) => a.end - b.end)
  transfers.sort((a, b) => a.begin - b.begin)
  const acknowledged = transfers.filter(({ end }) => Number.isFinite(end))
  const uncertain = transfers.filter(({ end }) => !Number.isFinite(end))
  const longestDuration = acknowledged.reduce((max, { begin, end }) => Math.max(max, end - begin), 0)
  return {
    accounts,
    opening: balancesOf(openingBalances),
    formatTime,
    readings: reads,
    acknowledgedTransfers: acknowledged,
    longestDuration,
    uncertainTransfers: uncertain,
    failed,
  }
}

/** Reports a read that is invalid by itself, or returns null. */
function checkBalances(
  { accounts, opening, formatTime }: BankHistory,
  { source }: BankRead,
): CheckResult | null {
  const expected = opening.reduce((sum, balance) => sum + balance, 0)
  const fault = findBalanceViolation(source.output as BankBalances, accounts, expected)
  if (fault === null) return null
  const values = { reader: source.process, time: timeOf(source, formatTime), ...fault }
  return illegalResult(findingOf(bankViolationKinds[fault.kind], `bank.${fault.kind}`, values), [source])
}

/**
 * Compares a read with the last one that returned before it began, or with the opening balances. Each account's
 * change must lie within the bounds that the transfers in between allow.
 */
function checkRange(bank: BankHistory, read: BankRead): CheckResult | null {
  const before = bank.readings[countWhile(bank.readings, ({ end }) => end < read.begin) - 1] ?? null
  const since = before?.begin ?? -Infinity
  const acknowledged = bank.acknowledgedTransfers.slice(
    countWhile(bank.acknowledgedTransfers, ({ begin }) => begin < since - bank.longestDuration),
    countWhile(bank.acknowledgedTransfers, ({ begin }) => begin <= read.end),
  )
  const possible = [...acknowledged, ...bank.uncertainTransfers].filter(
    ({ begin, end }) => begin <= read.end && end >= since,
  )
  const isRequired = ({ begin, end }: BankTransfer): boolean =>
    begin > (before?.end ?? -Infinity) && end < read.begin
  const required = possible.filter(isRequired)
  const optional = possible.filter((transfer) => !isRequired(transfer))
  const base = before?.balances ?? bank.opening
  const missing = read.balances.map((balance, account) => balance - base[account]!)
  for (const transfer of required) applyTransfer(missing, transfer, -1)
  const account = findUncoveredAccount(optional, missing)
  if (account === -1) return null
  return outOfRangeVerdict(bank, { read, before, account, missing: missing[account]!, required, optional })
}

interface RangeViolation {
  readonly read: BankRead
  readonly before: BankRead | null
  readonly account: number
  readonly missing: number
  readonly required: readonly BankTransfer[]
  readonly optional: readonly BankTransfer[]
}

function outOfRangeVerdict(
  bank: BankHistory,
  { read, before, account, missing, required, optional }: RangeViolation,
): CheckResult {
  const affectsAccount = (transfer: BankTransfer): boolean => effectOn(transfer, account) !== 0
  const [requiredHere, optionalHere] = [required.filter(affectsAccount), optional.filter(affectsAccount)]
  const gains = optionalHere.reduce((sum, transfer) => sum + Math.max(0, effectOn(transfer, account)), 0)
  const losses = optionalHere.reduce((sum, transfer) => sum + Math.min(0, effectOn(transfer, account)), 0)
  const balance = read.balances[account]!
  const name = bank.accounts[account]!
  const base = balance - missing
  const values = {
    reader: read.source.process,
    time: timeOf(read.source, bank.formatTime),
    account: name,
    balance,
  }
  // The range starts from the earlier read, which may be the wrong one of the two.
  const earlier = before && {
    since: 'read',
    other: before.source.process,
    otherBalance: before.balances[account]!,
    otherTime: timeOf(before.source, bank.formatTime),
  }
  const range = { least: base + losses, most: base + gains, ...earlier }
  const reasons: CatalogueText[] = [
    before === null
      ? textFor('bank.reason.opening', { account: name, balance: bank.opening[account]! })
      : textFor('bank.reason.before', {
          reader: before.source.process,
          time: timeOf(before.source, bank.formatTime),
          account: name,
          balance: before.balances[account]!,
        }),
    textFor('bank.reason.between', { account: name, due: requiredHere.length, open: optionalHere.length }),
  ]
  const suspects: BankTransfer[] = []
  const excess = missing > gains ? missing - gains : missing - losses
  const lost = requiredHere.find((transfer) => effectOn(transfer, account) === -excess)
  if (lost !== undefined) {
    suspects.push(lost)
    reasons.push(textFor('bank.reason.lost', transferValues(bank, lost)))
  }
  const failed = bank.failed.find(
    (transfer) => transfer.begin <= read.end && effectOn(transfer, account) === excess,
  )
  if (lost === undefined && failed !== undefined) {
    suspects.push(failed)
    reasons.push(textFor('bank.reason.failed', transferValues(bank, failed)))
  }
  const [kind, key]: [ViolationKind, string] =
    lost !== undefined
      ? ['missing-transfer', 'bank.lost']
      : failed !== undefined
        ? ['dirty-read', 'bank.failed-visible']
        : ['wrong-balance', 'bank.range']
  const counterexample = [
    ...(before === null ? [] : [before]),
    ...requiredHere,
    ...optionalHere,
    ...suspects,
    read,
  ]
  return illegalResult(
    findingOf(kind, key, {
      ...values,
      ...range,
      ...(suspects[0] === undefined ? {} : transferValues(bank, suspects[0])),
    }),
    counterexample.map(({ source }) => source),
    reasons,
  )
}

/** Searches for an order of all operations. Returns null if the search ended without an answer. */
function checkOrder(bank: BankHistory, budget: CheckBudget): CheckResult | null {
  const { opening } = bank
  const order = searchBankOrder(
    opening,
    [...bank.acknowledgedTransfers, ...bank.uncertainTransfers],
    bank.readings,
    budget,
  )
  switch (order.kind) {
    case 'bound':
      return null
    case 'found': {
      const values = {
        readings: bank.readings.length,
        acknowledged: bank.acknowledgedTransfers.length,
        failed: bank.failed.length,
      }
      return {
        answer: 'ok',
        sentence: textFor('bank.ok', values),
        witness: { ...noWitness, data: values },
      }
    }
    case 'none': {
      const reads = minimizeReads(bank, order.placed, budget)
      const reasons = reads.map(({ source, balances }) =>
        textFor('bank.reason.read', {
          reader: source.process,
          time: timeOf(source, bank.formatTime),
          balances: bank.accounts.map((account, i) => `${account} ${balances[i]}`).join(', '),
        }),
      )
      return illegalResult(
        findingOf('contradiction', 'bank.order', { count: reads.length }),
        reads.map(({ source }) => source),
        reasons,
      )
    }
  }
}

/** A minimal set of reads that has no valid order, as far as the budget allows. */
function minimizeReads(bank: BankHistory, placed: number, budget: CheckBudget): readonly BankRead[] {
  const { opening } = bank
  const transfers = [...bank.acknowledgedTransfers, ...bank.uncertainTransfers]
  const contradicts = (reads: readonly BankRead[]): boolean =>
    searchBankOrder(opening, transfers, reads, budget.child(10_000)).kind === 'none'
  // The attempt got stuck after `placed` reads, so the contradiction is usually among those and a few more.
  const prefix = bank.readings.slice(0, placed + 8)
  let remaining = prefix.length < bank.readings.length && contradicts(prefix) ? prefix : bank.readings
  for (
    let chunk = Math.ceil(remaining.length / 2);
    chunk >= 1;
    chunk = chunk === 1 ? 0 : Math.ceil(chunk / 2)
  ) {
    for (let start = 0; start < remaining.length && remaining.length > 1;) {
      const fewer = [...remaining.slice(0, start), ...remaining.slice(start + chunk)]
      if (budget.stopped === null && fewer.length > 0 && contradicts(fewer)) remaining = fewer
      else start += chunk
    }
  }
  return remaining
}

function illegalResult(
  finding: Finding,
  operations: readonly RecordedOperation[],
  reasons: readonly CatalogueText[] = [],
): CheckResult {
  const sortedUnique = (numbers: readonly number[]): number[] => [...new Set(numbers)].sort((a, b) => a - b)
  const indexes = sortedUnique(operations.map(({ index }) => index))
  return {
    answer: 'illegal',
    ...finding,
    witness: { events: [], operations: indexes, reasons, data: { operations: indexes } },
  }
}

function effectOn({ from, to, amount }: BankTransfer, account: number): number {
  return (to === account ? amount : 0) - (from === account ? amount : 0)
}

function transferValues(
  { accounts, formatTime }: BankHistory,
  { source, from, to, amount }: BankTransfer,
): CatalogueText['values'] {
  const transfer = `${accounts[from]}→${accounts[to]} ${amount}`
  return {
    transfer,
    client: source.process,
    transferTime: timeOf(source, formatTime),
    operation: source.index,
  }
}

function timeOf({ call, return: end }: RecordedOperation, formatTime: WorkloadInput['formatTime']): string {
  return formatTime(Number.isFinite(end) ? end : call)
}
