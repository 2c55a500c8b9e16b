import { expect, test } from 'vitest'
import type { NodeId } from '../../../src/core/model/identity.ts'
import type { Wait } from '../../../src/core/model/wait.ts'
import { completeConfig, type NodeContext } from '../../../src/core/protocol/contract.ts'
import { sharding } from '../../../src/core/protocol/sharding/machine.ts'
import type { Server } from '../../../src/core/protocol/sharding/state.ts'

/** Where these keys lie on a ring of n2 and n3. */
const keyOfN2 = 'k0'
const keyOfN3 = 'k1'

function server(self: NodeId): Server {
  const config = completeConfig(sharding.configFields, {})
  const context = { self, nodes: ['n1', 'n2', 'n3'], config, mutant: null } as unknown as NodeContext
  return sharding.create(context, new Map()) as Server
}

function configure(
  node: Server,
  number: number,
  owners: readonly NodeId[],
  changed: NodeId | null = null,
): void {
  const configuration = { number, owners, slots: [], changed }
  sharding.step(node, { kind: 'received', from: 'n1', message: { type: 'Configured', configuration } })
}

function waitForRead(node: Server, key: string): Wait {
  return sharding.waitOf!(node, { kind: 'request', client: 'c1', seq: 1, operation: { f: 'read', key } })!
}

test('a referral names the next configuration, which can end it', () => {
  const node = server('n2')
  configure(node, 1, ['n3'])
  expect(waitForRead(node, keyOfN2)).toMatchObject({
    refersTo: 'n3',
    alsoEndedBy: [{ node: 'n1', messages: ['Configured'] }],
  })
  configure(node, 2, ['n2', 'n3'], 'n2')
  expect(waitForRead(node, keyOfN2).kind).toBe('sharding.handover')
})

test('a referral names no configuration while the node awaits a handover, and so ignores it', () => {
  const node = server('n2')
  configure(node, 1, ['n3'])
  configure(node, 2, ['n2', 'n3'], 'n2')
  configure(node, 3, ['n2'], 'n3')
  expect(waitForRead(node, keyOfN3)).toMatchObject({
    refersTo: 'n3',
    alsoEndedBy: [{ node: 'n3', messages: ['Handover'] }],
  })
})
