import { expect, test } from 'vitest'
import { keysOf } from '../../../../src/core/model/results/need.ts'
import { isReadOnly } from '../../../../src/core/model/operation.ts'
import { workloadDefaults } from '../../../../src/core/workload/workload.ts'
import { PinnedClients } from '../../../../src/tools/systems/drivers/adapter/pinned-clients.ts'

test('after a kill, the register from before it is still read, and held writes leave only reads', () => {
  const clients = new PinnedClients(
    { seed: 1, workload: { ...workloadDefaults, clients: 1 } } as never,
    ['n1'],
    () => true,
  )
  const source = clients.sourceOf(0)
  const draw = () => Array.from({ length: 20 }, () => source.next())
  draw()
  clients.retireRegisters()
  clients.areWritesHeld = true
  const operations = draw()
  expect(operations.every(isReadOnly)).toBe(true)
  expect(new Set(operations.flatMap(keysOf))).toEqual(new Set(['x', 'x_2']))
})

test.each([
  ['register', false],
  ['rw-register', false],
  ['list-append', true],
] as const)('with %s, no write hides a loss from the final reads', (kind, sharesKeys) => {
  const experiment = { seed: 1, workload: { ...workloadDefaults, kind, clients: 1 } }
  const clients = new PinnedClients(experiment as never, ['n1'], () => true)
  const source = clients.sourceOf(0)
  const writtenKeys = (count: number) =>
    Array.from({ length: count }, () => source.next()).flatMap((operation) =>
      isReadOnly(operation) ? [] : keysOf(operation),
    )
  const before = writtenKeys(3_000)
  clients.retireRegisters()
  const after = writtenKeys(20)
  clients.readFinallyAt(['n1'])
  expect(after.some((key) => before.includes(key))).toBe(sharesKeys)
  expect(new Set(source.finalReads().flatMap(keysOf))).toEqual(new Set([...before, ...after]))
})
