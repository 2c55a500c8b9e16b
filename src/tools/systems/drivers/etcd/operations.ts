/** Performs reads, writes and compare-and-sets on etcd, and classifies every error as failed or unknown. */
import { redactPaths } from '#platform/private-paths.ts'
import { assert } from '../../../../core/base/assert.ts'
import { canonicalJson } from '../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../core/base/json.ts'
import { isReadOnly, type Operation, type Reply } from '../../../../core/model/operation.ts'
import { objectOf, type Gateway, type GatewayError, type JsonObject } from './gateway.ts'

export interface KeySpace {
  /** Precedes every key. */
  readonly prefix: string
  /** Whether a member answers reads from its local state, without asking the leader. */
  readonly isSerializable: boolean
}

interface Call {
  readonly method: string
  readonly body: Json
  readonly valueOf: (response: JsonObject) => Json
}

/**
 * The errors that guarantee that a write was not applied. gRPC codes are too coarse for this: UNAVAILABLE also covers
 * timeouts. "database space exceeded" is excluded because etcd can report it for a write that it has applied.
 */
const definiteFailures = new Set([
  'etcdserver: too many requests',
  'etcdserver: request is too large',
  'etcdserver: permission denied',
  'etcdserver: invalid auth token',
  'etcdserver: user name is empty',
  'etcdserver: revision of auth store is old',
])

export async function perform(gateway: Gateway, keys: KeySpace, operation: Operation): Promise<Reply> {
  if (operation.f !== 'read' && operation.f !== 'write' && operation.f !== 'cas')
    return { kind: 'rejected', reason: `${operation.f} is not supported` }
  const { method, body, valueOf } = callOf(operation, keys)
  const result = await gateway.call(method, body)
  return result.kind === 'response'
    ? { kind: 'done', value: valueOf(result.body) }
    : replyTo(result, operation)
}

/** The range of exactly the keys that begin with `prefix`, which ends with a slash. */
export function prefixRange(prefix: string): { readonly key: string; readonly range_end: string } {
  assert(prefix.endsWith('/'), `The key prefix "${prefix}" does not end with a slash.`)
  // "0" is the character after "/".
  return { key: base64(prefix), range_end: base64(`${prefix.slice(0, -1)}0`) }
}

/**
 * Classifies an error. `redirected` makes the client try another member, and counts as a failure if the client gives
 * up.
 */
function replyTo({ stage, message }: GatewayError, operation: Operation): Reply {
  const reason = redactPaths(message)
  if (definiteFailures.has(reason)) return { kind: 'rejected', reason }
  if (stage !== 'request' || isReadOnly(operation)) return { kind: 'redirected', reason, to: null }
  return { kind: 'unknown', reason }
}

/** Values are stored as canonical JSON; null is an absent key. */
function callOf(operation: Extract<Operation, { f: 'read' | 'write' | 'cas' }>, keys: KeySpace): Call {
  const key = base64(keys.prefix + operation.key)
  if (operation.f === 'read')
    return { method: 'kv/range', body: { key, serializable: keys.isSerializable }, valueOf: decodeReadValue }
  if (operation.f === 'write')
    return operation.value === null
      ? { method: 'kv/deleterange', body: { key }, valueOf: () => null }
      : { method: 'kv/put', body: { key, value: encodeValue(operation.value) }, valueOf: () => null }
  const { from, to } = operation
  const compare: Json =
    from === null
      ? { key, result: 'EQUAL', target: 'VERSION', version: '0' }
      : { key, result: 'EQUAL', target: 'VALUE', value: encodeValue(from) }
  const update: Json =
    to === null ? { request_delete_range: { key } } : { request_put: { key, value: encodeValue(to) } }
  return {
    method: 'kv/txn',
    body: { compare: [compare], success: [update] },
    valueOf: (response) => response['succeeded'] === true,
  }
}

/** A value that no client wrote is returned as text, so that the checker reports it. */
function decodeReadValue({ kvs }: JsonObject): Json {
  if (!Array.isArray(kvs) || kvs.length === 0) return null
  const { value } = objectOf(kvs[0] as Json)
  const text = typeof value === 'string' ? Buffer.from(value, 'base64').toString() : ''
  try {
    return JSON.parse(text) as Json
  } catch {
    return text
  }
}

function encodeValue(value: Json): string {
  return base64(canonicalJson(value))
}

function base64(text: string): string {
  return Buffer.from(text).toString('base64')
}
