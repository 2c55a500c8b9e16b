/** Translates operations into the requests of Maelstrom's workloads, and replies into results. */
import { redactPaths } from '#platform/private-paths.ts'
import { assert } from '../../../../core/base/assert.ts'
import { canonicalJson } from '../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../core/base/json.ts'
import { polledIn } from '../../../../core/model/clients/kafka-result.ts'
import { wireKey, type MaelstromWorkload } from '../../../../core/model/external/maelstrom-settings.ts'
import {
  isReadOnly,
  type Offsets,
  type Operation,
  type Reply,
  type TransactionStep,
} from '../../../../core/model/operation.ts'
import { isBody, type Body } from './wire-message.ts'

/** A request, and how to read its reply. */
export interface Rpc {
  readonly request: Body & { readonly type: string }
  /** The members of a valid reply, for error messages. */
  readonly expected?: string
  /**
   * Extracts the operation's result, or returns undefined if the reply is malformed. If omitted, the result is null.
   */
  readonly result?: (reply: Body) => Json | undefined
  /** Error codes that are valid results, with the result of each. */
  readonly errorResults?: { readonly [code: number]: Json }
  /** A second request that must also succeed for the operation to succeed. */
  readonly followUp?: (result: Json) => Rpc | null
}

/** The errors after which an operation has certainly not taken effect and never will. */
const definiteErrors = new Map([
  [1, 'node-not-found'],
  [10, 'not-supported'],
  [11, 'temporarily-unavailable'],
  [12, 'malformed-request'],
  [14, 'abort'],
  [20, 'key-does-not-exist'],
  [21, 'key-already-exists'],
  [22, 'precondition-failed'],
  [30, 'txn-conflict'],
])
const indefiniteErrors = new Map([
  [0, 'timeout'],
  [13, 'crash'],
])
const errorTextMax = 200

export function rpcOf(operation: Operation, workload: MaelstromWorkload): Rpc {
  switch (operation.f) {
    case 'echo':
      return { request: { type: 'echo', echo: operation.value }, ...replyField('echo') }
    case 'generate':
      return { request: { type: 'generate' }, ...replyField('id') }
    case 'add': {
      const { element } = operation
      return {
        request:
          workload === 'broadcast' ? { type: 'broadcast', message: element } : { type: 'add', element },
      }
    }
    case 'read-set':
      return {
        request: { type: 'read' },
        ...replyField(workload === 'broadcast' ? 'messages' : 'value', '[…]', listOf),
      }
    case 'increment':
      return { request: { type: 'add', delta: operation.by } }
    case 'read':
      return workload === 'lin-kv'
        ? {
            request: { type: 'read', key: wireKey(operation.key) },
            ...replyField('value'),
            errorResults: { 20: null },
          }
        : { request: { type: 'read' }, ...replyField('value', 'integer', integerOf) }
    case 'write':
      return { request: { type: 'write', key: wireKey(operation.key), value: operation.value } }
    case 'cas': {
      const request = { type: 'cas', key: wireKey(operation.key), from: operation.from, to: operation.to }
      return { request, result: () => true, errorResults: { 20: false, 22: false } }
    }
    case 'txn': {
      const { steps } = operation
      const request = { type: 'txn', txn: steps.map(([f, key, value]) => [f, wireKey(key), value]) }
      const read = (txn: Json): Json | undefined => completedSteps(steps, txn, workload === 'txn-list-append')
      return { request, ...replyField('txn', `${JSON.stringify(request.txn)} with the values read`, read) }
    }
    case 'send': {
      const { key, value } = operation
      const read = (offset: Json): Json | undefined =>
        integerOf(offset) === undefined ? undefined : [['send', key, [offset, value]]]
      return { request: { type: 'send', key, msg: value }, ...replyField('offset', 'integer', read) }
    }
    case 'poll':
      return {
        request: { type: 'poll', offsets: operation.offsets },
        ...replyField('msgs', '{key: [[offset, message], …]}', parsePolled),
        followUp: (result) => commitOf(result, operation.offsets),
      }
    case 'assign':
      return {
        request: { type: 'list_committed_offsets', keys: operation.keys },
        ...replyField('offsets', '{key: offset}', (offsets) =>
          entriesOf(offsets, integerOf) ? (offsets ?? {}) : undefined,
        ),
      }
    default:
      assert(false, `Maelstrom has no operation ${operation.f}.`)
  }
}

