import { expect, test } from 'vitest'
import { intersects, shifted } from '../../../src/core/diagram/geometry.ts'
import { ungrouped } from '../../../src/core/diagram/grouping.ts'
import { stageLayout } from '../../../src/core/diagram/stage-layout.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import { actionBox, badgesBox, movesBox } from '../../../src/renderer/panels/topology/node-label.ts'
import type { NodeLook } from '../../../src/renderer/panels/topology/use-node-looks.ts'

test.each([3, 5, 7, 20])(
  'among %i nodes, Restart is clear of the badges, and the other buttons stay on the stage',
  (count) => {
    const stage = {
      ids: nodeIds(count),
      clients: ['c1'],
      hasLongRequests: false,
      formation: {},
      grouping: ungrouped,
    }
    const { places, size, bounds } = stageLayout(stage, 835, 315)
    const look = { appearance: 'down' } as NodeLook
    for (const [node, place] of places) {
      const [restart, moves] = [actionBox(look, place), movesBox(look, place, size, bounds)]
      expect(
        [badgesBox(look, place, size), moves].filter((box) => restart !== null && intersects(box, restart)),
        node,
      ).toEqual([])
      const { left, top, width, height } = shifted(moves, place)
      expect(Math.min(left, top, 835 - left - width, 315 - top - height), node).toBeGreaterThan(-0.5)
    }
  },
)
