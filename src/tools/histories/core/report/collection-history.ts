import type { Json } from '../../../../core/base/json.ts'
import { replyMismatch } from '../../../../core/check/transactions/reply-mismatch.ts'
import type { RecordedHistory, RecordedOperation } from '../../../../core/history/recorded-history.ts'

/** A history as lossless `history/1` lines, each with its line break. */
export function* collectionHistory({
  operations,
  clock,
  order,
  initial,
  isInitialGuessed,
  model,
  faults,
}: RecordedHistory): Generator<string> {
  const isTransactional = operations.every(
    // In the `txn` format one list is both request and reply, so it is used only if the two match.
    (operation) =>
      operation.f === 'txn' &&
      operation.key === null &&
      isSteps(operation.input) &&
      replyMatchesRequest(operation),
  )
  const kind = isTransactional ? 'txn' : 'linearizability'
  const time = clock === 'us' ? 'ns' : 'index'
  const timeOf = (instant: number): number => (clock === 'us' ? nanoseconds(instant) : instant)
  yield line({
    format: 'history/1',
    kind,
    model,
    initial,
    ...(isInitialGuessed === true ? { initialKnown: false } : {}),
    order,
    time,
    faults: faults?.map((fault) => ({ ...fault, call: timeOf(fault.call), return: timeOf(fault.return) })),
  })
  for (const {
    process,
    f,
    key,
    input,
    output,
    outputKnown,
    call,
    return: end,
    outcome,
    node,
    isFinal,
  } of operations) {
    const processNumber = /^p(0|[1-9]\d{0,14})$/.exec(process)?.[1]
    const times = { call: timeOf(call), return: Number.isFinite(end) ? timeOf(end) : null }
    const common = {
      process: processNumber === undefined ? process : Number(processNumber),
      ...times,
      status: outcome,
      node,
      final: isFinal,
    }
    if (isTransactional) yield line({ ...common, txn: outcome === 'ok' ? output : input })
    else
      yield line({
        ...common,
        op: f,
        key,
        value: input,
        output,
        ...(outcome === 'ok' && !outputKnown ? { outputKnown } : {}),
      })
  }
}

/** Converts fractional microseconds to nanoseconds, removing the floating-point error if the result is an integer. */
function nanoseconds(us: number): number {
  const rounded = Math.round(us * 1000)
  return Math.abs(us * 1000 - rounded) <= Math.abs(rounded) * 2 * Number.EPSILON ? rounded : us * 1000
}

function replyMatchesRequest(operation: RecordedOperation): boolean {
  return operation.outcome !== 'ok' || (isSteps(operation.output) && replyMismatch(operation) === null)
}

/** Whether the value is a list of steps in this format: `r` and `w` or `append`, never `read`. */
function isSteps(input: Json): boolean {
  return (
    Array.isArray(input) &&
    input.every(
      (step: Json) => Array.isArray(step) && (step[0] === 'r' || step[0] === 'w' || step[0] === 'append'),
    )
  )
}

function line(members: { readonly [name: string]: Json | undefined }): string {
  return `${JSON.stringify(members)}\n`
}
