import { describe, expect, test } from 'vitest'
import { nodeIds } from '../../src/core/model/identity.ts'
import type { LayoutHints } from '../../src/core/model/display/layout-hints.ts'
import { protocolInfos } from '../../src/core/protocol/protocol-infos.ts'
import { completeConfig } from '../../src/core/protocol/contract.ts'
import type { ClusterLayout } from '../../src/core/diagram/region-layout.ts'
import { nodeBoxes, nodeLayout, type Area } from '../../src/core/diagram/node-layout.ts'
import { ringCircle } from '../../src/renderer/panels/topology/ring-circle.ts'

/** The area that a 1280 by 720 window leaves for the cluster, beside its clients. */
const stageArea: Area = { left: 216, width: 744, height: 316 }
const layoutOf = (count: number, formation?: LayoutHints): ClusterLayout =>
  nodeLayout(nodeIds(count), stageArea, formation)

/** Returns the bounding boxes of the node circles and their labels. */
function boxes(layout: ClusterLayout) {
  return [...layout.positions].flatMap(([id, position]) =>
    nodeBoxes(position, layout).map(({ left, top, width, height }, i) => {
      return { what: i === 0 ? id : `label of ${id}`, left, top, right: left + width, bottom: top + height }
    }),
  )
}
type Box = ReturnType<typeof boxes>[number]

function overlaps(all: readonly Box[]): string[] {
  const touch = (a: Box, b: Box): boolean =>
    a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
  return all.flatMap((a, i) =>
    all.slice(i + 1).flatMap((b) => (touch(a, b) ? [`${a.what} and ${b.what}`] : [])),
  )
}

describe('Nodes and their labels in the smallest window', () => {
  test.each([1, 2, 3, 4, 5, 6, 7, 8, 9, 13])('neither overlap nor leave the stage with %i nodes', (count) => {
    const all = boxes(layoutOf(count))
    expect(all).toHaveLength(2 * count)
    expect(overlaps(all)).toEqual([])
    for (const { what, left, top, right, bottom } of all) {
      const isInside =
        left >= stageArea.left &&
        right <= stageArea.left + stageArea.width &&
        top >= 0 &&
        bottom <= stageArea.height
      expect(isInside, `${what}: ${left} ${top} ${right} ${bottom}`).toBe(true)
    }
  })

  test.each(protocolInfos.filter(({ formation }) => formation !== undefined))(
    'do not overlap in the formation of $id',
    ({ formation, configFields, nodeCount }) => {
      const nodes = nodeIds(nodeCount.default)
      const layout = layoutOf(nodes.length, formation!({ nodes, config: completeConfig(configFields, {}) }))
      expect([...layout.positions.keys()].sort()).toEqual(nodes)
      expect(overlaps(boxes(layout))).toEqual([])
    },
  )
})

test.each([4, 5, 6, 7])(
  'A coordinator is centred among %i nodes, and no link between two others crosses it',
  (count) => {
    const { positions, radius } = layoutOf(count, { middle: 'n1' })
    const { x, y } = positions.get('n1')!
    const others = [...positions].filter(([id]) => id !== 'n1').map(([, position]) => position)
    expect(others.some((other) => other.x < x) && others.some((other) => other.x > x)).toBe(true)
    expect(others.some((other) => other.y < y) && others.some((other) => other.y > y)).toBe(true)
    for (const [i, a] of others.entries())
      for (const b of others.slice(i + 1)) {
        const crossProduct = (a.x - x) * (b.y - y) - (b.x - x) * (a.y - y)
        expect(Math.abs(crossProduct) / Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(radius / 2)
      }
  },
)

test('Overlapping groups fall back to the circle layout', () => {
  const groups = [
    { name: 'a', members: ['n1', 'n2', 'n3'] },
    { name: 'b', members: ['n3', 'n4', 'n1'] },
  ]
  expect(layoutOf(4, { groups })).toEqual(layoutOf(4))
})

test.each([3, 4, 5, 6, 7])('A hash ring fits among %i nodes in the smallest window', (count) => {
  const { positions, radius } = layoutOf(count)
  const { x, y, ringRadius } = ringCircle([...positions.values()], radius)
  expect(ringRadius).toBeGreaterThanOrEqual(22)
  for (const position of positions.values())
    expect(Math.hypot(position.x - x, position.y - y)).toBeGreaterThan(radius + ringRadius)
})
