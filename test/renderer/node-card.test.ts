import { expect, test } from 'vitest'
import { factsCard, keysCard } from '../../src/core/model/display/node-card.ts'
import type { LogRow, NodeView } from '../../src/core/model/display/node-view.ts'
import { requestCells } from '../../src/core/model/display/operation-text.ts'
import { raftInfo } from '../../src/core/protocol/raft/info.ts'
import { twoPhaseCommitInfo } from '../../src/core/protocol/two-phase-commit/info.ts'
import { literal } from '../../src/core/text/catalogue-text.ts'
import TopologyNode from '../../src/renderer/panels/topology/TopologyNode.vue'
import { installApp, mounted } from './mounted.ts'
import { nodeFrame } from './samples.ts'

const viewWith = (change: Partial<NodeView>): NodeView => ({ ...nodeFrame('n1').view!, ...change })
const geometry = { width: 248, height: 124, channel: { top: 200, height: 60 } }

function shown(view: NodeView, props: object = {}) {
  installApp()
  const position = { x: 200, y: 100, labelSide: 'above' }
  return mounted(TopologyNode, {
    id: 'n1',
    frame: nodeFrame('n1', { view }),
    position,
    radius: 0,
    geometry,
    ...props,
  })
}

test('A Raft card shows the last entries of the log, and marks those beyond the commit index', () => {
  const log = [1, 2, 3, 4, 5, 6, 7].map((index): LogRow => ({
    index,
    epoch: '1',
    ...requestCells({ f: 'write', key: 'x', value: 10 * index }, { client: 'c1', seq: index }),
    status: index <= 6 ? 'applied' : 'tentative',
  }))
  const view = viewWith({ log, progress: { decided: 6, length: 7 } })
  const card = shown(view, { card: raftInfo.card!(view) })
  expect(card.get('.subtitle').text()).toContain('committed to 6')
  expect(card.get('.subtitle').attributes('title')).toContain("Term: Raft's logical clock")
  expect(card.findAll('.entry').map((entry) => entry.text())).toEqual([
    'x=30',
    'x=40',
    'x=50',
    'x=60',
    'x=70',
  ])
  expect(card.findAll('.cell:has(.open) .index').map((index) => index.text())).toEqual(['7'])
})

test.each([4, 5])('A card of %i keys, transactions or fields is marked only if it omits one', (count) => {
  const names = ['a', 'b', 'c', 'd', 'e'].slice(0, count)
  const view = viewWith({
    log: names.map((index): LogRow => ({ index, epoch: '1', text: '', status: 'applied' })),
    facts: names.map((name) => ({ label: literal(name), value: '1' })),
  })
  for (const cardOf of [keysCard, twoPhaseCommitInfo.card!, factsCard]) {
    const card = shown(view, { card: cardOf(view) })
    const omits = card.findAll('.name').length < count
    expect(omits).toBe(count === 5)
    expect(card.find('.more').exists()).toBe(omits)
    expect(card.get('.node').attributes('aria-description')!.includes('Further rows')).toBe(omits)
  }
})

test('The fields of a user’s view stay text', () => {
  const view = viewWith({ facts: [{ label: literal('<i>a</i>'), value: '<b>{1}</b>' }] })
  const card = shown(view, { card: factsCard(view) })
  expect([card.get('.name').text(), card.get('.value').text()]).toEqual(['<i>a</i>', '<b>{1}</b>'])
})

test.each([
  [1, true],
  [3, false],
])(
  'A leader of term %i beside one of term 2 names its rival, and is superseded: %s',
  (epoch, isSuperseded) => {
    const view = viewWith({ leads: true, shape: 'leader', epoch })
    const leaders = [nodeFrame('n1', { view }), nodeFrame('n2', { view: { ...view, epoch: 2 } })]
    const node = shown(view, { leaders }).get('.node')
    expect(node.get('.hidden-text').text()).toContain('n2 also leads')
    expect(node.classes('superseded')).toBe(isSuperseded)
  },
)
