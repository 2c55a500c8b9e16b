import { describe, expect, test } from 'vitest'
import { prng } from '../../../src/core/base/prng.ts'
import { accountIndex } from '../../../src/core/model/clients/bank.ts'
import type { Operation, TransactionStep, WorkloadId } from '../../../src/core/model/operation.ts'
import {
  operationSource,
  workloadDefaults,
  type OperationSource,
} from '../../../src/core/workload/workload.ts'

const source = (kind: WorkloadId, client = 0): OperationSource =>
  operationSource({ ...workloadDefaults, kind }, client, prng(3, `client ${client}`))

test('the or-set workload removes only elements that this client added, once each', () => {
  const generator = source('or-set')
  const added = new Set<number>()
  let removals = 0
  for (let i = 0; i < 500; i++) {
    const operation = generator.next()
    if (operation.f === 'add') {
      added.add(operation.element)
      generator.onResult?.(operation, null)
    }
    if (operation.f !== 'remove') continue
    removals++
    expect(added.delete(operation.element)).toBe(true)
  }
  expect(removals).toBeGreaterThan(50)
})

test("a siblings put carries the context of the client's last read of that key", () => {
  const generator = source('siblings')
  const seen = new Map<string, unknown>()
  let putsWithContext = 0
  for (let i = 0; i < 200; i++) {
    const operation = generator.next()
    if (operation.f === 'read-siblings') {
      generator.onResult?.(operation, { values: [i, -i], context: { n1: i } })
      seen.set(operation.key, { over: [i, -i], context: { n1: i } })
    }
    if (operation.f !== 'put') continue
    const { over, context } = operation
    expect({ over, context }).toEqual(seen.get(operation.key) ?? { over: [], context: null })
    if (over.length > 0) putsWithContext++
  }
  expect(putsWithContext).toBeGreaterThan(20)
})

test('with new decrees, no two requests share a decree or a value, and a final read repeats the last decree', () => {
  const settings = { ...workloadDefaults, kind: 'decree', decrees: 'new' } as const
  const requests = [0, 1].flatMap((client) => {
    const generator = operationSource(settings, client, prng(3, 'client'))
    const own = Array.from({ length: 9 }, () => generator.next() as Operation & { f: 'propose' })
    const [final] = generator.finalReads() as (Operation & { f: 'propose' })[]
    expect(final.key).toBe(own.at(-1).key)
    expect(final.value).not.toBe(own.at(-1).value)
    return own
  })
  expect(new Set(requests.map(({ key }) => key)).size).toBe(18)
  expect(new Set(requests.map(({ value }) => value)).size).toBe(18)
})

test('all clients propose for the same decrees, with unique values', () => {
  const operations = [0, 1].flatMap((client) => {
    const generator = source('decree', client)
    return Array.from({ length: 9 }, () => generator.next() as Operation & { f: 'propose' })
  })
  expect([...new Set(operations.map(({ key }) => key))]).toEqual(['d1', 'd2', 'd3'])
  expect(new Set(operations.map(({ value }) => value)).size).toBe(18)
})

describe('generated transactions', () => {
  const generateTransactions = (generator: OperationSource, count: number): readonly TransactionStep[][] =>
    Array.from({ length: count }, () => [...(generator.next() as Operation & { f: 'txn' }).steps])

  test.each([
    ['list-append', 'append'],
    ['rw-register', 'w'],
  ] as const)('of %s have one to four steps and write each value once', (kind, write) => {
    const transactions = [0, 1].flatMap((client) => generateTransactions(source(kind, client), 300))
    expect([...new Set(transactions.map(({ length }) => length))].sort()).toEqual([1, 2, 3, 4])
    const steps = transactions.flat()
    expect([...new Set(steps.map(([f]) => f))].sort()).toEqual([write, 'r'].sort())
    const written = steps.filter(([f]) => f === write).map(([, , value]) => value)
    expect(new Set(written).size).toBe(written.length)
    expect(steps.every(([f, , value]) => (f === 'r') === (value === null))).toBe(true)
  })

  test('move on to new keys, and a lagging client catches up from its reads', () => {
    const [ahead, behind] = [source('list-append'), source('list-append', 1)]
    const keyOf = (steps: readonly TransactionStep[]): number =>
      Math.max(...steps.map(([, key]) => Number(key.slice(1))))
    const newest = Math.max(...generateTransactions(ahead, 400).map(keyOf))
    expect(newest).toBeGreaterThan(20)
    expect(Math.max(...generateTransactions(behind, 10).map(keyOf))).toBeLessThan(10)
    behind.onResult?.(behind.next(), [
      ['append', 'k3', 2],
      ['r', 'k3', [7, 32 * newest]],
    ])
    expect(Math.min(...generateTransactions(behind, 10).map(keyOf))).toBeGreaterThan(newest - 3)
  })

  test('end with a read of the latest keys', () => {
    const generator = source('list-append')
    expect(generator.finalReads()).toEqual([
      { f: 'txn', steps: ['k3', 'k2', 'k1'].map((key) => ['r', key, null]) },
    ])
    const used = new Set(generateTransactions(generator, 300).flatMap((steps) => steps.map(([, key]) => key)))
    const read = generator.finalReads().flatMap((operation) => (operation.f === 'txn' ? operation.steps : []))
    expect(new Set(read.map(([, key]) => key))).toEqual(used)
  })
})

describe('the bank workload', () => {
  const transfers = (accounts?: number): [from: string, to: string][] => {
    const settings = {
      ...workloadDefaults,
      kind: 'bank' as const,
      accounts,
      mix: { read: 0, write: 1, cas: 0 },
    }
    const generator = operationSource(settings, 0, prng(3, 'bank'))
    return Array.from({ length: 400 }, () => {
      const operation = generator.next()
      return operation.f === 'transfer' ? [operation.from, operation.to] : expect.fail(operation.f)
    })
  }

  test.each([2, 3, 7, 10_000])(
    'with %i accounts transfers between two distinct valid accounts',
    (accounts) => {
      const used = transfers(accounts)
      expect(used.filter(([from, to]) => from === to)).toEqual([])
      expect(used.flat().filter((account) => accountIndex(account, accounts) === -1)).toEqual([])
      expect(new Set(used.flat()).size).toBeGreaterThan(Math.min(accounts, 700) - 1)
    },
  )

  test('defaults to six accounts', () => {
    expect(transfers()).toEqual(transfers(6))
  })

  test('reads a large bank rarely, because each read returns all balances', () => {
    const readCount = (accounts: number): number => {
      const generator = operationSource({ ...workloadDefaults, kind: 'bank', accounts }, 0, prng(3, 'bank'))
      return Array.from({ length: 2_000 }, () => generator.next()).filter(({ f }) => f === 'read-balances')
        .length
    }
    expect(readCount(10_000)).toBeLessThan(readCount(6) / 100)
  })
})

test.each([
  [{ read: 1000, write: 1, cas: 0 }, ['write', 'read']],
  [{ read: 1, write: 1000, cas: 0 }, ['write', 'read']],
  [{ read: 1, write: 0, cas: 0 }, ['read', 'read']],
  [{ read: 0, write: 1, cas: 0 }, ['write', 'write']],
])('with the mix %j, an opening begins with %j', (mix, expected) => {
  const source = operationSource({ ...workloadDefaults, mix, opening: 'write-read' }, 0, prng(1, 'opening'))
  expect([source.next().f, source.next().f]).toEqual(expected)
})
