import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { faultline } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { isSoak } from '../../soak.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

usePooledThreads()

const released = (path: string): string => join(import.meta.dirname, '../../released', path)
const submissions = ['6c409736', '28ac5f2d', '001e295a', '79d9bcb0']
  .flatMap((release) => readdirSync(released(`${release}/hand-ins`)).map((name) => [release, name]))
  .filter(([, name]) => isSoak || /^(four-nodes|own-figures|own-puzzle)/.test(name))

test.each(submissions)(
  'the report of %s’s %s has the points that this release gave',
  async (release, name) => {
    const { code, out } = await faultline(
      'report',
      released(`${release}/hand-ins/${name}`),
      '--format',
      'md',
      '--labs',
      released(`${release}/labs`),
    )
    expect(code).toBe(0)
    expect(out).not.toMatch(/not done|not passed|does not have/)
    // The first release with submissions had no points.
    const { points = '[\\d.]+', pointsMax = '' } =
      JSON.parse(readFileSync(released(`${release}/expected.json`), 'utf8')).grades?.[name] ?? {}
    expect(out).toMatch(new RegExp(`\\| Points \\| ${points} / ${pointsMax}`))
  },
)

test('a renamed submission of an unfinished lab replaces its earlier report, and points to --reveal', async () => {
  const folder = scratchFolder()
  const [file, out] = [join(folder, 'upload.txt'), join(folder, 'report.md')]
  copyFileSync(released('79d9bcb0/puzzles/acknowledged.handin'), file)
  expect((await faultline('report', file, '--out', out)).err).toContain('--reveal')
  expect((await faultline('report', file, '--out', out, '--reveal', '--language', 'zh-CN')).code).toBe(0)
  expect(readFileSync(out, 'utf8')).toContain('| 得分 | 5 / 11 |')
})

test('a truncated submission is refused by its name', async () => {
  const file = join(scratchFolder(), 'cut.handin')
  writeFileSync(file, readFileSync(released('79d9bcb0/hand-ins/no-answer.handin')).subarray(0, 300))
  const { code, err } = await faultline('report', file)
  expect(code).toBe(1)
  expect(err).toContain('cut.handin: this file is truncated')
})
