import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { CodeProgress, WatchedCode } from '../../../src/contract/code.ts'
import { CodeService } from '../../../src/host/code/code-service.ts'
import { CodeWatcher } from '../../../src/host/code/code-watcher.ts'
import { registerSource } from '../code/sources.ts'
import { scratchFolder } from './scratch-folder.ts'

test('a newer request replaces the one in progress, and a test can be stopped', async () => {
  const reports: CodeProgress[] = []
  const service = new CodeService(scratchFolder(), (progress) => {
    reports.push(progress)
    void service.stop()
  })
  onTestFinished(() => service.close())
  const [older, newer] = await Promise.all([
    service.read({ file: 'old.ts', source: registerSource() }),
    service.read({ file: 'new.ts', source: registerSource() }),
  ])
  expect(older).toBeNull()
  if (newer?.kind !== 'code') throw new Error('The newer source did not load.')
  expect(newer.code.file).toBe('new.ts')
  expect(await service.test(newer.code, { seeds: [5, 1_004] })).toBeNull()
  expect(reports).toEqual([{ kind: 'testing', done: 1, of: 1_000 }])
})

test('progress rises with every short run and seed, from before the first seed to the whole', async () => {
  const reports: CodeProgress[] = []
  const service = new CodeService(scratchFolder(), (progress) => reports.push(progress))
  onTestFinished(() => service.close())
  const source = readFileSync('resources/labs/write-abd/solution.ts', 'utf8')
  const read = await service.read({ file: 'abd.ts', source })
  if (read?.kind !== 'code') throw new Error('The source did not load.')
  await service.test(read.code, { seeds: 2 })
  expect(reports).toMatchObject([
    { done: 0, part: 0.25 },
    { done: 0, part: 0.5 },
    { done: 1, part: 0.75 },
    { done: 2, part: 1 },
  ])
})

test('the watcher returns a file and reports its next save, also after it was given a wrong path', async () => {
  const path = join(scratchFolder(), 'mine.ts')
  let report: (change: WatchedCode) => void = () => undefined
  const saved = new Promise<WatchedCode>((resolve) => (report = resolve))
  const watcher = new CodeWatcher(report)
  onTestFinished(() => watcher.stop())
  writeFileSync(path, 'first')
  expect(await watcher.watch(path)).toEqual({ path, file: 'mine.ts', source: 'first' })
  await expect(watcher.watch('mine.ts')).rejects.toThrow('expected the full path')
  await expect(watcher.watch(`${path}.txt`)).rejects.toThrow('of a .ts or .js file')
  expect(await watcher.watch(`${path}.js`)).toHaveProperty('problem')
  writeFileSync(path, 'the second')
  expect(await saved).toEqual({ path, file: 'mine.ts', source: 'the second' })
})
