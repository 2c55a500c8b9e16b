import { groupBy } from '../base/group-by.ts'
import type { ValueMap } from './mapping.ts'
import type { RecordedOperation } from './recorded-history.ts'
import { standardName } from './standard-names.ts'

/** For operations that no model knows, the operations of a register that have the same shape. Null if there are none. */
export function operationNamesAdvice(operations: readonly RecordedOperation[]): ValueMap | null {
  const names = [...groupBy(operations, ({ f }) => f)].filter(
    ([f]) => !['read', 'write', 'cas', 'txn'].includes(standardName(f)),
  )
  return names.length === 0 || names.length > 8
    ? null
    : Object.fromEntries(names.map(([f, own]) => [f, likeliest(own)]))
}

function likeliest(operations: readonly RecordedOperation[]): string {
  const inputs = operations.map(({ input }) => input).filter((input) => input !== null && input !== '')
  if (inputs.length > 0)
    return inputs.every((input) => Array.isArray(input) && input.length === 2) ? 'cas' : 'write'
  return operations.some(({ output }) => output !== null) ? 'read' : 'delete'
}
