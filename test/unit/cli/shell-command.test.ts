import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { shellCommand, userShell } from '../../../src/cli/output/shell-command.ts'

test.skipIf(process.platform === 'win32')('A POSIX shell passes every argument on unchanged', () => {
  const args = [
    'run',
    '我的 实验.json',
    "it's",
    '',
    'faults[0].atMs=5',
    'a={"b":1}',
    '$HOME `x` \\ *',
    '~',
    'a\nb',
  ]
  const script = `faultline() { printf '%s\\0' "$@"; }; ${shellCommand(args, 'posix')}`
  expect(execFileSync('sh', ['-c', script], { encoding: 'utf8' }).split('\0')).toEqual([...args, ''])
})

test.each([
  ['runs\\a.json', 'runs\\a.json', 'runs\\a.json'],
  ['我的 实验.json', '"我的 实验.json"', '"我的 实验.json"'],
  ['a=1,2', '"a=1,2"', '"a=1,2"'],
  ['a=["b&c"]', `'a=["b&c"]'`, '"a=[""b&c""]"'],
  ["$it's", "'$it''s'", `"$it's"`],
  ['a“b’', "'a“b’’'", '"a“b’"'],
  ['a%PATH%b', '"a%PATH%b"', '"a"^%"PATH"^%"b"'],
  ['a b\\', '"a b\\"', '"a b\\\\"'],
])('%s is quoted for PowerShell and for cmd.exe', (argument, powershell, cmd) => {
  expect(shellCommand([argument], 'powershell')).toBe(`faultline ${powershell}`)
  expect(shellCommand([argument], 'cmd')).toBe(`faultline ${cmd}`)
})

test('The shell is detected from the platform and the environment', () => {
  expect(userShell('darwin', { PROMPT: '%' })).toBe('posix')
  expect(userShell('win32', {})).toBe('powershell')
  expect(userShell('win32', { PROMPT: '$P$G' })).toBe('cmd')
  expect(userShell('win32', { PROMPT: '$P$G', MSYSTEM: 'MINGW64' })).toBe('posix')
  expect(userShell('linux', { FAULTLINE_SHELL: 'powershell' })).toBe('powershell')
})
