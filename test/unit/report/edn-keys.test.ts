import { expect, test } from 'vitest'
import { readEdn } from '../../../src/tools/histories/core/history/formats/edn-reader.ts'
import { ednTransfer, ednValue } from '../../../src/core/report/edn-value.ts'

test('EDN writes account names the same way in transfers and in balances', () => {
  expect(ednValue({ a3: 5, 7: 0 })).toBe('{7 0, :a3 5}')
  const text = ednTransfer({ from: 'a3', to: 7, amount: 2 })
  expect(text).toBe('{:from :a3, :to 7, :amount 2}')
  expect(readEdn({ text, line: 1, column: 1 })).toEqual([{ from: 'a3', to: 7, amount: 2 }])
})
