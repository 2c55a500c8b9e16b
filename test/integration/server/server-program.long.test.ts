import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { cliProgram, serverProgram } from '../../bundle.ts'
import { scaledTimeout } from '../../patience.ts'
import { startServer } from '../server-process.ts'

let folder: string

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-program-'))
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

/** Starts the server, and returns the process, its output so far and a promise of its exit code. */
function spawnServer(...parameters: string[]) {
  return spawnServerWith({}, ...parameters)
}

function spawnServerWith(environment: NodeJS.ProcessEnv, ...parameters: string[]) {
  const env = { ...process.env, ...environment }
  const child = spawn(process.execPath, [...serverProgram, '--data', folder, ...parameters], { env })
  const printed = { out: '', err: '' }
  child.stdout.on('data', (part: Buffer) => (printed.out += String(part)))
  child.stderr.on('data', (part: Buffer) => (printed.err += String(part)))
  const ended = once(child, 'close').then(([code]) => code as number)
  return { child, printed, ended }
}

test('the server prints one line with its address, and exits 0 on SIGTERM', async () => {
  const { child, printed, ended } = spawnServer()
  await once(child.stdout, 'data')
  expect(printed.out).toMatch(/^Faultline is at http:\/\/127\.0\.0\.1:\d+\/\?token=[\w-]{43}\n$/)
  child.kill('SIGTERM')
  expect(await ended).toBe(0)
  expect(printed.out.split('\n')).toHaveLength(2)
})

test.runIf(process.platform === 'linux')(
  '--open gives the browser a single-use URL without the API token',
  async () => {
    // A fake browser that records its arguments.
    writeFileSync(join(folder, 'chromium'), '#!/bin/sh\necho "$@" > "$0.told"\n', { mode: 0o755 })
    const { child, printed } = spawnServerWith({ DISPLAY: ':0', PATH: folder }, '--open')
    await once(child.stdout, 'data')
    const browserUrl = await vi.waitFor(
      () => /--app=(\S+)\n/.exec(readFileSync(join(folder, 'chromium.told'), 'utf8'))![1]!,
      scaledTimeout(10_000),
    )
    expect(browserUrl).not.toContain(new URL(/http\S+/.exec(printed.out)![0]).searchParams.get('token'))
    expect((await fetch(browserUrl)).status).not.toBe(403)
    expect((await fetch(browserUrl)).status).toBe(403)
    child.kill('SIGTERM')
  },
)

test('a second server on the same data folder exits 1 with a one-line error', async () => {
  const first = spawnServer()
  await once(first.child.stdout, 'data')
  const second = spawnServer()
  expect(await second.ended).toBe(1)
  expect(second.printed).toEqual({
    out: '',
    err: `faultline: ${folder}: another Faultline process is using this data folder. Close it, or choose another folder with --data.\n`,
  })
  first.child.kill('SIGTERM')
  await first.ended
})

test('a port that is in use exits 1 with a one-line error', async () => {
  const blocker = createServer()
  blocker.listen(0, '127.0.0.1')
  await once(blocker, 'listening')
  const { port } = blocker.address() as AddressInfo
  const { printed, ended } = spawnServer('--port', String(port))
  expect(await ended).toBe(1)
  expect(printed.err).toBe(
    `faultline: Port ${port} is in use: choose another with --port, or omit --port to use any free port.\n`,
  )
  blocker.close()
})

test.each([
  ['--port', 'many', /--port: "many" is not a port, expected a whole number from 0 to 65535/],
  ['--port', '70000', /--port: "70000" is not a port/],
  ['--paint', 'red', /Unknown option '--paint'/],
])('%s %s is refused', async (name, value, message) => {
  const { printed, ended } = spawnServer(name, value)
  expect(await ended).toBe(1)
  expect(printed.err).toMatch(message)
  expect(printed.err.trim().split('\n')).toHaveLength(1)
})

test.skipIf(process.platform === 'win32').each([
  ['en_US.UTF-8', ['--language', 'zh-CN'], 'zh-CN'],
  ['zh_CN.UTF-8', ['--language', 'en'], 'en'],
  ['zh_CN.UTF-8', [], 'zh-CN'],
])('in the locale %s, `serve` with %j first shows the app in %s', async (locale, flags, language) => {
  const server = await startServer(folder, { ...process.env, LC_ALL: locale }, [
    ...cliProgram,
    'serve',
    ...flags,
  ])
  expect(await server.ask('settings.get')).toMatchObject({ language })
  server.child.kill('SIGTERM')
  await once(server.child, 'close')
})
