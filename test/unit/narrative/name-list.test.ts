import { expect, test } from 'vitest'
import { commaList } from '../../../src/core/narrative/name-list.ts'
import { verbatim } from '../../../src/core/text/catalogue-text.ts'
import { formatText } from '../../../src/core/text/format.ts'

test.each([0, 1, 2, 5, 10_000])('a list of %i names has the comma of its language', (length) => {
  const names = Array.from({ length }, (_, i) => `k${i}`)
  const list = verbatim(commaList(names))
  expect([formatText(list, 'en'), formatText(list, 'zh-CN')]).toEqual([names.join(', '), names.join('、')])
})
