import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { createHost } from '../../../../src/host/host.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { usePooledThreads } from '../../../pooled-threads.ts'

usePooledThreads()

/** A data folder written by the first release, which was killed during a run. */
const firstReleaseFolder = fileURLToPath(new URL('first-version', import.meta.url))

test('a data folder of the first release is read, with its complete and interrupted runs, settings and lab progress', async () => {
  const folder = scratchFolder()
  cpSync(firstReleaseFolder, folder, { recursive: true })
  const host = await createHost({ dataFolder: folder, shell: 'browser' })
  expect(await host.api['runs.list']()).toMatchObject([
    { id: 'interrupted', name: 'Interrupted', answer: 'unknown' },
    { id: 'whole', name: 'Older', operationCount: 15 },
  ])
  expect(await host.api['runs.unreadable']()).toEqual([])
  const { experiment, measures } = await host.api['runs.open']('whole')
  expect(experiment).toMatchObject({ protocol: 'raft', supervisor: null, workload: { clients: 2 } })
  expect(measures).toMatchObject({ attemptsPerOperation: null, leaderChanges: 1 })
  expect((await host.api['runs.report']('whole', 'md', 'en')).content).toContain('# Older')
  expect(await host.api['settings.get']()).toMatchObject({ language: 'zh-CN' })
  const labs = await host.api['labs.list']()
  expect(labs.find(({ id }) => id === 'leader-dies')!.progress.answers).toEqual({
    prediction: { first: 'lost', last: 'lost' },
  })
  await host.close()
  const file = join('runs', 'whole.faultline')
  expect(readFileSync(join(folder, file)).equals(readFileSync(join(firstReleaseFolder, file)))).toBe(true)
})