/** Null if the reply is malformed. */
export function replyOf(
  operation: Operation,
  { request, result, errorResults }: Rpc,
  reply: Body,
): Reply | null {
  // Maelstrom's Go library omits the code 0, a timeout.
  const { type, code = 0, text } = reply
  if (type === `${request.type}_ok`) {
    const value = result === undefined ? null : result(reply)
    return value === undefined ? null : { kind: 'done', value }
  }
  if (type !== 'error' || typeof code !== 'number') return null
  const value = errorResults?.[code]
  if (value !== undefined) return { kind: 'done', value }
  const name = definiteErrors.get(code) ?? indefiniteErrors.get(code)
  const detail = typeof text === 'string' ? `: ${redactPaths(text).slice(0, errorTextMax)}` : ''
  const reason = `error ${code}${name === undefined ? '' : ` (${name})`}${detail}`
  return { kind: definiteErrors.has(code) || isReadOnly(operation) ? 'rejected' : 'unknown', reason }
}

/** A valid reply in brief, for error messages. */
export function expectedReply({ request, expected }: Rpc): string {
  return `{type: "${request.type}_ok"${expected === undefined ? '' : `, ${expected}`}}`
}

function replyField(
  name: string,
  shape = '…',
  read: (value: Json) => Json | undefined = (value) => value,
): Pick<Rpc, 'expected' | 'result'> {
  return {
    expected: `${name}: ${shape}`,
    result: (reply) => (name in reply ? read(reply[name]!) : undefined),
  }
}

/** Go encodes an empty slice as null. */
function listOf(value: Json): readonly Json[] | undefined {
  return value === null ? [] : Array.isArray(value) ? (value as readonly Json[]) : undefined
}

function integerOf(value: Json | undefined): number | undefined {
  return Number.isInteger(value) ? (value as number) : undefined
}

/** The entries of an object (none for null), each converted by `read`; undefined if any is malformed. */
function entriesOf<T>(value: Json, read: (replyField: Json) => T | undefined): [string, T][] | undefined {
  if (value !== null && !isBody(value)) return undefined
  const entries = Object.entries(value ?? {}).map(([key, item]) => [key, read(item)] as const)
  return entries.some(([, item]) => item === undefined) ? undefined : (entries as [string, T][])
}

function parsePolled(messages: Json): Json | undefined {
  const isPair = (pair: Json): boolean =>
    Array.isArray(pair) && pair.length === 2 && Number.isInteger(pair[0])
  const entries = entriesOf(messages, (pairs) =>
    listOf(pairs)?.every(isPair) === true ? listOf(pairs) : undefined,
  )
  return entries && [['poll', Object.fromEntries(entries.filter(([, pairs]) => pairs.length > 0))]]
}

/** Builds the request that commits the highest received offset of each polled key. */
function commitOf(result: Json, requested: Offsets): Rpc | null {
  const highest = Object.entries(polledIn(result))
    .filter(([key]) => Object.hasOwn(requested, key))
    .map(([key, pairs]) => [key, pairs.reduce((max, [offset]) => Math.max(max, offset), -Infinity)])
  if (highest.length === 0) return null
  return {
    request: { type: 'commit_offsets', offsets: Object.fromEntries(highest) as Json },
    result: () => result,
  }
}

/** The reply must repeat the request, with a value for each read. */
function completedSteps(steps: readonly TransactionStep[], txn: Json, readsLists: boolean): Json | undefined {
  if (!Array.isArray(txn) || txn.length !== steps.length) return undefined
  const completed = steps.map(([f, key, value], i): TransactionStep | null => {
    const step = listOf(txn[i] as Json)
    if (step?.length !== 3 || step[0] !== f || step[1] !== wireKey(key)) return null
    const answer = step[2]!
    const isValid =
      f === 'r' ? !readsLists || listOf(answer) !== undefined : canonicalJson(answer) === canonicalJson(value)
    return isValid ? [f, key, answer] : null
  })
  return completed.includes(null) ? undefined : completed
}
