import type { Operation, TransactionStep } from '../../model/operation.ts'

/** The operation with another value, as a Byzantine node forwards it. An operation without a value is unchanged. */
export function falsifiedOperation(operation: Operation): Operation {
  switch (operation.f) {
    case 'write':
      return { ...operation, value: 1_000_000 }
    case 'add':
      return { ...operation, element: 1_000_000 }
    case 'transfer':
      return { ...operation, amount: operation.amount + 1 }
    case 'txn':
      return {
        ...operation,
        steps: operation.steps.map(([f, key]): TransactionStep => [f, key, f === 'r' ? null : 1_000_000]),
      }
    default:
      return operation
  }
}
