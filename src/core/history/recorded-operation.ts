import type { Json } from '../base/json.ts'
import { unreachable } from '../base/unreachable.ts'
import { openingBalances } from '../model/clients/bank.ts'
import type { Operation } from '../model/operation.ts'
import type { HistoryOperation } from '../trace/history.ts'
import type { RecordedHistory, RecordedOperation } from './recorded-history.ts'
import { isOwnClient } from '../model/identity.ts'

/**
 * Converts a Faultline run to a general history. Operations keep their indexes, and times are microseconds since
 * the start. `model` is the run's data model, if known; `accounts` is the size of its bank. As in Jepsen, a client
 * continues as a new process after an indeterminate operation: `c1`, then `c1/2`.
 */
export function toRecordedHistory(
  history: readonly HistoryOperation[],
  model: string | null = null,
  accounts?: number,
): RecordedHistory {
  const generations = new Map<string, number>()
  const operations = history.map((op) => {
    const generation = generations.get(op.client) ?? 1
    if (op.outcome === 'info') generations.set(op.client, generation + 1)
    return recordedOperation(op, generation === 1 ? op.client : `${op.client}/${generation}`)
  })
  return {
    operations,
    clock: 'us',
    order: 'realtime',
    initial: model === 'bank' ? openingBalances(accounts) : null,
    model,
    hasFinalReads: true,
  }
}

function recordedOperation(op: HistoryOperation, process: string): RecordedOperation {
  const { index, operation, callUs, returnUs, outcome, value } = op
  return {
    index,
    process,
    ...(isOwnClient(op.client) && { isOwn: true }),
    f: nameOf(operation),
    key: 'key' in operation && operation.f !== 'send' ? operation.key : null,
    input: inputOf(operation),
    output: outcome === 'ok' ? value : null,
    outputKnown: outcome === 'ok',
    call: callUs,
    return: returnUs ?? Infinity,
    outcome,
  }
}

const operationNames: { readonly [f in Operation['f']]: true } = {
  read: true,
  'read-set': true,
  'read-log': true,
  'read-siblings': true,
  'read-balances': true,
  'read-members': true,
  write: true,
  append: true,
  propose: true,
  cas: true,
  add: true,
  remove: true,
  increment: true,
  transfer: true,
  put: true,
  txn: true,
  broadcast: true,
  call: true,
  echo: true,
  generate: true,
  send: true,
  poll: true,
  assign: true,
}

/**
 * Returns the name, key and argument of an operation that a run's report exported; null if the value is not such an
 * operation.
 */
export function exportedContent(operation: Json): Pick<RecordedOperation, 'f' | 'key' | 'input'> | null {
  const { f = null, key = null } = (operation ?? {}) as { readonly f?: Json; readonly key?: Json }
  if (typeof f !== 'string' || !Object.hasOwn(operationNames, f)) return null
  const typedOperation = operation as unknown as Operation
  // An edited export may lack members, which must not become undefined.
  return {
    f: nameOf(typedOperation),
    key,
    input: JSON.parse(JSON.stringify(inputOf(typedOperation) ?? null)) as Json,
  }
}

/** Jepsen's operation names: every kind of read is `read`, and an increment is `add`. */
function nameOf(operation: Operation): string {
  const { f } = operation
  switch (f) {
    case 'read-set':
    case 'read-log':
    case 'read-siblings':
    case 'read-balances':
      return 'read'
    case 'increment':
      return 'add'
    case 'call':
      return String(operation.name)
    default:
      return f
  }
}

function inputOf(operation: Operation): Json {
  switch (operation.f) {
    case 'read':
    case 'read-set':
    case 'read-log':
    case 'read-siblings':
    case 'read-balances':
    case 'read-members':
    case 'generate':
      return null
    case 'write':
    case 'append':
    case 'propose':
    case 'broadcast':
    case 'echo':
      return operation.value
    case 'call':
      return operation.args
    case 'cas':
      return [operation.from, operation.to]
    case 'add':
    case 'remove':
      return operation.element
    case 'increment':
      return operation.by
    case 'transfer':
      return { from: operation.from, to: operation.to, amount: operation.amount }
    case 'put':
      return { value: operation.value, context: operation.context, over: operation.over }
    case 'txn':
      return operation.steps
    case 'send':
      return [['send', operation.key, operation.value]]
    case 'poll':
      return [['poll']]
    case 'assign':
      return operation.keys
    default:
      return unreachable(operation)
  }
}
