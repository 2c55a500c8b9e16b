import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { expect, test } from 'vitest'
import type { FileContent } from '../../../../src/contract/api.ts'
import type { AppApi } from '../../../../src/contract/channels.ts'
import { createHost } from '../../../../src/host/host.ts'
import { gradeSubmission } from '../../../../src/host/labs/grading/submission-grading.ts'
import { readLab } from '../../../../src/host/labs/labs.ts'
import { releasedCopy } from '../../released-fixtures.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'

usePooledThreads()

const lab = 'frozen-account'
const [passed, failed, ordinary] = ['083452-8177e1', '083422-05b4a7', '083142-a69f6a'].map(
  (id) => `20270102-${id}`,
) as [string, string, string]

const runFilesIn = (folder: string): string[] => globSync('**/*.faultline', { cwd: folder })
const idOf = (path: string): string => basename(path, '.faultline')

/** The data of a student who has repaired the incident at the second attempt, with one other run. */
function studentsFolder(): string {
  const folder = releasedCopy('713ecdee', 'data')
  for (const path of runFilesIn(folder))
    if (![passed, failed, ordinary].includes(idOf(path))) rmSync(join(folder, path))
  return folder
}

/** The same, as if the student had worked on the lab's present wording. */
function folderOfPresentRevision(): string {
  const folder = studentsFolder()
  const { hash } = readLab('resources/labs/frozen-account/lab.json')
  for (const name of globSync(['labs.json', 'lab-work/latest.json'], { cwd: folder })) {
    const progress = JSON.parse(readFileSync(join(folder, name), 'utf8'))
    progress.revisions[lab] = hash
    writeFileSync(join(folder, name), JSON.stringify(progress))
  }
  return folder
}

/** Starts the app, closes it after `use`, and returns the runs that still have a file. */
async function withApp(dataFolder: string, use: (api: AppApi) => Promise<unknown>): Promise<string[]> {
  const host = await createHost({ dataFolder, shell: 'browser' })
  try {
    await use(host.api)
  } finally {
    await host.close()
  }
  return runFilesIn(dataFolder).map(idOf)
}

test('deleting all runs frees their files, but a lab keeps the one that counts until Start over', async () => {
  const folder = folderOfPresentRevision()
  const afterDeletion = await withApp(folder, async (api) => {
    const runs = await api['runs.list']()
    expect(runs).toMatchObject([
      { id: passed, origin: { attempt: 2 } },
      { id: failed, origin: { attempt: 1 } },
      { id: ordinary },
    ])
    expect(runs.map(({ countsForLab }) => countsForLab)).toEqual([true, undefined, undefined])
    await api['runs.delete'](passed)
    await api['runs.restore'](passed)
    expect(await api['runs.list']()).toEqual(runs)
    for (const { id } of runs) await api['runs.delete'](id)
    await expect(api['runs.delete'](passed)).rejects.toThrow('There is no run')
  })
  expect(afterDeletion).toEqual([passed])

  // A later release's progress cannot be read, and may need the run.
  const paths = ['labs.json', 'lab-work/latest.json'].map((name) => join(folder, name))
  const progress = readFileSync(paths[0]!)
  for (const path of paths) writeFileSync(path, '{"format": 999}')
  expect(await withApp(folder, async () => undefined)).toEqual([passed])
  for (const path of paths) writeFileSync(path, progress)

  const afterReset = await withApp(folder, async (api) => {
    expect(await api['runs.list']()).toEqual([])
    expect(await api['labs.attempt'](lab, 'repair')).toMatchObject({ runId: passed, passed: true })
    expect((await api['labs.whatHappened'](lab, 'repair', 'en')).repairs[0]).toMatchObject({ passed: true })
    const { content } = await api['labs.submit'](lab, 'student-1')
    const { steps } = await gradeSubmission('', content, [readLab('resources/labs/frozen-account/lab.json')])
    expect(steps[0]).toMatchObject({ step: 'repair', points: 4 })
    await api['labs.reset'](lab)
  })
  expect(afterReset).toEqual([])
})

test('Start over sets the work for an earlier revision aside, so its run is kept', async () => {
  const left = await withApp(studentsFolder(), async (api) => {
    await api['runs.delete'](passed)
    await api['labs.reset'](lab)
  })
  expect(left).toContain(passed)
})

test('a kept run outlasts the damage of both progress files, and counts again after a backup is imported', async () => {
  const folder = studentsFolder()
  let backup: FileContent | undefined
  await withApp(folder, async (api) => {
    await api['runs.delete'](passed)
    backup = await api['labs.exportProgress']()
  })
  for (const name of ['labs.json', 'lab-work/latest.json'])
    writeFileSync(join(folder, name), Buffer.alloc(2000))
  for (const start of ['first', 'second'])
    expect(await withApp(folder, async () => undefined), start).toContain(passed)
  await withApp(folder, async (api) => {
    await api['labs.importProgress'](backup!)
    expect((await api['labs.submit'](lab, 'student-1')).content).toContain(passed)
  })
})
