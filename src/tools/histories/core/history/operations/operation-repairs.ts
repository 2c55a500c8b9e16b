/**
 * Normalization passes over the operations of a file with one record per operation. Each pass reports what it changes.
 */
import type { Json } from '../../../../../core/base/json.ts'
import type { ReadingNotes } from '../reading-notes.ts'
import type { OperationDraft } from './operation-draft.ts'

/** Whether an operation takes no argument and is invoked for its result. */
export function isRead({ f }: OperationDraft): boolean {
  if (f === 'read' || f === 'write') return f === 'read'
  return /^:?(?:read|get|r|select|dequeue|pop)$/i.test(f)
}

/**
 * Moves each read's `value` to its output, since Jepsen records the result of a read under `value`. Nothing is moved if
 * some read has both a value and an output. A transaction without an output has its results among its steps.
 */
export function takeResultsFromValues(operations: readonly OperationDraft[], notes: ReadingNotes): void {
  for (const op of operations) if (op.f === 'txn' && op.outputKnown) op.output ??= op.input
  const reads = operations.filter(
    (op) => op.input !== null && op.input !== '' && op.outputKnown && isRead(op),
  )
  const isArgument = reads.some(({ output }) => output !== null)
  for (const op of reads) {
    if (op.output !== null) continue
    if (!isArgument) [op.input, op.output] = [null, op.input]
    notes.count(isArgument ? 'history.readsReturnedNull' : 'history.readsReturnedValue', op.line)
  }
}

/** Reads texts that spell a number as that number, since a store such as Redis returns 1 as "1". */
export function unquoteNumbers(operations: readonly OperationDraft[]): void {
  const unquote = (value: Json): Json => {
    if (Array.isArray(value)) return (value as readonly Json[]).map(unquote)
    return typeof value === 'string' && Number.isFinite(Number(value)) && String(Number(value)) === value
      ? Number(value)
      : value
  }
  for (const op of operations) [op.input, op.output] = [unquote(op.input), unquote(op.output)]
}

/** Sorts by call time. Operations of one process with the same call time are sorted by their recorded return, then by line. */
export function sortByCall(operations: OperationDraft[], notes: ReadingNotes): void {
  operations.sort((a, b) => a.call - b.call)
  for (let from = 0, to = 1; from < operations.length; from = to++) {
    while (operations[to]?.call === operations[from]!.call) to++
    if (to - from > 1) sortWithinProcesses(operations, from, to, notes)
  }
}

function sortWithinProcesses(operations: OperationDraft[], from: number, to: number, notes: ReadingNotes) {
  const positionsByProcess = new Map<string, number[]>()
  for (let position = from; position < to; position++) {
    const { process } = operations[position]!
    if (!positionsByProcess.get(process)?.push(position)) positionsByProcess.set(process, [position])
  }
  const endOf = (op: OperationDraft): number => op.gaveUpAt ?? op.return
  for (const positions of positionsByProcess.values()) {
    const sorted = positions.map((position) => operations[position]!).sort((a, b) => endOf(a) - endOf(b) || 0)
    for (const [i, op] of sorted.entries()) {
      operations[positions[i]!] = op
      if (i > 0 && endOf(sorted[i - 1]!) === endOf(op)) notes.count('history.tiesInFileOrder', op.line)
    }
  }
}

/**
 * Renames a process that calls before its last operation has returned: `p0` continues as `p0/2`. Unless `isLenient` is
 * set, a process is renamed only after an operation that it gave up on.
 */
export function renameBusyProcesses(
  operations: readonly OperationDraft[],
  notes: ReadingNotes,
  isLenient: boolean,
): void {
  const hasGivenUp = (op: OperationDraft): boolean => op.outcome === 'info' && op.isImplied
  if (!isLenient && !operations.some(hasGivenUp)) return
  const processes = new Map<string, { incarnation: number; busyUntil: number }>()
  for (const op of operations) {
    const { incarnation: before, busyUntil } = processes.get(op.process) ?? {
      incarnation: 1,
      busyUntil: -Infinity,
    }
    const incarnation = busyUntil > op.call ? before + 1 : before
    if (incarnation > before) notes.count('history.overlapStartsNewProcess', op.line)
    processes.set(op.process, {
      incarnation,
      busyUntil: isLenient || hasGivenUp(op) ? op.return : -Infinity,
    })
    if (incarnation > 1) op.process = `${op.process}/${incarnation}`
  }
}
