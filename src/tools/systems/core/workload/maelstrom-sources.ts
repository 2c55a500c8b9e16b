/** The operations of Maelstrom's ten workloads. The clients of a run share keys and counters. */
import type { Json } from '../../../../core/base/json.ts'
import { prng, type Prng } from '../../../../core/base/prng.ts'
import { unreachable } from '../../../../core/base/unreachable.ts'
import type { MaelstromSettings } from '../../../../core/model/external/maelstrom-settings.ts'
import type { Operation, TransactionStep } from '../../../../core/model/operation.ts'
import { kafkaSources } from './kafka-sources.ts'
import { KeyPool } from './key-pool.ts'
import type { OperationSource } from '../../../../core/workload/workload.ts'

export interface SourceSetup extends MaelstromSettings {
  readonly nodes: number
  readonly keyCount: number
  readonly seed: number
}

/** A lin-kv key is retired after this many operations, which keeps each search for a linearization short. */
const operationsPerKey = 128

/** Returns the source of each client, by its index. */
export function maelstromSources(setup: SourceSetup): (client: number) => OperationSource {
  const random = prng(setup.seed, 'maelstrom workload')
  let count = 0
  const sharedSource =
    (next: () => Operation, last: readonly Operation[] = []) =>
    (): OperationSource => ({
      next,
      finalReads: () => [...last],
    })
  const readOr = (read: Operation, update: () => Operation) =>
    sharedSource(() => (random.chance(0.5) ? read : update()), [read])
  const counter = (min: number) =>
    readOr({ f: 'read', key: 'counter' }, () => ({
      f: 'increment',
      key: 'counter',
      by: random.integer(min, 4),
    }))
  switch (setup.workload) {
    case 'echo':
      return sharedSource(() => ({ f: 'echo', value: `Please echo ${random.integer(0, 127)}` }))
    case 'unique-ids':
      return sharedSource(() => ({ f: 'generate' }))
    case 'broadcast':
    case 'g-set': {
      const key = setup.workload === 'broadcast' ? 'messages' : 'elements'
      return readOr({ f: 'read-set', key }, () => ({ f: 'add', key, element: count++ }))
    }
    case 'g-counter':
      return counter(0)
    case 'pn-counter':
      return counter(-5)
    case 'lin-kv':
      return registerSources(setup.nodes, random)
    case 'kafka':
      return kafkaSources(new KeyPool(setup, random), random, setup.recoveryMs)
    case 'txn-list-append':
    case 'txn-rw-register': {
      const keys = new KeyPool(setup, random)
      const write = setup.workload === 'txn-list-append' ? 'append' : 'w'
      const step = (): TransactionStep =>
        random.chance(0.5) ? ['r', keys.pick(), null] : [write, ...keys.write()]
      return sharedSource(() => ({
        f: 'txn',
        steps: Array.from({ length: random.integer(1, setup.maxTxnLength) }, step),
      }))
    }
    default:
      return unreachable(setup.workload)
  }
}

interface Register {
  readonly key: string
  remainingOperations: number
  /** The last value that a client saw in the register. */
  lastValue: Json
}

/** Each group of two clients per node works on one key at a time. No value is written twice, so a read names its write. */
function registerSources(nodes: number, random: Prng): (client: number) => OperationSource {
  const registers: Register[] = []
  let keyCount = 0
  let valueCount = 0
  return (client) => {
    const group = Math.floor(client / (2 * nodes))
    return {
      next() {
        if ((registers[group]?.remainingOperations ?? 0) === 0)
          registers[group] = {
            key: String(keyCount++),
            remainingOperations: operationsPerKey,
            lastValue: null,
          }
        const register = registers[group]!
        const { key, lastValue } = register
        register.remainingOperations--
        if (random.chance(0.5)) return { f: 'read', key }
        const value = ++valueCount
        if (random.chance(1 / 3)) return { f: 'write', key, value }
        return {
          f: 'cas',
          key,
          from: typeof lastValue === 'number' && random.chance(0.7) ? lastValue : value - 1,
          to: value,
        }
      },
      finalReads: () => [],
      onResult(operation, value) {
        const register = registers[group]
        if (register === undefined || !('key' in operation) || operation.key !== register.key) return
        if (operation.f === 'read') register.lastValue = value
        else if (operation.f === 'write') register.lastValue = operation.value
        else if (operation.f === 'cas' && value === true) register.lastValue = operation.to
      },
    }
  }
}
