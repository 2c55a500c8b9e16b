import { expect, test } from 'vitest'
import { keysOf } from '../../../src/core/model/need.ts'
import { isReadOnly } from '../../../src/core/model/operation.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { PinnedClients } from '../../../src/drivers/external/adapter/pinned-clients.ts'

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
