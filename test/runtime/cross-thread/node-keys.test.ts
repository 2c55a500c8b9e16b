import { expect, test } from 'vitest'
import { keyAuthenticator, keysOfRun } from '../../../src/drivers/live/cross-thread/node-keys.ts'

test('a signature verifies only for its signer and its text', () => {
  const keys = keysOfRun(['n1', 'n2'], 1)
  const [first, second] = ['n1', 'n2'].map((node) => keyAuthenticator(keys.get(node)!))
  const signature = first!.sign('prepare 1')
  expect(second!.verify('n1', 'prepare 1', signature)).toBe(true)
  expect(second!.verify('n1', 'prepare 2', signature)).toBe(false)
  expect(second!.verify('n2', 'prepare 1', signature)).toBe(false)
  expect(second!.verify('n1', 'prepare 1', 'nonsense')).toBe(false)
  expect(second!.verify('n9', 'prepare 1', signature)).toBe(false)
})

test("keys depend only on the run's seed", () => {
  const signed = (seed: number): string =>
    keyAuthenticator(keysOfRun(['n1', 'n2'], seed).get('n2')!).sign('commit 7')
  expect(signed(1)).toBe(signed(1))
  expect(signed(1)).not.toBe(signed(2))
})
