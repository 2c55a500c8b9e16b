/** Tests the desktop app's command line under the relevant quirks of Electron and of the portable launcher. */
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import { resourcesFolder, rootFolder } from '../../src/platform/node/shipped.ts'
import { scratchFolder } from '../unit/host/scratch-folder.ts'

const standIn = join(rootFolder, 'test/package/stand-in/main.ts')
const staleRead = [
  { process: 0, type: 'invoke', f: 'write', value: 1 },
  { process: 0, type: 'ok', f: 'write', value: 1 },
  { process: 0, type: 'invoke', f: 'write', value: 2 },
  { process: 0, type: 'ok', f: 'write', value: 2 },
  { process: 1, type: 'invoke', f: 'read', value: null },
  { process: 1, type: 'ok', f: 'read', value: 1 },
]
  .map((operation) => `${JSON.stringify(operation)}\n`)
  .join('')

let cwd: string
beforeEach(() => void (cwd = scratchFolder()))

function desktop(args: readonly string[], env: NodeJS.ProcessEnv = {}, input = '') {
  const variables = { ...process.env, FAULTLINE_DATA: scratchFolder(), ...env }
  return spawnSync(process.execPath, [standIn, rootFolder, ...args], {
    cwd,
    env: variables,
    input,
    encoding: 'utf8',
  })
}

test('the portable program resolves paths beside its file, not in the folder that its launcher deletes', () => {
  const portableFolder = scratchFolder()
  writeFileSync(
    join(portableFolder, 'x.json'),
    JSON.stringify({ name: 'Short', protocol: 'raft', durationSeconds: 1 }),
  )
  const env = { PORTABLE_EXECUTABLE_DIR: portableFolder, STAND_IN_EXECUTABLE: join(cwd, 'Faultline.exe') }
  const { status, stderr } = desktop(['run', 'x.json', '--driver', 'simulated', '--out', 'x.faultline'], env)
  expect(status, stderr).toBe(0)
  expect(stderr).toMatch(/relative paths start from|相对路径的起点是/)
  expect(stderr).toContain(portableFolder)
  expect(existsSync(join(portableFolder, 'x.faultline'))).toBe(true)
  expect(readdirSync(cwd)).toEqual([])
})

test('an installed app ignores the variable of another portable program that has started it', () => {
  writeFileSync(join(cwd, 'h.jsonl'), staleRead)
  expect(desktop(['check', 'h.jsonl'], { PORTABLE_EXECUTABLE_DIR: scratchFolder() }).status).toBe(2)
})

test('on Windows, check - reads the standard input', () => {
  expect(desktop(['check', '-'], { STAND_IN_SYSTEM: 'windows' }, staleRead).status).toBe(2)
})

test.each([
  ['windows', '--', 'run faultline://open --help'],
  ['linux-root', '--no-sandbox', 'run --help'],
])('on %s, the prefix %s allows a command that Electron would otherwise reject', (system, prefix, line) => {
  const env = { STAND_IN_SYSTEM: system }
  expect(desktop(line.split(' '), env)).toMatchObject({
    stdout: '',
    status: expect.toSatisfy((code) => code > 127),
  })
  expect(desktop([prefix, ...line.split(' ')], env)).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('--out'),
  })
})

test('the exit code reflects the verdict after a custom model has started the watchdog thread', () => {
  writeFileSync(join(cwd, 'h.jsonl'), staleRead)
  writeFileSync(
    join(cwd, 'model.js'),
    `export default { name: 'register', init: null, step: (state, { f, input, output }) => (f === 'write' ? input : output === state ? state : undefined) }`,
  )
  const { status, stderr } = desktop(['check', 'h.jsonl', '--model', 'model.js'])
  expect(status, stderr).toBe(2)
})

test("a user's protocol runs without a display, although nothing but its compilation is pending", () => {
  const protocol = join(resourcesFolder, 'protocols/starter.ts')
  const args = ['run', protocol, '--driver', 'simulated', '--duration', '2s']
  const { status, stderr } = desktop(args, { STAND_IN_SYSTEM: 'linux-server' })
  expect(status, stderr).toBe(0)
})

test.skipIf(process.platform === 'win32')(
  "a sample runs on the app's own runtime, not on an old Node.js on PATH",
  () => {
    const executable = join(cwd, 'Faultline')
    const runAsNode = `test "$ELECTRON_RUN_AS_NODE" = 1 && exec "${process.execPath}" "$@"`
    writeFileSync(executable, `#!/bin/sh\n${runAsNode}\n`, { mode: 0o755 })
    writeFileSync(join(cwd, 'node'), '#!/bin/sh\necho SyntaxError >&2; exit 1\n', { mode: 0o755 })
    const args = 'maelstrom test -w echo --node-count 1 --time-limit 1 --rate 100 --seed 4'.split(' ')
    const sample = join(resourcesFolder, 'maelstrom/js/echo.mjs')
    // The sample shows its bug only if it receives both its argument and its requests.
    const { status, stderr } = desktop([...args, '--bin', sample, '--', '--bug'], {
      PATH: cwd,
      STAND_IN_EXECUTABLE: executable,
    })
    expect(status, stderr).toBe(2)
  },
)
