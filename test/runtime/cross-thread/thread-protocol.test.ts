import { expect, test } from 'vitest'
import { protocols } from '../../../src/core/protocol/registry.ts'
import { threadProtocol } from '../../../src/drivers/live/cross-thread/thread-protocol.ts'

test('a node thread can load every registered protocol by its id', async () => {
  for (const protocol of protocols)
    expect(await threadProtocol({ id: protocol.id, module: null, detector: null })).toBe(protocol)
})
