/** The four services that Maelstrom offers to nodes: lin-kv, seq-kv, lww-kv and lin-tso. */
import { canonicalJson } from '../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../core/base/json.ts'
import type { Prng } from '../../../../core/base/prng.ts'
import type { Payload } from './trace-message.ts'
import type { Body } from './wire-message.ts'

/** Answers a request of `client`; `in_reply_to` is left to the caller. */
export type Service = (
  request: Body,
  client: string,
) => { readonly body: Body; readonly stale?: Payload['stale'] }

/** The number of recent states from which seq-kv may answer. */
const statesMax = 32

export function createServices(random: Prng): ReadonlyMap<string, Service> {
  let timestamp = 0
  const linTso: Service = ({ type }) => ({
    body: type === 'ts' ? { type: 'ts_ok', ts: timestamp++ } : error(10, 'lin-tso supports only ts'),
  })
  return new Map([
    ['lin-kv', keyValueService(linearizableStore())],
    ['seq-kv', keyValueService(sequentialStore(random))],
    ['lww-kv', keyValueService(lastWriteWinsStore(random))],
    ['lin-tso', linTso],
  ])
}

type Store = (key: string, request: Body, client: string) => ReturnType<Service>

const requiredMembers = new Map([
  ['read', ['key']],
  ['write', ['key', 'value']],
  ['cas', ['key', 'from', 'to']],
])

function keyValueService(store: Store): Service {
  return (request, client) => {
    const members = requiredMembers.get(request['type'] as string)
    if (members === undefined) return { body: error(10, 'this service supports only read, write and cas') }
    // Go's library omits a nil member, so only the key is required; the others default to null.
    if (!('key' in request)) return { body: error(12, `the request needs ${members.join(', ')}`) }
    return store(canonicalJson(request['key']), request, client)
  }
}

/** Applies a request to a register. `value` is undefined where the key does not exist. */
function apply(value: Json | undefined, request: Body): { readonly body: Body; readonly written?: Json } {
  const { type, from = null, to = null } = request
  if (type === 'write') return { body: { type: 'write_ok' }, written: request['value'] ?? null }
  if (value === undefined)
    return type === 'cas' && request['create_if_not_exists'] === true
      ? { body: { type: 'cas_ok' }, written: to }
      : { body: error(20, 'key does not exist') }
  if (type === 'read') return { body: { type: 'read_ok', value } }
  if (textOf(value) === textOf(from)) return { body: { type: 'cas_ok' }, written: to }
  return { body: error(22, `expected ${textOf(from)}, but the value is ${textOf(value)}`) }
}

function linearizableStore(): Store {
  const values = new Map<string, Json>()
  return (key, request) => {
    const { body, written } = apply(values.get(key), request)
    if (written !== undefined) values.set(key, written)
    return { body }
  }
}

/**
 * A sequentially consistent store, whose states form one sequence. A request that changes nothing may be answered from
 * any recent state at least as new as the last state its client saw. All other requests are applied to the newest
 * state.
 */
function sequentialStore(random: Prng): Store {
  const values = new Map<string, Json>()
  /** The changes that led to the newest state, oldest first, each with the value that it replaced. */
  const changes: { readonly key: string; readonly before: Json | undefined }[] = []
  const cursors = new Map<string, number>()
  let newest = 0
  return (key, request, client) => {
    const oldest = newest - changes.length
    const state = random.integer(Math.max(oldest, cursors.get(client) ?? 0), newest)
    const latest = values.get(key)
    const later = changes.slice(state - oldest).find((change) => change.key === key)
    const seen = later === undefined ? latest : later.before
    const old = apply(seen, request)
    if (old.written === undefined || textOf(old.written) === textOf(seen)) {
      cursors.set(client, state)
      if (textOf(seen) === textOf(latest)) return { body: old.body }
      return { body: old.body, stale: { key, value: textOf(seen), latest: textOf(latest) } }
    }
    const { body, written } = apply(latest, request)
    if (written !== undefined) {
      values.set(key, written)
      newest++
      if (changes.push({ key, before: latest }) === statesMax) changes.shift()
    }
    cursors.set(client, newest)
    return { body }
  }
}

interface TimestampedValue {
  readonly value: Json
  readonly time: number
}

/** Two replicas with Lamport clocks. Before each request one of them may merge the other's writes; the later one wins. */
function lastWriteWinsStore(random: Prng): Store {
  const replicas = [0, 1].map((id) => ({
    id,
    clock: 0,
    values: new Map<string, TimestampedValue>(),
    unsent: new Set<string>(),
  }))
  return (key, request) => {
    const [from, to] = [random.pick(replicas), random.pick(replicas)]
    if (from !== to) {
      for (const changed of from.unsent) {
        const incoming = from.values.get(changed)!
        if (incoming.time > (to.values.get(changed)?.time ?? -1)) to.values.set(changed, incoming)
      }
      from.unsent.clear()
      to.clock = Math.max(to.clock, from.clock)
    }
    const replica = random.pick(replicas)
    const { body, written } = apply(replica.values.get(key)?.value, {
      ...request,
      create_if_not_exists: false,
    })
    if (written !== undefined) {
      // The replica's id breaks ties.
      replica.values.set(key, { value: written, time: 2 * ++replica.clock + replica.id })
      replica.unsent.add(key)
    }
    return { body }
  }
}

function textOf(value: Json | undefined): string {
  return value === undefined ? 'absent' : canonicalJson(value)
}

function error(code: number, text: string): Body {
  return { type: 'error', code, text }
}
