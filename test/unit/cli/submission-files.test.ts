import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { findSubmissions } from '../../../src/cli/labs/submission-files.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

test('every file in a submissions folder is either found once or listed as skipped', async () => {
  const folder = scratchFolder()
  const start = '{"kind": "faultline-hand-in"'
  const files = { 'A.HANDIN': '', 'b/c/d.txt': start, 'e (1)': Buffer.from(`\uFEFF${start}`, 'utf16le') }
  const others = { '._A.HANDIN': '', 'b/f.docx': 'PK' }
  for (const [name, content] of Object.entries({ ...files, ...others })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
  symlinkSync(folder, join(folder, 'b/loop'), 'junction')
  const found = await findSubmissions([folder, join(folder, 'A.HANDIN')])
  expect({ ...found, files: found.files.map(({ file }) => file) }).toEqual({
    files: Object.keys(files).map((name) => join(folder, name)),
    skipped: Object.keys(others).map((name) => join(folder, name)),
  })
})

test.each([
  ['d5c5c8fd', 'gbk', '张三'],
  ['e5bca0e4b889', undefined, '张三'],
  ['4dfc6c6c6572', 'latin1', 'Müller'],
  ['4dfc6c6c6572', undefined, 'M\uFFFDller'],
])(
  'the bytes %s in the name of a zip entry that is not marked as UTF-8 are, with the encoding %s, %s',
  async (hex, encoding, name) => {
    const bytes = Buffer.from(hex, 'hex')
    const placeholder = '#'.repeat(bytes.length)
    const archive = Buffer.from(
      zipSync(
        { [`${placeholder}_71_assignsubmission_file/a.handin`]: strToU8('{}') },
        { mtime: '2026-01-01' },
      ),
    )
    const path = join(scratchFolder(), 'class.zip')
    writeFileSync(
      path,
      archive.toString('latin1').replaceAll(placeholder, bytes.toString('latin1')),
      'latin1',
    )
    expect((await findSubmissions([path], encoding)).files).toMatchObject([
      { file: `${path}/${name}_71_assignsubmission_file/a.handin`, uploader: { accounts: [{ name }] } },
    ])
  },
)
