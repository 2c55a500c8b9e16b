import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { ExplainContext } from './explain-context.ts'
import { precedes } from './precedence.ts'
import type { TimedOperation } from './timed-operation.ts'
import { findingOf, type Finding } from '../../model/finding.ts'

/** Returns the message for a violation that matches a known pattern, or null. */
export function explainRegister(context: ExplainContext, core: readonly TimedOperation[]): Finding | null {
  if (core.length === 1) return explainUnwrittenRead(context, core[0]!)
  const pairMessage = core.length === 2 ? explainPair(context, core[0]!, core[1]!) : null
  return pairMessage ?? explainWrongCasFailure(context, core) ?? explainStaleRead(context, core)
}

/**
 * Like `explainRegister`, for a violation within a window (see `RegisterWindow`), where values may repeat: an operation
 * showed another value, and no write restored the value that was read afterwards.
 */
export function explainWindow(
  { key, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
): Finding | null {
  const readers = core.filter((op) => valueReadBy(op) !== null)
  const reader = readers.at(-1)
  if (reader === undefined) return null
  const value = valueReadBy(reader)!
  const newer = core.filter((op) => op !== reader && precedes(op, reader) && valueAfter(op) !== null)
  // In the simple case, every other operation either shows another value before the read, or writes the value that was
  // read even earlier.
  const other = newer.findLast((op) => valueAfter(op) !== value)
  const isSimple = core.every(
    (op) =>
      op === reader ||
      op === other ||
      (valueWrittenBy(op) === value && other !== undefined && precedes(op, other)),
  )
  if (other === undefined || !isSimple) return null
  return findingOf('overwritten-value', 'linearizable.not-since', {
    reader: reader.processName,
    value,
    key,
    time: formatTime(reader.call),
    newer: valueAfter(other)!,
    other: other.processName,
    time2: formatTime(other.return),
  })
}

/**
 * Simplifies a counterexample in which a read of a newer value precedes a read of an older value. The first read is
 * replaced with the write of the newer value, provided that the result still proves the violation. A missed
 * acknowledged write is then reported in the same way whether or not other reads saw the write.
 */
export function withMissedWrite(
  core: readonly TimedOperation[],
  operations: readonly TimedOperation[],
): readonly TimedOperation[] {
  const [reader, newer, older, ...rest] = core.toSorted((a, b) => b.call - a.call)
  if (reader === undefined || newer?.f !== 'read' || rest.length > 0 || !precedes(newer, reader)) return core
  const old = valueReadBy(reader)
  const value = valueReadBy(newer)
  const [write, ...otherWrites] = operations.filter((op) => valueWrittenBy(op) === value)
  if (
    old === null ||
    write?.f !== 'write' ||
    otherWrites.length > 0 ||
    !write.certain ||
    !precedes(write, reader)
  )
    return core
  const oldWriterCount = operations.filter((op) => valueWrittenBy(op) === old).length
  const isNewer =
    older === undefined
      ? oldWriterCount === 0
      : oldWriterCount === 1 && valueAfter(older) === old && precedes(older, write)
  return isNewer ? core.map((op) => (op === newer ? write : op)) : core
}

function explainUnwrittenRead({ key, formatTime }: ExplainContext, op: TimedOperation): Finding | null {
  const seen = valueReadBy(op)
  if (seen === null) return null
  return findingOf('unwritten-value', 'linearizable.never-written', {
    reader: op.processName,
    value: seen,
    key,
    time: formatTime(op.return),
  })
}

/**
 * Explains a read that returned before its write was called, or two successful compare-and-sets from the same value.
 */
function explainPair(
  { key, formatTime }: ExplainContext,
  a: TimedOperation,
  b: TimedOperation,
): Finding | null {
  for (const [read, write] of [
    [a, b],
    [b, a],
  ] as const) {
    const value = valueReadBy(read)
    if (value !== null && valueWrittenBy(write) === value && precedes(read, write)) {
      return findingOf('future-read', 'linearizable.read-before-write', {
        reader: read.processName,
        value,
        key,
        time: formatTime(read.return),
        writer: write.processName,
        time2: formatTime(write.call),
      })
    }
  }
  if (a.f === 'cas' && b.f === 'cas' && valueReadBy(a) !== null && valueReadBy(a) === valueReadBy(b)) {
    return findingOf('lost-update', 'linearizable.taken-twice', {
      first: a.processName,
      second: b.processName,
      value: valueReadBy(a)!,
      key,
    })
  }
  return null
}

/**
 * Explains a compare-and-set that failed although the rest of the counterexample shows that its expected value was
 * current.
 */
function explainWrongCasFailure(
  { key, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
): Finding | null {
  const [failedCas, ...rest] = core.filter((op) => op.f === 'cas' && op.certain && op.output === false)
  if (failedCas === undefined || rest.length > 0) return null
  const value = canonicalJson((failedCas.input as readonly Json[])[0]!)
  const involvesValue = (op: TimedOperation): boolean =>
    op === failedCas || [valueAfter(op), valueReadBy(op)].includes(value)
  if (!core.every(involvesValue)) return null
  const values = {
    who: failedCas.processName,
    value,
    key,
    time: formatTime(failedCas.call),
    time2: formatTime(failedCas.return),
  }
  return findingOf('contradiction', 'linearizable.refused-wrongly', values)
}

/**
 * Explains a register that returns an old value after a newer value. Two operations suffice if the old value is the
 * initial value, or if a compare-and-set replaced it with the newer value. Otherwise an earlier third operation shows
 * which value is older.
 */
function explainStaleRead(
  { key, operations, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
): Finding | null {
  if (core.length > 3) return null
  for (const reader of core) {
    const value = valueReadBy(reader)
    const newer = core.find(
      (op) => op !== reader && precedes(op, reader) && valueAfter(op) !== null && valueAfter(op) !== value,
    )
    if (value === null || newer === undefined) continue
    const older = core.find(
      (op) => precedes(op, newer) && (valueAfter(op) === value || valueReadBy(op) === value),
    )
    if ((older === undefined ? 2 : 3) !== core.length) continue
    const values = {
      reader: reader.processName,
      value,
      key,
      time: formatTime(reader.call),
      newer: valueAfter(newer)!,
      time2: formatTime(newer.return),
    }
    if (valueWrittenBy(newer) === null)
      return findingOf('non-monotonic-read', 'linearizable.went-back', {
        ...values,
        other: newer.processName,
      })
    const kind = isFinalValue(operations, reader) ? 'lost-write' : 'stale-read'
    return findingOf(kind, `linearizable.${kind}`, {
      ...values,
      writer: newer.processName,
    })
  }
  return null
}

/**
 * Whether the old value that `reader` saw is the final one: every read from then on returns it, and one of them follows
 * every write. Only then does the history show a loss; a write that was overwritten unread may well have been committed.
 */
function isFinalValue(operations: readonly TimedOperation[], reader: TimedOperation): boolean {
  const reads = operations.filter((op) => valueReadBy(op) !== null && !precedes(op, reader))
  const last = reads.reduce((latest, op) => (op.call > latest.call ? op : latest), reader)
  return (
    reads.every((op) => valueReadBy(op) === valueReadBy(reader)) &&
    operations.every((op) => valueWrittenBy(op) === null || op.call <= last.call)
  )
}

/** Returns the register's value after the operation, if the operation reveals it. */
function valueAfter(op: TimedOperation): string | null {
  return valueWrittenBy(op) ?? valueReadBy(op)
}

function valueReadBy(op: TimedOperation): string | null {
  if (!op.certain || !op.outputKnown) return null
  if (op.f === 'read') return canonicalJson(op.output)
  return op.f === 'cas' && op.output === true ? canonicalJson((op.input as readonly Json[])[0]!) : null
}

function valueWrittenBy(op: TimedOperation): string | null {
  if (op.f === 'write') return canonicalJson(op.input)
  const mayHaveWritten = op.f === 'cas' && (!op.certain || op.output === true)
  return mayHaveWritten ? canonicalJson((op.input as readonly Json[])[1]!) : null
}
