import { expect, test } from 'vitest'
import { LockWorkload, ReleaseError } from '../../../../src/tools/systems/drivers/adapter/lock-workload.ts'

/** A workload whose lock answers with these grants in turn, as a lock would whose leases expire. */
function workloadWith(grants: unknown[], release = async () => {}) {
  const notes: object[] = []
  const lock = { acquire: async () => (grants.length > 0 ? grants.shift() : true), release }
  const workload = new LockWorkload(lock as never, 10, (note) => notes.push(note))
  const perform = (user: string, operation: object, isCancelled = false) =>
    workload.perform({ key: 's1', ...operation } as never, {
      user,
      client: null,
      node: null as never,
      isCancelled: () => isCancelled,
    })
  return {
    notes,
    add: (user: string, element: number, isCancelled = false) =>
      perform(user, { f: 'add', element }, isCancelled),
    read: async () => ((await perform('c9', { f: 'read-set' })) as { value: unknown }).value,
  }
}

const shared = { kind: 'lockShared', key: 's1', holder: 'c2', other: 'c1' }

test.each([
  ['without tokens lose an update', [true, true], ['done', 'done'], [2], [shared]],
  ['with the same token lose an update', [7, 7], ['done', 'done'], [2], [shared]],
  ['with rising tokens keep the later one', [7, 8], ['rejected', 'done'], [2], []],
  ['with falling tokens keep the higher one', [8, 7], ['done', 'rejected'], [1], []],
  ['of a lock that refuses the second keep the first', [true, null], ['done', 'rejected'], [1], []],
])('two overlapping updates %s', async (_, grants, replies, elements, expectedNotes) => {
  const { add, read, notes } = workloadWith([...grants])
  const answers = await Promise.all([add('c1', 1), add('c2', 2)])
  expect([answers.map(({ kind }) => kind), await read(), notes]).toEqual([replies, elements, expectedNotes])
})

test('a holder whose connection Faultline has closed does not write', async () => {
  const { add, read } = workloadWith([])
  await add('c1', 1, true)
  expect(await read()).toEqual([])
})

test('a failed release leaves the update in place, and a grant of another type is refused', async () => {
  let failures = 1
  const { add, read } = workloadWith([true, true, 'OK'], async () => {
    if (failures-- > 0) throw new Error('READONLY')
  })
  await expect(add('c1', 1)).rejects.toBeInstanceOf(ReleaseError)
  expect(await read()).toEqual([1])
  await expect(add('c1', 2)).rejects.toMatchObject({ sentence: { key: 'adapter.invalidResult' } })
})
