import { expect, test } from 'vitest'
import { entryOffences } from './entry-rule.ts'
import { filesBelow } from './repository.ts'

test('entry files stay within their line limit', () => {
  expect(entryOffences(filesBelow('src', '.ts'))).toEqual([])
})

test('an entry file over the line limit is reported, but other files are not', () => {
  const text = '\n'.repeat(61)
  expect(entryOffences([{ path: 'src/drivers/live/node/node.worker.ts', text }])).toHaveLength(1)
  expect(entryOffences([{ path: 'src/main/index.ts', text }])).toHaveLength(1)
  expect(entryOffences([{ path: 'src/drivers/live/node/node.ts', text }])).toEqual([])
})
