import { expect, test } from 'vitest'
import { pack, unpackText } from '../../../../src/platform/node/bytes.ts'

test('decompression rejects text far above the size limit', () => {
  const longest = ' '.repeat(2 ** 23)
  expect(unpackText(pack(longest))).toHaveLength(longest.length)
  expect(() => unpackText(pack(longest.repeat(5)))).toThrow('larger than')
})
