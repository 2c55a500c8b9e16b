import { assert } from '../../base/assert.ts'
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { unreachable } from '../../base/unreachable.ts'
import { isTransferable, openingBalances } from '../clients/bank.ts'
import type { Operation, Reply, TransactionStep, WorkloadId } from '../operation.ts'
import { decided } from '../clients/rejection.ts'

/** The replicated state machine behind every protocol that orders commands: values by key. Deterministic. */
export interface Store {
  readonly values: Map<string, Json>
}

/** An empty store, or one with the given values (a bank's opening balances). */
export function createStore(values: { readonly [key: string]: Json } = {}): Store {
  return { values: new Map(Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1))) }
}

/** The initial store of a workload; `accounts` is the size of its bank. */
export function storeFor(workload: WorkloadId, accounts?: number): Store {
  return createStore(workload === 'bank' ? openingBalances(accounts) : {})
}

/** Applies one operation in place and returns the client's reply. */
export function execute(store: Store, operation: Operation): Reply {
  const { values } = store
  switch (operation.f) {
    case 'read':
      return done(values.get(operation.key) ?? null)
    case 'write':
      values.set(operation.key, operation.value)
      return done(null)
    case 'cas':
      return compareAndSet(store, operation.key, operation.from, operation.to)
    case 'add':
      return add(store, operation.key, operation.element)
    case 'read-set':
      return done(values.get(operation.key) ?? [])
    case 'remove':
      return remove(store, operation.key, operation.element)
    case 'increment':
      values.set(operation.key, ((values.get(operation.key) ?? 0) as number) + operation.by)
      return done(null)
    case 'append':
      append(store, operation.key, operation.value)
      return done(null)
    case 'read-log':
      return done(values.get(operation.key) ?? [])
    case 'propose':
      values.getOrInsert(operation.key, operation.value)
      return done(values.get(operation.key)!)
    case 'put':
    case 'read-siblings':
    case 'read-members':
    case 'broadcast':
    case 'call':
    case 'echo':
    case 'generate':
    case 'send':
    case 'poll':
    case 'assign':
      return { kind: 'rejected', reason: `a plain store does not serve ${operation.f}` }
    case 'txn':
      return done(operation.steps.map((step) => executeStep(store, step)))
    case 'transfer':
      return transfer(store, operation)
    case 'read-balances':
      return done(Object.fromEntries(values))
    default:
      return unreachable(operation)
  }
}

/** Plain data for a snapshot; `restoreStore` gives an equal store. */
export function storeSnapshot(store: Store): Json {
  return Object.fromEntries(values(store))
}

export function restoreStore(snapshot: Json): Store {
  assert(
    snapshot !== null && typeof snapshot === 'object' && !Array.isArray(snapshot),
    'A store snapshot is an object.',
  )
  return { values: new Map(Object.entries(snapshot as { [key: string]: Json })) }
}

function values(store: Store): [string, Json][] {
  return [...store.values].sort(([a], [b]) => (a < b ? -1 : 1))
}

function done(value: Json): Reply {
  return { kind: 'done', value }
}

function compareAndSet(store: Store, key: string, from: Json, to: Json): Reply {
  const found = store.values.get(key) ?? null
  if (canonicalJson(found) !== canonicalJson(from)) return done(false)
  store.values.set(key, to)
  return done(true)
}

function add(store: Store, key: string, element: number): Reply {
  const members = (store.values.get(key) ?? []) as readonly number[]
  const before = members.findLastIndex((member) => member <= element)
  if (members[before] !== element) store.values.set(key, members.toSpliced(before + 1, 0, element))
  return done(null)
}

function remove(store: Store, key: string, element: number): Reply {
  const members = (store.values.get(key) ?? []) as readonly number[]
  if (!members.includes(element)) return done(false)
  store.values.set(
    key,
    members.filter((member) => member !== element),
  )
  return done(true)
}

function append({ values }: Store, key: string, value: Json): void {
  values.set(key, [...((values.get(key) ?? []) as readonly Json[]), value])
}

/** Executes one step of a transaction and returns it with its result. */
function executeStep(store: Store, step: TransactionStep): TransactionStep {
  const [f, key, value] = step
  if (f === 'r') return [f, key, store.values.get(key) ?? null]
  if (f === 'append') append(store, key, value)
  else store.values.set(key, value)
  return step
}

function transfer(store: Store, { from, to, amount }: Operation & { f: 'transfer' }): Reply {
  const source = store.values.get(from)
  const target = store.values.get(to)
  if (typeof source !== 'number' || typeof target !== 'number') return decided('no such account')
  if (source < amount) return decided('insufficient funds')
  if (!isTransferable(amount)) return decided('declined')
  store.values.set(from, source - amount)
  store.values.set(to, (store.values.get(to) as number) + amount)
  return done(null)
}
