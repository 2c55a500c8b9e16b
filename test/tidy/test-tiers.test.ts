import { globSync } from 'node:fs'
import { expect, test } from 'vitest'
import { testStages, tierFilter } from '../../build/bootstrap/test-stages.ts'

test('the quick tier has a file of every folder but the three that are slow to start, and no test file is in another folder', () => {
  const folders = testStages.flatMap((stage) => (stage.kind === 'vitest' ? stage.folders : []))
  const files = globSync('**/*.test.ts', { cwd: new URL('..', import.meta.url) })
  const foldersOf = (paths: string[]) =>
    new Set(paths.map((path) => path.replace(/^tools[\\/]\w+[\\/]/, '').split(/[\\/]/)[0]))
  expect(foldersOf(files.filter(tierFilter('quick')))).toEqual(
    new Set(folders.filter((folder) => !['alone', 'app', 'windows'].includes(folder))),
  )
  expect(foldersOf(files)).toEqual(new Set(folders))
})

test.each([
  ['unit/new-file.test.ts', ['quick', 'check', 'both']],
  ['unit/long-fork.test.ts', ['quick', 'check', 'both']],
  ['unit/new-file.long.test.ts', ['long', 'both']],
  ['unit/new-sweep.soak.test.ts', ['both']],
  ['tidy/new-rule.long.test.ts', ['long', 'check', 'both']],
  ['tidy\\new-rule.long.test.ts', ['long', 'check', 'both']],
])('%s runs in %j', (path, tiers) => {
  expect(['quick', 'long', 'check', 'both'].filter((tier) => tierFilter(tier)(path))).toEqual(tiers)
})

test.each([
  ['runtime/kill.long.test.ts', 'asks for its breadth', true],
  ['storm/first-seeds.long.test.ts', 'imports the mode through a helper', true],
  ['storm/storm.soak.test.ts', 'is named for it', true],
  ['runtime/pause.long.test.ts', 'would only repeat the long tier', false],
])('the soak run decides on %s, which %s', (path, _, isSoaked) => {
  expect(tierFilter('soak')(path)).toBe(isSoaked)
})
