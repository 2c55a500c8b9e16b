import { expect, test } from 'vitest'
import { purityOffences } from './purity-rule.ts'
import { filesOfLayer } from './repository.ts'

test('the core uses no clock, randomness or platform API', () => {
  expect(purityOffences(filesOfLayer('core', '.ts'))).toEqual([])
})

test.each([
  'const x = Math.random()',
  'const now = Date.now()',
  'const now = new Date()',
  'const t = performance.now()',
  'setTimeout(() => {}, 5)',
  'const timer = setInterval(tick, 5)',
  'const { env } = process.versions',
  "console.log('here')",
])('refuses: %s', (text) => {
  expect(purityOffences([{ path: 'src/core/model/sample.ts', text }])).toHaveLength(1)
})

test('comments, strings and local names are not reported', () => {
  const text = [
    '// A process. Nothing here calls setTimeout( or Date.now.',
    "const sentence = 'Math.random() is not used'",
    'export const nameOf = (process: { name: string }) => process.name + sentence',
  ].join('\n')
  expect(purityOffences([{ path: 'src/core/model/sample.ts', text }])).toEqual([])
})
