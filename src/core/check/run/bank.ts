/** The check of a run's bank, which uses the nodes' decisions to avoid a search. */
import {
  accountIndex,
  accountNames,
  isTransferable,
  openingBalance,
  openingBalances,
} from '../../model/clients/bank.ts'
import { findingOf } from '../../model/results/finding.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { CheckBudget, stepsDefault } from '../check-budget.ts'
import { validateHistory } from '../linearizable/validate-history.ts'
import { timeText } from '../time-text.ts'
import { isBalances, type BankBalances } from '../workload/bank-balances.ts'
import { checkBankHistory } from '../workload/bank-history.ts'
import { checkRunHistory, withEvents } from '../workload/workload-check.ts'
import type { CommitLog } from './commit-log.ts'

type Transfer = HistoryOperation & { readonly operation: { readonly f: 'transfer' } }

/** An event of the replay, at the position `seq` of the trace. */
type Step = { readonly seq: number } & (
  | { readonly kind: 'commit'; readonly transfer: Transfer }
  | { readonly kind: 'call' | 'return'; readonly read: HistoryOperation }
)

/** A read that lacks a committed transfer or shows another one, although no commit was concurrent with it. */
interface Contradiction {
  readonly read: HistoryOperation
  readonly account: string
  readonly expected: number
}

/** Once a read contradicts the decisions, the search gets only this many steps to find a result without them. */
const stepsAfterContradiction = 100_000

/**
 * Checks that the bank conserves money, and that its reads and transfers have an order consistent with real time.
 *
 * Each transfer of unknown outcome doubles the orders that a search must try. The decisions in the trace propose one
 * order, which is verified against the history alone, so a wrong decision cannot cause a pass. If that order does not
 * explain the history, the search decides. If it cannot, a read that contradicts the decisions is a violation.
 */
export function checkBank(
  history: readonly HistoryOperation[],
  budget: CheckBudget = new CheckBudget(stepsDefault),
  accounts?: number,
  commits: CommitLog | null = null,
): Verdict {
  const search = (limit: CheckBudget): Verdict =>
    checkRunHistory('bank', history, limit, (input) =>
      checkBankHistory(
        { ...input, operations: input.operations.filter(({ index }) => !isVoid(history[index]!)) },
        openingBalances(accounts),
      ),
    )
  if (commits === null || validateHistory(history) !== null) return search(budget)
  const outcome = replayCommits(history, commits, accountNames(accounts), budget)
  if (outcome === 'explained') return passed(history)
  if (outcome === null || !commits.isUnambiguous) return search(budget)
  const verdict = search(budget.child(stepsAfterContradiction))
  return verdict.answer === 'unknown' ? withEvents(contradicted(outcome), history) : verdict
}

/**
 * Applies the transfers in the order of their commits. `explained`: each operation has a point between its call and its
 * return at which its result is right, and at least one is a read. Null if the replay proves nothing.
 */
function replayCommits(
  history: readonly HistoryOperation[],
  commits: CommitLog,
  accounts: readonly string[],
  budget: CheckBudget,
): 'explained' | Contradiction | null {
  const steps = stepsOf(history, commits)
  if (steps === null) return null
  const balances = accounts.map(() => openingBalance)
  const differenceIn = ({ value }: HistoryOperation): number =>
    accounts.findIndex((account, i) => (value as BankBalances)[account] !== balances[i])
  /** The reads in progress that no state has matched yet, and the `seq` of the latest commit. */
  const unmatched = new Set<HistoryOperation>()
  let commitSeq = 0
  let isExplained = true
  for (const step of steps) {
    if (!budget.spend(1 + unmatched.size)) return null
    if (step.kind === 'commit') {
      const { from, to, amount } = step.transfer.operation
      const [source, target] = [accountIndex(from, accounts.length), accountIndex(to, accounts.length)]
      if (source === -1 || target === -1 || amount < 0 || balances[source]! < amount) return null
      balances[source]! -= amount
      balances[target]! += amount
      commitSeq = step.seq
    } else if (step.kind === 'call') {
      const { value } = step.read
      if (!isBalances(value) || Object.keys(value).length !== accounts.length) return null
      unmatched.add(step.read)
    } else if (unmatched.delete(step.read)) {
      const { read } = step
      const account = differenceIn(read)
      if (commitSeq < read.events[0])
        return { read, account: accounts[account]!, expected: balances[account]! }
      isExplained = false
    }
    for (const read of unmatched) if (differenceIn(read) === -1) unmatched.delete(read)
  }
  return isExplained ? 'explained' : null
}

/** Null without a read, or if the decisions do not fit what the clients were told. */
function stepsOf(history: readonly HistoryOperation[], commits: CommitLog): Step[] | null {
  if (!history.some(isCompletedRead)) return null
  const steps: Step[] = []
  for (const item of history) {
    const [callSeq, returnSeq] = item.events
    if (isCompletedRead(item))
      steps.push({ kind: 'call', seq: callSeq, read: item }, { kind: 'return', seq: returnSeq!, read: item })
    if (item.operation.f !== 'transfer') continue
    const seq = commits.commitOf(item)
    if (item.outcome === 'ok' && (seq === undefined || seq > returnSeq!)) return null
    if (seq === undefined) continue
    if (item.outcome === 'fail') return null
    steps.push({ kind: 'commit', seq, transfer: item as Transfer })
  }
  return steps.sort((a, b) => a.seq - b.seq)
}

/** A transfer that the bank declines has no effect, even if its client never heard so. */
function isVoid({ operation, outcome }: HistoryOperation): boolean {
  return outcome === 'info' && operation.f === 'transfer' && !isTransferable(operation.amount)
}

function isCompletedRead({ operation, outcome }: HistoryOperation): boolean {
  return operation.f === 'read-balances' && outcome === 'ok'
}

function passed(history: readonly HistoryOperation[]): Verdict {
  const transfers = history.filter(({ operation }) => operation.f === 'transfer')
  const data = {
    readings: history.filter(isCompletedRead).length,
    acknowledged: transfers.filter(({ outcome }) => outcome === 'ok').length,
    failed: transfers.filter(({ outcome }) => outcome === 'fail').length,
  }
  return { check: 'bank', answer: 'ok', sentence: textFor('bank.ok', data), witness: { ...noWitness, data } }
}

function contradicted({ read, account, expected }: Contradiction): Verdict {
  const balance = Number((read.value as BankBalances)[account])
  const values = { reader: read.client, time: timeText(read.returnUs!, 'us'), account, balance, expected }
  const operations = [read.index]
  return {
    check: 'bank',
    answer: 'illegal',
    ...findingOf('wrong-balance', 'bank.against-decisions', values),
    witness: { ...noWitness, operations, data: { operations } },
  }
}
