import type { Json } from '../../base/json.ts'
import { unreachable } from '../../base/unreachable.ts'
import type { Operation } from '../../model/operation.ts'
import type { HistoryOperation } from '../../trace/history.ts'

/**
 * An operation as the linearizability checker sees it, from any source. Times are in any monotonic unit. Intervals are
 * closed: an operation that returns at t is concurrent with an operation called at t, unless both belong to the same
 * process (see `ProcessTies`).
 */
export interface TimedOperation {
  /** The index in the source history. */
  readonly index: number
  /** The client or process, for messages. */
  readonly processName: string
  readonly f: string
  readonly input: Json
  readonly output: Json
  /** False if it returned but its result was not recorded, so any result is possible. */
  readonly outputKnown: boolean
  readonly call: number
  /** Infinity if the operation's end is unknown. */
  readonly return: number
  /**
   * True if the operation definitely took effect. If false, it may take effect at any time after its call, or never.
   */
  readonly certain: boolean
}

/**
 * Groups the operations that may have taken effect by key, in call order. Failed ones had no effect and are omitted.
 */
export function operationsByKey(history: readonly HistoryOperation[]): Map<string, TimedOperation[]> {
  const keys = new Map<string, TimedOperation[]>()
  for (const op of history) {
    if (op.outcome === 'fail') continue
    const timed = timedOperation(op)
    if (timed === null) continue
    keys.getOrInsert(timed.key, []).push(timed.operation)
  }
  return keys
}

function timedOperation(op: HistoryOperation): { key: string; operation: TimedOperation } | null {
  const { operation } = op
  if (!isCheckable(operation)) return null
  const certain = op.outcome === 'ok'
  // A read whose result is unknown constrains nothing, but the search cannot tell that of a user's operation.
  if (operation.f === 'call' && operation.readOnly === true && !certain) return null
  return {
    key: operation.f === 'call' ? '' : operation.key,
    operation: {
      index: op.index,
      processName: op.client,
      f: operation.f,
      input: inputOf(operation),
      output: op.value,
      outputKnown: certain,
      call: op.callUs,
      return: certain && op.returnUs !== null ? op.returnUs : Infinity,
      certain,
    },
  }
}

type Checkable = Operation & { readonly f: 'read' | 'read-set' | 'write' | 'cas' | 'add' | 'call' }

function isCheckable(operation: Operation): operation is Checkable {
  return ['read', 'read-set', 'write', 'cas', 'add', 'call'].includes(operation.f)
}

function inputOf(operation: Checkable): Json {
  switch (operation.f) {
    case 'read':
    case 'read-set':
      return null
    case 'write':
      return operation.value
    case 'cas':
      return [operation.from, operation.to]
    case 'add':
      return operation.element
    case 'call':
      return operation.args
    default:
      return unreachable(operation)
  }
}

/**
 * Relaxes an operation, so that it may have taken effect at any time, once, or never. A removal keeps its result, or
 * relaxed operations could explain every missing element.
 */
export function relax(operation: TimedOperation): TimedOperation {
  const outputKnown = removalFunctions.includes(operation.f) && operation.certain && operation.outputKnown
  return { ...operation, outputKnown, call: -Infinity, return: Infinity, certain: false }
}

const removalFunctions: readonly string[] = ['dequeue', 'pop']

/**
 * Returns a history (in call order) as it was known at `time`: later calls are omitted, and operations that had not
 * returned have an unknown outcome.
 */
export function prefixAt(
  operations: readonly TimedOperation[],
  time: number,
  hasReturned: (op: TimedOperation) => boolean = (op) => op.return <= time,
): TimedOperation[] {
  const prefix: TimedOperation[] = []
  for (const op of operations) {
    if (op.call > time) break
    const isUnchanged = !op.certain || hasReturned(op)
    prefix.push(
      isUnchanged ? op : { ...op, certain: false, outputKnown: false, output: null, return: Infinity },
    )
  }
  return prefix
}
