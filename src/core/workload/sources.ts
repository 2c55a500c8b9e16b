/** Operation generators whose next operation depends on earlier results. */
import type { Json } from '../base/json.ts'
import type { Prng } from '../base/prng.ts'
import type { Operation, TransactionStep } from '../model/operation.ts'
import type { OperationShapes } from '../model/clients/specification.ts'
import { keyNames } from './key-names.ts'
import type { OperationSource, WorkloadSettings } from './workload.ts'

/** A set from which each client occasionally removes its own elements. */
export function removableSet(
  { keys, mix }: WorkloadSettings,
  key: (prefix: string) => string,
  unique: () => number,
  prng: Prng,
): OperationSource {
  const addedElements: { key: string; element: number }[] = []
  return {
    next() {
      const draw = prng.unit() * (mix.read / 10 + mix.write)
      if (draw < mix.read / 10) return { f: 'read-set', key: key('s') }
      const [oldest] = addedElements
      if (oldest !== undefined && prng.chance(0.35)) {
        addedElements.shift()
        return { f: 'remove', ...oldest }
      }
      return { f: 'add', key: key('s'), element: unique() }
    },
    finalReads: () => keyNames('s', keys).map((name) => ({ f: 'read-set', key: name })),
    onResult(operation) {
      if (operation.f === 'add') addedElements.push({ key: operation.key, element: operation.element })
    },
  }
}

/** A client's last read of a key. */
interface LastRead {
  readonly context: Json
  readonly values: readonly Json[]
}

/** Reads and writes. A write replaces exactly the versions that this client last read. */
export function siblingsSource(
  { keys, mix }: WorkloadSettings,
  key: (prefix: string) => string,
  unique: () => number,
  prng: Prng,
): OperationSource {
  const lastReads = new Map<string, LastRead>()
  return {
    next() {
      const chosen = key('k')
      if (prng.unit() * (mix.read + mix.write) < mix.read) return { f: 'read-siblings', key: chosen }
      const { context, values } = lastReads.get(chosen) ?? { context: null, values: [] }
      return { f: 'put', key: chosen, value: unique(), context, over: values }
    },
    finalReads: () => keyNames('k', keys).map((name) => ({ f: 'read-siblings', key: name })),
    onResult(operation, value) {
      if (operation.f === 'read-siblings') lastReads.set(operation.key, value as unknown as LastRead)
    },
  }
}

const proposalsPerDecree = 3

/** Every client proposes a few times for each decree, so that they contend for it and see it again later. */
export function decreeSource(unique: () => number): OperationSource {
  let count = 0
  const decree = (): string => `d${1 + Math.floor(count / proposalsPerDecree)}`
  return {
    next() {
      const operation: Operation = { f: 'propose', key: decree(), value: unique() }
      count++
      return operation
    },
    finalReads: () => [{ f: 'propose', key: decree(), value: unique() }],
  }
}

/** Sets a value apart from the number of its decree. */
const valueOffset = 100

/**
 * Each request opens a decree, so it takes a round of Paxos, but in a race all clients begin with the same one. The final
 * read proposes again for the client's last decree.
 */
export function newDecreeSource(unique: () => number, isRace: boolean): OperationSource {
  let last: string | null = null
  const propose = (key: string | null): Operation => {
    const number = unique()
    last = key ?? `d${number}`
    return { f: 'propose', key: last, value: valueOffset + number }
  }
  return { next: () => propose(isRace && last === null ? 'd1' : null), finalReads: () => [propose(last)] }
}

/** A user's own operations, all equally likely. The final reads are those that are read-only. */
export function customSource(shapes: OperationShapes, unique: () => number, prng: Prng): OperationSource {
  const names = Object.keys(shapes)
  const draw = (name: string): Operation => {
    const { args, readOnly } = shapes[name]!
    const values = Object.entries(args).map(
      ([argument, choices]) => [argument, choices === 'unique' ? unique() : prng.pick(choices)] as const,
    )
    return { f: 'call', name, args: Object.fromEntries(values), ...(readOnly && { readOnly }) }
  }
  return {
    next: () => draw(prng.pick(names)),
    finalReads: () => names.filter((name) => shapes[name]!.readOnly).map(draw),
  }
}

const stepsMax = 4
/**
 * A key is retired after about this many writes, as in Elle's generator: lists stay short, but long enough to infer an
 * order.
 */
const writesPerKey = 32
/** The final reads cover only this many of the latest keys. */
const finalReadKeysMax = 80

/**
 * Transactions of a few steps over `keys` active keys. Written values increase at the same rate for all clients, so
 * the highest one seen indicates the run's progress, and all clients retire a key at about the same time.
 */
export function transactionSource(
  { keys, mix }: WorkloadSettings,
  write: 'append' | 'w',
  unique: () => number,
  prng: Prng,
): OperationSource {
  let highest = 0
  const newest = (): number => keys + Math.floor(highest / writesPerKey)
  const step = (): TransactionStep => {
    const key = `k${newest() - prng.integer(0, keys - 1)}`
    if (prng.unit() * (mix.read + mix.write) < mix.read) return ['r', key, null]
    const value = unique()
    highest = Math.max(highest, value)
    return [write, key, value]
  }
  return {
    next: () => ({ f: 'txn', steps: Array.from({ length: prng.integer(1, stepsMax) }, step) }),
    finalReads() {
      const count = Math.min(newest(), finalReadKeysMax)
      const reads = Array.from({ length: count }, (_, i): TransactionStep => ['r', `k${newest() - i}`, null])
      return Array.from({ length: Math.ceil(count / stepsMax) }, (_, i) => ({
        f: 'txn',
        steps: reads.slice(i * stepsMax, (i + 1) * stepsMax),
      }))
    },
    onResult(_operation, value) {
      // The only numbers in the steps, and in the lists that they read, are written values.
      for (const item of [value].flat(3)) if (typeof item === 'number') highest = Math.max(highest, item)
    },
  }
}
