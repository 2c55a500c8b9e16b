import { expect, test } from 'vitest'
import { PauseThrottle } from '../../../../src/core/driver/pause-throttle.ts'

test('a pause sends one frame per second after its first, and any change at once', () => {
  const throttle = new PauseThrottle()
  const sentPerSecond = (content: object | null): number[] =>
    [1, 2, 3].map(
      () => Array.from({ length: 20 }).filter(() => throttle.isDue(structuredClone(content))).length,
    )
  expect(sentPerSecond({ nodes: [{ up: true }] })).toEqual([20, 1, 1])
  expect(sentPerSecond({ nodes: [{ up: false }] })).toEqual([20, 1, 1])
  expect(sentPerSecond(null)).toEqual([20, 20, 20])
})
