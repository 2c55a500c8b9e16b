import { expect, test } from 'vitest'
import { quickFiles, testStages, tierFilter } from '../../build/bootstrap/test-stages.mjs'
import { exists } from './repository.ts'

test('the quick tier lists existing files, sorted and once each', () => {
  expect(quickFiles().filter((path) => !exists(`test/${path}`))).toEqual([])
  expect(quickFiles()).toEqual([...new Set(quickFiles())].sort())
})

test('the quick tier has a file of every folder that Vitest runs', () => {
  const folders = testStages.flatMap((stage) => (stage.kind === 'vitest' ? stage.folders : []))
  expect(new Set(quickFiles().map((path) => path.split('/')[0]))).toEqual(new Set(folders))
})

test.each([
  ['unit/new-file.test.ts', ['long', 'both']],
  ['tidy/new-rule.test.ts', ['long', 'check', 'both']],
  ['tidy/test-tiers.test.ts', ['quick', 'check', 'both']],
  ['tidy\\test-tiers.test.ts', ['quick', 'check', 'both']],
])('%s runs in %j', (path, tiers) => {
  expect(['quick', 'long', 'check', 'both'].filter((tier) => tierFilter(tier)(path))).toEqual(tiers)
})
