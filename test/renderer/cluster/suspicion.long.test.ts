import { expect, test } from 'vitest'
import type { NodeFrame } from '../../../src/contract/session.ts'
import type { Suspicion } from '../../../src/core/model/display/node-view.ts'
import { suspicionsOf, formatSuspicions } from '../../../src/renderer/panels/topology/nodes/suspicion.ts'

function frame(node: string, suspects: readonly Suspicion[], up = true): NodeFrame {
  return { node, up, paused: false, view: { suspects } } as unknown as NodeFrame
}

test("A node's suspicions come from the other live nodes that consider it suspect or dead", () => {
  const frames = [
    frame('n1', [{ node: 'n3', level: 2, state: 'suspect' }]),
    frame('n2', [{ node: 'n3', level: 2, state: 'dead' }]),
    frame('n3', [{ node: 'n3', level: 9, state: 'suspect' }]),
    frame('n4', [{ node: 'n3', level: 9, state: 'suspect' }], false),
    frame('n5', []),
  ]
  const suspicions = suspicionsOf('n3', frames)
  expect(suspicions.map(({ by }) => by)).toEqual(['n1', 'n2'])
  expect(formatSuspicions(suspicions, 'dead')).toBe('n1 2.0, n2 dead')
  expect(suspicionsOf('n1', frames)).toEqual([])
})

test('Nodes without a failure detector report no suspicions', () => {
  expect(suspicionsOf('n1', [{ node: 'n2', up: true, paused: false, view: null }])).toEqual([])
})
