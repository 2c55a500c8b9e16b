import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import { useStroke } from '../../../src/renderer/panels/topology/network/use-stroke.ts'
import { useFaults } from '../../../src/renderer/stores/actions/use-faults.ts'
import { useNotices } from '../../../src/renderer/stores/ui/notices.ts'
import { inSetup, installApp } from '../mounted.ts'

test.each([
  ['released outside the topology is a line', 400, [140, 400]],
  ['released where it was pressed is a click', 147, []],
])('a pointer that is %s', async (_, endY, drawnYs) => {
  installApp()
  const drawn: number[][] = []
  const stroke = inSetup(() =>
    useStroke(
      ({ clientX: x, clientY: y }) => ({ x, y }),
      (points) => drawn.push(points.map(({ y }) => y)),
    ),
  )
  await flushPromises()
  stroke.begin(new PointerEvent('pointerdown', { clientY: 140 }))
  for (let i = 0; i < 2; i++)
    document.body.dispatchEvent(new PointerEvent('pointerup', { clientY: endY, bubbles: true }))
  expect(drawn).toEqual([drawnYs])
})

test('a line that separates nothing says so', async () => {
  installApp()
  await inSetup(useFaults).partition({ kind: 'nothing' })
  expect(useNotices().notices.at(-1)?.text).toContain('separates no nodes')
})
