import { expect, test } from 'vitest'
import { h } from 'vue'
import type { MomentNode } from '../../src/contract/run.ts'
import { cardOf } from '../../src/core/protocol/card-of.ts'
import { logEnds, logTableOf } from '../../src/renderer/workbench/story/held-values.ts'
import MiniCluster from '../../src/renderer/workbench/story/MiniCluster.vue'
import { playedFrame } from '../../src/renderer/workbench/stores/played-frame.ts'
import { mounted, onLab } from './mounted.ts'

/** A node with these log indexes in memory (null: it has crashed) and on disk. */
function nodeWith(node: string, memory: readonly number[] | null, disk: readonly number[]): MomentNode {
  const frame = playedFrame({ node, up: memory !== null, paused: false, incarnation: 1, role: null })
  const log = (memory ?? []).map((index) => ({ index, epoch: '1', text: '', status: 'tentative' }) as const)
  const rows = disk.map((key) => ({ key, value: null }))
  return {
    ...frame,
    view: frame.view && { ...frame.view, log },
    tables: [{ table: 'log', rowCount: rows.length, rows }],
  }
}

test('the thumbnail of a durability bug shows the end of each log in memory and on disk', () => {
  onLab()
  const nodes = [nodeWith('n1', [1, 2, 3], []), nodeWith('n2', [1, 2, 3], [1, 2]), nodeWith('n3', null, [1])]
  const values = logEnds(nodes, logTableOf(cardOf({ protocol: 'raft' }))!)
  const picture = mounted({ render: () => h(MiniCluster, { nodes, values }) })
  expect(picture.findAll('.value').map((box) => box.text())).toEqual(['3', '', '3', '2', '', '1'])
  expect(picture.findAll('.held.memory')).toHaveLength(3)
})
