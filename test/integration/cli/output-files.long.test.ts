import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

usePooledThreads()

const campaign = 'campaign leader-dies --seeds 1 --grid durationSeconds=1 --workers 1 --csv-runs'.split(' ')

test.each([
  ['-o', ['schema', 'lab']],
  ['--save-csv', campaign],
])('%s saves what %j prints', async (flag, words) => {
  const path = join(scratchFolder(), 'saved')
  const { out } = await faultline(...words)
  expect((await faultline(...words, flag, path)).err).toContain(`saved ${path}`)
  expect(readFileSync(path, 'utf8')).toBe(out)
})

test('campaign -o saves a campaign that can be resumed, whatever the file is named', async () => {
  const path = join(scratchFolder(), 'results.csv')
  const { out } = await faultline(...campaign, '-o', path)
  expect(await faultline('campaign', '--resume', path, '--csv-runs')).toMatchObject({ code: 0, out })
})

test('a campaign and its table cannot be saved to one file', async () => {
  const path = join(scratchFolder(), 'results')
  expect(await faultline(...campaign, '-o', path, '--save-csv', path)).toMatchObject({
    code: 1,
    err: expect.stringContaining('choose another name'),
  })
  expect(existsSync(path)).toBe(false)
})
