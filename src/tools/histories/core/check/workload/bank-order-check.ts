import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { isBalances, type BankBalances } from '../../../../../core/check/workload/bank-balances.ts'
import { checkBankHistory } from '../../../../../core/check/workload/bank-history.ts'
import { unknownResult, workloadCheck } from '../../../../../core/check/workload/workload-check.ts'
import { undecided } from '../../../../../core/model/results/finding.ts'

/**
 * The check of `checkBankHistory` for any bank: each read reflects exactly the transfers before it. The opening
 * balances come from the history, or from a read that returned before any transfer was invoked.
 */
export const bankOrder = workloadCheck('bank-order', true, (input) => {
  const { operations, initial } = input
  const malformed = operations.find((op) => op.f === 'transfer' && !isTransfer(op.input))
  if (malformed !== undefined)
    return unknownResult(undecided('malformed-history', 'bank.strange-transfer', { index: malformed.index }))
  const opening = isBalances(initial) ? initial : findOpeningBalances(operations)
  return opening === null
    ? unknownResult(undecided('unknown-initial-value', 'bank.no-opening'))
    : checkBankHistory(input, opening)
})

function findOpeningBalances(operations: readonly RecordedOperation[]): BankBalances | null {
  const firstTransferCall = operations.reduce(
    (min, { f, call }) => (f === 'transfer' ? Math.min(min, call) : min),
    Infinity,
  )
  const read = operations.find((op) => {
    return (
      op.f === 'read' &&
      op.outcome === 'ok' &&
      op.outputKnown &&
      op.return < firstTransferCall &&
      isBalances(op.output)
    )
  })
  return (read?.output ?? null) as BankBalances | null
}

function isTransfer(input: Json): boolean {
  if (input === null || typeof input !== 'object' || Array.isArray(input)) return false
  const { from, to, amount } = input as { readonly [name: string]: Json | undefined }
  return isName(from) && isName(to) && Number.isSafeInteger(amount) && (amount as number) >= 0
}

function isName(value: Json | undefined): boolean {
  return typeof value === 'string' || typeof value === 'number'
}
