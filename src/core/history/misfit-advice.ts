import { groupBy } from '../base/group-by.ts'
import type { OperationDraft } from './operation-draft.ts'
import type { ColumnMap, ReadColumn } from './reading-report.ts'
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

/** For a cas without `[from, to]`, the ignored columns that may hold the two. Null if it has none. */
export function casColumnsAdvice(cas: RecordedOperation, columns: readonly ReadColumn[]): ColumnMap | null {
  const [first, second] = Object.keys((cas as Partial<OperationDraft>).rest ?? {})
  if (cas.f !== 'cas' || Array.isArray(cas.input) || first === undefined) return null
  if (cas.input !== null) return { [first]: 'expected' }
  const values = columns.flatMap(({ name, field }) => (field === 'value' ? [[name, 'value'] as const] : []))
  return second === undefined
    ? null
    : { [first]: 'expected', [second]: 'value', ...Object.fromEntries(values) }
}

function likeliest(operations: readonly RecordedOperation[]): string {
  const inputs = operations.map(({ input }) => input).filter((input) => input !== null && input !== '')
  if (inputs.length > 0)
    return inputs.every((input) => Array.isArray(input) && input.length === 2) ? 'cas' : 'write'
  return operations.some(({ output }) => output !== null) ? 'read' : 'delete'
}
