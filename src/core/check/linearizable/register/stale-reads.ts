/** Finds reads of an overwritten value. Only writes show which of two values is the newer: either read may be wrong. */
import { countWhile } from '../../../base/count-while.ts'
import { precedes } from '../precedence.ts'
import type { TimedOperation } from '../timed-operation.ts'
import {
  isAcknowledgedWrite,
  valueAfter,
  valueReadBy,
  valueWrittenBy,
  writersByValue,
  type WritersByValue,
} from './register-values.ts'

/** One register's history. */
export interface RegisterFacts {
  /** In call order. */
  readonly operations: readonly TimedOperation[]
  readonly writers: WritersByValue
  /** The initial value, as canonical JSON. */
  readonly initial: string
}

export interface StaleRead {
  /** An acknowledged write, or else a read, that showed a newer value before the stale read began. */
  readonly newer: TimedOperation
  /** An operation that showed the old value before the newer one was written; null if that needs no proof. */
  readonly older: TimedOperation | null
}

/** The writes that may have stored a value, with null for the initial state. */
export function originsOf(value: string, { writers, initial }: RegisterFacts): (TimedOperation | null)[] {
  return [...(value === initial ? [null] : []), ...(writers.get(value) ?? [])]
}

/**
 * Proves that `reader` saw a value, stored only once, after a newer one had replaced it; null if there is no such proof.
 * Among several proofs, one about the values of the operations `preferred` is chosen.
 */
export function proveStale(
  reader: TimedOperation,
  facts: RegisterFacts,
  preferred: readonly TimedOperation[],
): StaleRead | null {
  const value = valueReadBy(reader)!
  const [origin, ...others] = originsOf(value, facts)
  if (origin === undefined || others.length > 0) return null
  const firstRead = facts.operations
    .filter((op) => op.f === 'read' && valueReadBy(op) === value)
    .reduce((first, op) => (op.return < first.return ? op : first), reader)
  const proofBy = (newer: TimedOperation): StaleRead[] => {
    const shown = valueAfter(newer)
    if (shown === null || shown === value) return []
    if (origin === null) return [{ newer, older: null }]
    const origins = newer.f === 'read' ? originsOf(shown, facts) : [newer]
    const write = origins.length === 1 ? origins[0]! : null
    if (write === null) return []
    if (valueReadBy(write) === value) return [{ newer, older: null }]
    const older = [origin, firstRead].find((op) => precedes(op, write))
    return older === undefined ? [] : [{ newer, older }]
  }
  const earlier = facts.operations.filter((op) => precedes(op, reader))
  const preferredValues = new Set(preferred.map(valueAfter))
  const isPreferred = ({ newer }: StaleRead): boolean => preferredValues.has(valueAfter(newer))
  const missed = earlier.filter(isAcknowledgedWrite).flatMap(proofBy)
  if (missed.length > 0) return missed.find(isPreferred) ?? missed.at(-1)!
  const seen = earlier.filter(({ f }) => f === 'read').flatMap(proofBy)
  return seen.find(({ newer }) => preferred.includes(newer)) ?? seen.at(-1) ?? null
}

/**
 * Returns the reads that missed an acknowledged write, which began after every write of their own value had ended.
 * O(n log n).
 */
export function findStaleReads(operations: readonly TimedOperation[], initial: string): TimedOperation[] {
  const writers = writersByValue(operations)
  const acknowledged = operations.filter(isAcknowledgedWrite).sort((a, b) => a.return - b.return)
  const latestCalls = runningMaxima(acknowledged.map(({ call }) => call))
  const latestReturns = new Map<string, number[]>()
  return operations.filter((op) => {
    const value = op.f === 'read' ? valueReadBy(op) : null
    if (value === null) return false
    const own = writers.get(value) ?? []
    const begun = countWhile(own, ({ call }) => call <= op.return)
    if (begun === 0 && value !== initial) return false
    if (!latestReturns.has(value)) latestReturns.set(value, runningMaxima(own.map((write) => write.return)))
    const latestCall = latestCalls[countWhile(acknowledged, (write) => precedes(write, op)) - 1] ?? -Infinity
    return latestCall > (latestReturns.get(value)![begun - 1] ?? -Infinity)
  })
}

/** Returns the first operation that saw a value before any write of it began. */
export function findUnwrittenRead(
  operations: readonly TimedOperation[],
  initial: string,
): TimedOperation | undefined {
  const writers = writersByValue(operations)
  return operations.find((op) => {
    const value = valueReadBy(op)
    return value !== null && value !== initial && (writers.get(value)?.[0]?.call ?? Infinity) > op.return
  })
}

function runningMaxima(times: readonly number[]): number[] {
  let latest = -Infinity
  return times.map((time) => (latest = Math.max(latest, time)))
}

/** Whether no later read shows another value than `reader` did, and one of those reads follows every write. */
export function isLastValue(operations: readonly TimedOperation[], reader: TimedOperation): boolean {
  const reads = operations.filter((op) => valueReadBy(op) !== null && !precedes(op, reader))
  const last = reads.reduce((latest, op) => (op.call > latest.call ? op : latest), reader)
  return (
    reads.every((op) => valueReadBy(op) === valueReadBy(reader)) &&
    operations.every((op) => valueWrittenBy(op) === null || op.call <= last.call)
  )
}
