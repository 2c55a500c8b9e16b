import { expect, test } from 'vitest'
import { computed, nextTick, shallowRef } from 'vue'
import { useMessageCount } from '../../../src/renderer/panels/topology/messages/use-message-canvas.ts'

test.each([0.1, 1])('A message every 10 ms of run time is 100 per second at the speed %d', async (speed) => {
  const frame = shallowRef({ sample: [], of: 0 })
  const clock = { nowUs: 0 }
  const { perSecond } = useMessageCount({ messages: computed(() => frame.value) }, clock)
  const frameUs = 100_000 * speed
  while (clock.nowUs < 2_000_000) {
    clock.nowUs += frameUs
    frame.value = { sample: [], of: frameUs / 10_000 }
    await nextTick()
  }
  expect(perSecond.value).toBe(100)
})
