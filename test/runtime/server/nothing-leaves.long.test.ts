import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer, type AddressInfo } from 'node:net'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { RunSummary } from '../../../src/contract/run.ts'
import { scaledTimeout } from '../../patience.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'
import { startServer } from '../../integration/server-process.ts'

/** Returns an environment that blocks all outgoing connections, and accessors for the logged attempts. */
function networkGuard() {
  const file = join(scratchFolder(), 'attempts')
  const guard = fileURLToPath(new URL('../../no-way-out.ts', import.meta.url))
  const lines = (): string[] => readFileSync(file, 'utf8').trim().split('\n')
  return {
    env: { ...process.env, NODE_OPTIONS: `--require ${JSON.stringify(guard)}`, FAULTLINE_ATTEMPTS: file },
    threads: () => lines().filter((line) => line.startsWith('thread ')).length,
    attempts: () => lines().filter((line) => !line.startsWith('thread ')),
  }
}

test('the server makes no outgoing connection while a live run is executed, checked, reported and reopened', async () => {
  const { env, threads, attempts } = networkGuard()
  const server = await startServer(scratchFolder(), env)
  const experiment = { name: 'Here', protocol: 'raft', nodes: 3, driver: 'live', durationSeconds: 1 }
  await server.ask('session.start', experiment)
  const isDone = async () =>
    expect(await server.ask('session.get')).toMatchObject({ state: { phase: 'done' } })
  await vi.waitFor(isDone, { timeout: scaledTimeout(30_000), interval: 200 })
  const [run] = await server.ask<RunSummary[]>('runs.list')
  expect(await server.ask('runs.report', run!.id, 'html', 'en')).toMatchObject({ mediaType: 'text/html' })
  await server.ask('histories.open', { kind: 'run', id: run!.id }, 'auto')
  await server.ask('histories.check', { model: 'auto', checks: null, level: null, budgetSeconds: 10 })
  expect(attempts()).toEqual([])
  // The guard was loaded in every thread: server, library, checker, cluster and nodes.
  expect(threads()).toBeGreaterThan(7)
  expect(server.errors).toBe('')
})

test.each([
  ['fetch', `await fetch('http://127.0.0.1:PORT/')`],
  ['an HTTP request', `(await import('node:http')).get('http://127.0.0.1:PORT/')`],
  ['a TLS connection', `(await import('node:tls')).connect(PORT, '127.0.0.1')`],
  ['a WebSocket', `new WebSocket('ws://127.0.0.1:PORT/')`],
  ['a DNS lookup', `await (await import('node:dns/promises')).lookup('localhost')`],
  ['a datagram', `(await import('node:dgram')).createSocket('udp4').send('x', PORT, '127.0.0.1')`],
  [
    'a child process',
    `(await import('node:child_process')).execFileSync('curl', ['http://127.0.0.1:PORT/'])`,
  ],
  [
    'a worker thread with its own execArgv',
    `const { Worker } = await import('node:worker_threads')
    new Worker('fetch("http://127.0.0.1:PORT/")', { eval: true, execArgv: [] }).on('error', () => {})`,
  ],
])('the network guard detects %s', async (_, snippet) => {
  const { env, attempts } = networkGuard()
  // The target is the test's own server, so that even a broken guard sends nothing to another host.
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const program = snippet.replace('PORT', String((server.address() as AddressInfo).port))
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program], { env })
  await once(child, 'exit')
  expect(attempts().join()).toMatch(/127\.0\.0\.1|localhost/)
})
