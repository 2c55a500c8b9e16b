import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { preset } from '../../replay/replayed-run.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { presetRecording, recordingsFolder, recordOnce } from './preset-recordings.ts'

test('an experiment is run once, and its recording equals that run', async () => {
  const folder = scratchFolder()
  const experiment = preset('leader-dies', { durationSeconds: 1, faults: [], nodes: 1 })
  const first = await recordOnce(experiment, folder)
  // Each run has an id of its own.
  expect(await recordOnce(experiment, folder)).toStrictEqual(first)
  expect((await recordOnce({ ...experiment, seed: 99 }, folder)).run.record.experiment.seed).toBe(99)
})

test('a preset has a shared recording only if it is unchanged', async () => {
  const { run } = (await presetRecording(preset('leader-dies')))!
  expect((await presetRecording(preset('leader-dies')))!.run.record.id).toBe(run.record.id)
  expect(await presetRecording(preset('leader-dies', { seed: 99 }))).toBeNull()
})

test('a change of any source file discards the recordings', () => {
  const root = scratchFolder()
  mkdirSync(join(root, 'src', 'host'), { recursive: true })
  const folderWith = (source: string): string => {
    writeFileSync(join(root, 'src', 'host', 'a.ts'), source)
    return recordingsFolder(root)
  }
  const before = folderWith('1')
  expect(folderWith('1')).toBe(before)
  const after = folderWith('2')
  expect(after).not.toBe(before)
  expect(readdirSync(dirname(after))).toEqual([basename(after)])
})
