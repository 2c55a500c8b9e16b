/** The values that operations on a register read and write, as canonical JSON. */
import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import type { TimedOperation } from '../timed-operation.ts'

/** The operations that may have written each value, in call order. */
export type WritersByValue = ReadonlyMap<string, readonly TimedOperation[]>

export function writersByValue(operations: readonly TimedOperation[]): WritersByValue {
  const writers = new Map<string, TimedOperation[]>()
  for (const op of operations) {
    const value = valueWrittenBy(op)
    if (value !== null && !writers.get(value)?.push(op)) writers.set(value, [op])
  }
  return writers
}

/** Returns the register's value after the operation, if the operation reveals it. */
export function valueAfter(op: TimedOperation): string | null {
  return valueWrittenBy(op) ?? valueReadBy(op)
}

/** A compare-and-set that succeeded has read the value that it expected. */
export function valueReadBy(op: TimedOperation): string | null {
  if (!op.certain || !op.outputKnown) return null
  if (op.f === 'read') return canonicalJson(op.output)
  return op.f === 'cas' && op.output === true ? canonicalJson((op.input as readonly Json[])[0]!) : null
}

/** Returns the value that the operation wrote, or may have written. */
export function valueWrittenBy(op: TimedOperation): string | null {
  if (op.f === 'write') return canonicalJson(op.input)
  const mayHaveWritten = op.f === 'cas' && (!op.outputKnown || op.output === true)
  return mayHaveWritten ? canonicalJson((op.input as readonly Json[])[1]!) : null
}

export function isAcknowledgedWrite(op: TimedOperation): boolean {
  return op.certain && (op.f === 'write' || (op.f === 'cas' && op.outputKnown && op.output === true))
}
