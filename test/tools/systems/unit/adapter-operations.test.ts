import { expect, test } from 'vitest'
import { performOperation } from '../../../../src/tools/systems/drivers/adapter/adapter-operations.ts'

type Store = Map<string, number>

/** An adapter for a map in memory, with the signatures of docs/systems-api.md. */
const system = {
  register: {
    read: (store: Store, key: string) => store.get(key) ?? null,
    write: (store: Store, key: string, value: number) => store.set(key, value),
    cas: (store: Store, key: string, from: number, to: number) =>
      store.get(key) === from && Boolean(store.set(key, to)),
  },
}

test('a compare-and-set reaches the adapter with the expected value first and the new value second', async () => {
  const store = new Map()
  const perform = (operation: object) =>
    performOperation(system, store, { key: 'x', ...operation }, { id: 'n1' })
  await perform({ f: 'write', value: 1 })
  expect(await perform({ f: 'cas', from: 2, to: 1 })).toBe(false)
  expect(await perform({ f: 'read' })).toBe(1)
  expect(await perform({ f: 'cas', from: 1, to: 2 })).toBe(true)
  expect(await perform({ f: 'read' })).toBe(2)
})
