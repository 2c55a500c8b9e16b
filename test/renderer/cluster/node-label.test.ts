import { expect, test } from 'vitest'
import { boxAround, contains, intersects, shifted } from '../../../src/core/diagram/geometry.ts'
import { stageLayout } from '../../../src/core/diagram/stage-layout.ts'
import { wordsBox } from '../../../src/renderer/panels/topology/nodes/node-label.ts'
import { placeParts } from '../../../src/renderer/panels/topology/nodes/node-parts.ts'
import type { NodeLook } from '../../../src/renderer/panels/topology/nodes/use-node-looks.ts'
import { plainStage } from '../../unit/diagram/plain-stage.ts'

const badges = [{ icon: 'disk', tone: 'fault', text: 'Slow disk', label: 'Slow disk' }] as const

function placed(count: number, appearance: NodeLook['appearance'], offersCrash = true) {
  const layout = stageLayout(plainStage(count, { clients: ['c1'] }), 835, 315)
  const words = { role: 'Crashed', status: 'crashed', line: 'was Leader', addition: '', tally: null }
  const look = { ...words, appearance, badges } as unknown as NodeLook
  const looks = new Map([...layout.places.keys()].map((node) => [node, look]))
  return { layout, look, parts: placeParts(looks, layout, { offersCrash, wallButtons: [] }).nodes }
}

test.for(
  [3, 4, 5, 7].flatMap((count) => (['down', 'leader'] as const).map((look) => [count, look] as const)),
)(
  'among %i nodes that are %s, no badge covers anything, and no button a part of its node',
  ([count, appearance]) => {
    const { layout, look, parts } = placed(count, appearance)
    const { places, size, bounds } = layout
    const boxes = [...places].map(([node, place]) => {
      const { action, badges: badge, moves } = parts[node]!
      const fixed = [boxAround(place, size.radius), wordsBox(look, place, size)!]
      if (action !== null) fixed.push(shifted(action, place))
      return { node, fixed, badge: shifted(badge!, place), moves: shifted(moves, place) }
    })
    for (const { node, fixed, badge, moves } of boxes) {
      const others = boxes.flatMap((other) => [...other.fixed, ...(other.node === node ? [] : [other.badge])])
      expect(
        others.filter((box) => intersects(box, badge)),
        `the badge of ${node}`,
      ).toEqual([])
      expect(
        [...fixed, badge].filter((box) => intersects(box, moves)),
        `the buttons of ${node}`,
      ).toEqual([])
      // The buttons are beside the circle, or straight above or below it.
      const circle = boxAround(places.get(node)!, size.radius + 12)
      expect(intersects(moves, { ...circle, top: 0, height: bounds.height }), `the buttons of ${node}`).toBe(
        true,
      )
      expect(contains(bounds, badge) && contains(bounds, moves), node).toBe(true)
    }
  },
)

test.for([7, 8, 9])('among %i crashed nodes, no Restart covers another', (count) => {
  const { layout, parts } = placed(count, 'down')
  const buttons = [...layout.places].flatMap(([node, place]) => {
    const { action } = parts[node]!
    return action === null ? [] : shifted(action, place)
  })
  expect(buttons.filter((a) => buttons.some((b) => a !== b && intersects(a, b)))).toEqual([])
})

test('among twenty nodes, the buttons stay on the stage', () => {
  const { layout, parts } = placed(20, 'follower')
  const outside = [...layout.places].filter(
    ([node, place]) => !contains(layout.bounds, shifted(parts[node]!.moves, place)),
  )
  expect(outside).toEqual([])
})

test.for([
  ['leader', true, true],
  ['leader', false, false],
  ['follower', true, false],
  ['down', false, true],
] as const)(
  'a %s node, with Crash on offer: %s, has a button at rest: %s',
  ([look, offersCrash, isShown]) => {
    expect(placed(5, look, offersCrash).parts['n1']!.action !== null).toBe(isShown)
  },
)
