import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { rootFolder } from '../../../src/platform/node/shipped.ts'
import { sourceVersion } from '../../../src/platform/node/source-version.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

const hasGit = spawnSync('git', ['--version']).status === 0

function writeSources(root: string): string {
  mkdirSync(join(root, 'build'), { recursive: true })
  writeFileSync(join(root, 'package.json'), '{"version":"1.2.3"}')
  writeFileSync(join(root, 'build', 'commit.txt'), '$Format:%H$\n')
  cpSync(join(rootFolder, '.gitattributes'), join(root, '.gitattributes'))
  return root
}

test.runIf(hasGit)('A clone and its archive report the commit; a copy inside another clone does not', () => {
  const cwd = writeSources(scratchFolder())
  const settings = ['user.name=test', 'user.email=test@localhost', 'commit.gpgsign=false']
  const git = (...args: string[]): Buffer =>
    execFileSync('git', [...settings.flatMap((setting) => ['-c', setting]), ...args], { cwd, stdio: 'pipe' })
  git('init')
  git('add', '.')
  git('commit', '-m', 'first')
  const expected = `1.2.3+${git('log', '--format=%H').toString().slice(0, 8)}`
  expect(sourceVersion(cwd)).toBe(expected)
  git('worktree', 'add', 'linked')
  expect(sourceVersion(join(cwd, 'linked'))).toBe(expected)
  git('pack-refs', '--all')
  expect(sourceVersion(cwd)).toBe(expected)
  git('checkout', '--detach')
  expect(sourceVersion(cwd)).toBe(expected)

  const unpacked = scratchFolder()
  execFileSync('tar', ['-xf', '-'], { cwd: unpacked, input: git('archive', 'HEAD') })
  expect(sourceVersion(unpacked)).toBe(expected)

  expect(sourceVersion(writeSources(join(cwd, 'copy')))).toBe('1.2.3')
})
