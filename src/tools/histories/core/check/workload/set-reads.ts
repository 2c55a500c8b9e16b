import type { RecordedHistory, RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { listShape, orNull, type OperationShape } from '../../../../../core/check/objects/operation-shape.ts'
import { isRead } from '../../../../../core/check/workload/final-reads.ts'

/** An empty set may be read as null, which is how Go writes an empty slice. */
export const setRead: OperationShape = { output: orNull(listShape) }

export function withEmptySetForNull(history: RecordedHistory): RecordedHistory {
  const isNullRead = (op: RecordedOperation): boolean => op.output === null && op.outputKnown && isRead(op)
  if (!history.operations.some(isNullRead)) return history
  return {
    ...history,
    operations: history.operations.map((op) => (isNullRead(op) ? { ...op, output: [] } : op)),
  }
}
