import { expect, test } from 'vitest'
import { publishedNames, separator } from './published-names.ts'
import { fileIfAny } from './repository.ts'

/**
 * The names that are gone, and that no code span of the changelog has above that version. A removed command or type
 * stands for its members.
 */
function unannounced([version, ...released]: string[], current: string[], changelog: string): string[] {
  const [news, earlier] = changelog.split(`\n## ${version}\n`)
  if (earlier === undefined) throw new Error(`The changelog has no section ${version}.`)
  const code = news!.match(/`[^`\n]+`/g)?.join() ?? ''
  return released.filter((name) => {
    const [owner, member] = name.split(separator)
    if (current.includes(name) || (member !== undefined && !current.includes(owner!))) return false
    return !new RegExp(`(?<![\\w-])${member ?? owner}(?![\\w-])`).test(code)
  })
}

const textOf = (path: string): string => fileIfAny(path)[0]!.text
const current = publishedNames(`${import.meta.dirname}/../..`)

test('the changelog has every name that has left the reference or faultline.d.ts since the last release', () => {
  const released = textOf('test/tidy/published-names.txt').trimEnd().split('\n')
  expect(unannounced(released, current, textOf('CHANGELOG.md'))).toEqual([])
})

test('commands, flags, keys, ids and members are among the names', () => {
  const names = ['labs grade', 'run > --out', 'replay > equal', 'random-failures > mttfMs', 'raft', 'preVote']
  names.push('longestOutageMs', 'leader-dies', 'several-machines', 'checkHistory', 'Context > send')
  expect(names.filter((name) => !current.includes(name))).toEqual([])
})

test('a name counts only as a whole word, in code, and above the last release', () => {
  const released = ['1.0.0', 'run', 'run > --a', 'run > --b', 'run > --c', 'run > --d', 'old', 'old > --e']
  const changelog = '## 2.0.0\n`run --a`, `--b-2`, --c and `old`\n## 1.0.0\n`--d`'
  expect(unannounced(released, ['run'], changelog)).toEqual(['run > --b', 'run > --c', 'run > --d'])
})
