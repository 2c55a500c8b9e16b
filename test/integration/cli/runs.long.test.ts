import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import { faultline, faultlineJson } from '../../bundle.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

function useDataFolder(): string {
  const folder = join(scratchFolder(), 'data')
  vi.stubEnv('FAULTLINE_DATA', folder)
  onTestFinished(() => void vi.unstubAllEnvs())
  return folder
}

test('runs says where it found nothing, and creates no data folder', async () => {
  const data = useDataFolder()
  const { code, out } = await faultline('runs')
  expect([code, out]).toEqual([0, expect.stringContaining(`has saved no runs in ${join(data, 'runs')}.\n`)])
  expect(await faultlineJson('runs', '--json')).toEqual({ runs: [], unreadable: [] })
  expect(existsSync(data)).toBe(false)
})

test('runs lists the newest run first, by an id that report takes, and names a damaged file', async () => {
  const folder = join(useDataFolder(), 'runs')
  mkdirSync(folder, { recursive: true })
  const experiment = join(scratchFolder(), 'experiment.json')
  for (const [id, name] of [
    ['a', 'Older'],
    ['b', 'Newer\nrun'],
  ]) {
    writeFileSync(
      experiment,
      JSON.stringify({ name, protocol: 'raft', driver: 'simulated', durationSeconds: 1 }),
    )
    await faultline('run', experiment, '-o', join(folder, `${id}.faultline`))
  }
  writeFileSync(join(folder, 'damaged.faultline'), 'not a database')

  const { code, out, err } = await faultline('runs')
  expect(code).toBe(0)
  expect(out.trimEnd().split('\n')).toEqual([
    expect.stringMatching(/^Id +Recorded +Run +Protocol +Data safe\?$/),
    expect.stringMatching(/^b +\d{4}-\d\d-\d\d \d\d:\d\d +Newer\\u000arun +raft · simulated +Yes/),
    expect.stringMatching(/^a .* Older /),
  ])
  expect(err).toMatch(/damaged\.faultline: .*not a Faultline run file/)
  expect(await faultlineJson('runs', '--json')).toMatchObject({
    runs: [{ id: 'b', name: 'Newer\nrun', answer: 'ok', path: join(folder, 'b.faultline') }, { id: 'a' }],
    unreadable: [{ id: 'damaged', problem: expect.stringContaining('not a Faultline run file') }],
  })
  expect(await faultlineJson('report', 'a', '--format', 'json')).toMatchObject({
    experiment: { name: 'Older' },
  })
})
