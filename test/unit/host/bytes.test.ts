import { expect, test } from 'vitest'
import { pack, unpackText } from '../../../src/platform/node/bytes.ts'

test('a text that is much longer than any that a lab packs is not unpacked', () => {
  const longest = ' '.repeat(2 ** 23)
  expect(unpackText(pack(longest))).toHaveLength(longest.length)
  expect(() => unpackText(pack(longest.repeat(5)))).toThrow('larger than')
})
