import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { findProgram, type Machine } from '../../../../src/tools/systems/drivers/find-program.ts'
import { terminalPath } from '../../../../src/tools/systems/drivers/search-path.ts'
import { scaledTimeout } from '../../../patience.ts'
import { resourcesFolder } from '../../../../src/platform/node/shipped.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'

let folder: string
beforeEach(() => void (folder = scratchFolder()))

function createFile(name: string, text = '', mode = 0o755): string {
  const path = join(folder, name)
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, text, { mode })
  return path
}

function find(command: string, args: string[], machine: Partial<Machine> = {}) {
  const path = [join(folder, 'WindowsApps'), join(folder, 'bin')]
  return findProgram(command, args, folder, { platform: 'linux', path, desktop: null, ...machine })
}

describe.skipIf(process.platform === 'win32')('on Linux and macOS', () => {
  const desktop = { executable: 'app', hasWindow: true }
  const ownRuntime = { file: 'app', env: { ELECTRON_RUN_AS_NODE: '1' } }

  test.each([
    ['a.py', '', 0o644, 'python3', []],
    ['a.jar', 'PK', 0o755, 'java', ['-jar']],
    ['a', '#!/usr/bin/env ruby\r\n', 0o755, 'ruby', []],
    ['a.js', '#!/usr/bin/env -S deno run\n', 0o755, 'deno', ['run']],
  ])('%s that starts with %j (mode %i) is run by %s', (name, text, mode, interpreter, options) => {
    const [script, program] = [createFile(name, text, mode), createFile(`bin/${interpreter}`)]
    expect(find(`./${name}`, ['x'])).toEqual({ file: program, args: [...options, script, 'x'] })
  })

  test.each(['#!/opt/venv/bin/python\n', '#!/usr/bin/env -S A=1 python3\n'])(
    'an executable script that starts with %j is run directly by the operating system',
    (text) => {
      const script = createFile('a.py', text)
      expect(find(script, [])).toEqual({ file: script, args: [] })
    },
  )

  test('returns null for a missing program, and throws an error that names a missing interpreter', () => {
    createFile('bin/etcd', '', 0o644)
    expect([find('etcd', []), find('./absent.py', [])]).toEqual([null, null])
    expect(() => find(createFile('a.rb'), [])).toThrow('needs ruby, which is not on PATH')
    expect(() => find('python3', ['a.py'])).toThrow('Python 3 was not found')
  })

  test("JavaScript runs on Faultline's own runtime only if there is no node", () => {
    const script = createFile('a.mjs', '#!/usr/bin/env node\n')
    expect(find(script, [])).toEqual({ file: process.execPath, args: [script] })
    expect(find('node', ['--inspect', script], { desktop })).toEqual({
      ...ownRuntime,
      args: ['--inspect', script],
    })
    const node = createFile('bin/node')
    expect(find(script, [], { desktop })).toEqual({ file: node, args: [script] })
  })

  test("Faultline's own scripts run on its own runtime, although there is a Node.js on PATH", () => {
    createFile('bin/node')
    const sample = join(resourcesFolder, 'maelstrom/js/echo.mjs')
    expect(find(sample, [])).toEqual({ file: process.execPath, args: [sample] })
    expect(find('node', [sample], { desktop })).toEqual({ ...ownRuntime, args: [sample] })
    expect(find(process.execPath, ['a.js'], { desktop })).toEqual({ ...ownRuntime, args: ['a.js'] })
  })

  test("the login shell's folders precede the system's, whatever its profile prints", async () => {
    const SHELL = createFile(
      'shell',
      '#!/bin/sh\nprintf "Welcome"\nPATH=/nvm:/usr/bin\neval "$4"\necho Bye\n',
    )
    const path = await terminalPath({ SHELL, PATH: '/venv:/usr/bin' }, scaledTimeout(5_000))
    expect(path.slice(0, 4)).toEqual(['/venv', '/nvm', '/usr/bin', '/opt/homebrew/bin'])
  })

  test.each([
    ['hangs', '#!/bin/sh\nexec /bin/sleep 600\n'],
    ['cannot be started', '#!/absent\n'],
  ])('a login shell that %s falls back to the inherited and default folders', async (_, text) => {
    const path = await terminalPath({ SHELL: createFile('shell', text), PATH: '/usr/bin' }, 20)
    expect(path.slice(0, 3)).toEqual(['/usr/bin', '/opt/homebrew/bin', '/usr/local/bin'])
  })
})

describe('on Windows', () => {
  const windows = { platform: 'win32' } as const

  test.each([
    ['a.MJS', '', 'node.exe'],
    ['a.mjs', '#!/usr/bin/env node\r\n', 'node.exe'],
    ['a', '#!/usr/bin/python3\n', 'python.exe'],
  ])('%s that starts with %j is run by %s', (name, text, interpreter) => {
    const [script, program] = [createFile(name, text), createFile(`bin/${interpreter}`)]
    expect(find(script, ['x'], windows)).toEqual({ file: program, args: [script, 'x'] })
  })

  test('the Microsoft Store alias counts as Python only once Python is installed from the Store', () => {
    const alias = createFile('WindowsApps/python3.exe')
    expect(() => find('python3', [], windows)).toThrow('Python 3 was not found')
    const launcher = createFile('bin/py.exe')
    expect(find('python3', ['a.py'], windows)).toEqual({ file: launcher, args: ['-3', 'a.py'] })
    createFile('WindowsApps/PythonSoftwareFoundation.Python.3.13_qbz5n2kfra8p0/python3.exe')
    expect(find('python3', ['a.py'], windows)).toEqual({ file: alias, args: ['a.py'] })
  })

  test('arguments of a batch file are quoted, and those that cmd.exe would expand are rejected', () => {
    const batch = createFile('bin/my node.cmd')
    expect(find('my node', ['a&b'], windows)).toEqual({
      file: expect.stringMatching(/cmd\.exe$/),
      args: ['/d', '/v:off', '/s', '/c', `""${batch}" "a&b""`],
      isVerbatim: true,
    })
    expect(() => find(batch, ['%PATH%'], windows)).toThrow('cannot be given %PATH%')
  })
})
