import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { branchesOf, noteBranch } from '../../../../src/host/branch/branch-notes.ts'
import { openRunFile, writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { sampleRun } from '../sample-run.ts'
import { scratchFolder } from '../scratch-folder.ts'

const parentOf = (id: string) => ({ id, fingerprint: 'f', liveUs: 0, atUs: 1_000, change: {} })

test('a branch is recorded once in a run that names itself as its parent', async () => {
  const path = join(scratchFolder(), 'run.faultline')
  const run = await sampleRun()
  writeRunFile(path, { ...run, parent: parentOf(run.id) })
  let lookups = 0
  noteBranch({ ...run, id: 'branch', parent: parentOf(run.id) }, path, () => {
    if (++lookups > 3) throw new Error('The parent lookup is in an infinite loop.')
    return path
  })
  const file = openRunFile(path)
  expect(branchesOf(file)).toMatchObject([{ id: 'branch', of: run.id }])
  file.close()
})

test("a branch is recorded in its parent even when the grandparent's file is corrupt", async () => {
  const folder = scratchFolder()
  const path = join(folder, 'run.faultline')
  const run = await sampleRun()
  writeRunFile(path, { ...run, parent: parentOf('grandparent') })
  writeFileSync(join(folder, 'grandparent'), 'broken')
  noteBranch({ ...run, id: 'branch', parent: parentOf(run.id) }, path, (id) => join(folder, id))
  const file = openRunFile(path)
  expect(branchesOf(file)).toHaveLength(1)
  file.close()
})
