import { describe, expect, test } from 'vitest'
import { shallowRef } from 'vue'
import type { NodeFrame } from '../../../src/contract/session.ts'
import { faceOf } from '../../../src/core/model/display/node-face.ts'
import HashRing from '../../../src/renderer/kit/drawing/HashRing.vue'
import { arcPath, ownerAt, ringArcs, type RingMember } from '../../../src/core/diagram/ring-arcs.ts'
import { useHashRing } from '../../../src/renderer/panels/topology/nodes/use-hash-ring.ts'
import { mounted, installApp } from '../mounted.ts'
import { nodeFrame } from '../samples.ts'

const ringOwner = (node: string, points: readonly number[], share: number): RingMember => ({
  node,
  points,
  share,
  colour: 'accent',
  up: true,
})
const twoOwners = [ringOwner('n2', [0.25, 0.4], 0.65), ringOwner('n3', [0.75], 0.35)]
const props = { members: twoOwners, keys: [], radius: 68, namePx: 34 }

describe('The arcs of a hash ring', () => {
  test('end at their owner’s points, wrap around zero, and merge with adjacent arcs of the same owner', () => {
    const arcs = ringArcs(twoOwners).map(({ from, to, owner: { node } }) => [node, from, to])
    expect(arcs).toEqual([
      ['n2', -0.25, 0.4],
      ['n3', 0.4, 0.75],
    ])
    expect(ringArcs([])).toEqual([])
    expect([0.1, 0.4, 0.5, 0.9].map((at) => ownerAt(ringArcs(twoOwners), at)!.node)).toEqual([
      'n2',
      'n2',
      'n3',
      'n2',
    ])
  })

  test('are the whole circle for a single owner', () => {
    const [arc, ...others] = ringArcs([ringOwner('n2', [0.1, 0.6], 1)])
    expect(others).toEqual([])
    expect(arcPath(arc!, 10)).toBe('M0 -10A10 10 0 1 1 0 10A10 10 0 1 1 0 -10')
  })
})

describe('The hash ring on the topology', () => {
  test.each([
    ['en', 'hash ring: n2 65% of the ring, n3 35% of the ring'],
    ['zh-CN', '哈希环: n2 占环的 65%, n3 占环的 35%'],
  ] as const)("has an accessible label in %s with each node's share", (language, label) => {
    installApp()
    const page = mounted(HashRing, props, language)
    expect(page.get('.hash-ring').attributes('aria-label')).toBe(label)
    expect(page.findAll('.arc').map((arc) => arc.attributes('data-owner'))).toEqual(['n2', 'n3'])
    expect(page.findAll('.faint')).toHaveLength(0)
  })

  test('dims the arcs of all but the selected node', () => {
    installApp()
    const page = mounted(HashRing, { ...props, selected: 'n3' })
    expect(page.findAll('.faint').map((arc) => arc.attributes('data-owner'))).toEqual(['n2'])
  })

  test('draws each key at its hash, and shortens a long name', () => {
    installApp()
    const keys = [
      { name: 'k1', at: 0.25 },
      { name: `<b>${'k'.repeat(90)}`, at: 0.5 },
    ]
    const page = mounted(HashRing, { ...props, keys: keys.map((key) => ({ ...key, colour: 'accent' })) })
    expect(page.get('[data-key=k1] circle').attributes('cx')).toBe('68')
    expect(page.findAll('.name').map((name) => name.text())).toEqual([
      'k1',
      expect.stringMatching(/^<b.{0,2}…$/),
    ])
  })

  test('keeps the points and keys of a crashed node, and removes those of a node that has left', () => {
    const plain = { ...nodeFrame('n2').view!, face: faceOf(nodeFrame('n2').view!) }
    const view = { ...plain, ring: { points: [0.5], share: 1 }, store: { k1: 7 } }
    const frames = shallowRef<readonly NodeFrame[]>([nodeFrame('n2', { view }), nodeFrame('n3')])
    const ring = useHashRing(() => 'run-1', frames)
    expect(ring.value).toMatchObject({ members: [{ node: 'n2', up: true }], keys: [{ name: 'k1' }] })
    frames.value = [nodeFrame('n2', { up: false, view: null }), nodeFrame('n3')]
    expect(ring.value).toMatchObject({ members: [{ node: 'n2', up: false }], keys: [{ name: 'k1' }] })
    frames.value = [nodeFrame('n2', { view: plain }), nodeFrame('n3')]
    expect(ring.value.members).toEqual([])
  })
})
