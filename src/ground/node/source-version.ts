import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The version of a source tree, with its commit as SemVer build metadata if it is known: `0.2.0+1a2b3c4d`. */
export function sourceVersion(root: string): string {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { version: string }
  const commit = /^[0-9a-f]{8}/.exec(commitText(root))?.[0]
  return commit === undefined ? version : `${version}+${commit}`
}

function commitText(root: string): string {
  // Without this test, git would report the commit of an unrelated repository further up.
  if (existsSync(join(root, '.git'))) {
    const git = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8', windowsHide: true })
    return git.status === 0 ? git.stdout : ''
  }
  const archived = join(root, 'build', 'commit.txt')
  return existsSync(archived) ? readFileSync(archived, 'utf8') : ''
}
