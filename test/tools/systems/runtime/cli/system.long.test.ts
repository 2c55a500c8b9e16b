/** Tests `run --system`, `test --system` and `system check` with the HTTP template, and with small adapters that keep their data in memory. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { powerLossProblem } from '../../../../../src/tools/systems/drivers/power/power-probe.ts'
import { validExperiment } from '../../../../../src/host/experiments/experiment-text.ts'
import { openRunFile, readRunFile } from '../../../../../src/host/recording/run-file.ts'
import { temporaryFolder } from '../../../../../src/platform/node/folders.ts'
import { resourcesFolder } from '../../../../../src/platform/node/shipped.ts'
import { cliProgram, faultline } from '../../../../bundle.ts'
import { scaledTimeout } from '../../../../patience.ts'
import { isSoak } from '../../../../soak.ts'
import { scratchFolder } from '../../../../unit/host/scratch-folder.ts'

const canLosePower = (await powerLossProblem()) === null
const http = join(resourcesFolder, 'systems/http')

/** `members` replace those of a correct one-node system, whose process records its id, a child's id and its folder. */
function writeAdapter(members: string, folder = scratchFolder()) {
  const [path, ids, out] = ['adapter.ts', 'ids', 'run.faultline'].map((name) => join(folder, name)) as [
    string,
    string,
    string,
  ]
  // Like PostgreSQL's, the child leads its own session and has no tag in its environment.
  const script = `echo started; env -i setsid sleep 600 & echo "$$ $! $PWD" >> ${ids}; wait`
  writeFileSync(
    path,
    `import { existsSync, readFileSync, writeFileSync } from 'node:fs'
    const data = new Map<string, number>(), starts: unknown[] = [], ids = ${JSON.stringify(ids)}
    let lagging = 10
    const read = async (_: unknown, key: string) => data.get(key) ?? null
    const write = async (_: unknown, key: string, value: number) => data.set(key, value)
    export default { ...{
      name: 'memory', nodes: 1, ports: ['client'], settleMs: 0, register: { read, write },
      start: (node: unknown) => (starts.push(node), [{ command: ['sh', '-c', ${JSON.stringify(script)}] }]),
      connect: () => null,
      role: async () => (existsSync(ids) ? { leads: true } : null),
    }, ${members} }`,
  )
  const started = (): string[][] =>
    (existsSync(ids) ? readFileSync(ids, 'utf8') : '')
      .split('\n')
      .slice(0, -1)
      .map((line) => line.split(' '))
  const left = (): string[] =>
    started().flatMap(([leader, child, data]) => [
      ...[leader!, child!].filter((id) => !'ZX'.includes(stateOf(id))),
      ...[data!].filter(existsSync),
    ])
  return { path, out, started, left }
}

function stateOf(id: string): string {
  try {
    return /\) (\w) /.exec(readFileSync(`/proc/${id}/stat`, 'utf8'))![1]!
  } catch {
    return 'X'
  }
}

/** A run that lasts until it is signalled, with a fault of that kind on n1. */
function startRun(path: string, kind: string, env = process.env, untilMs?: number) {
  const faults = `faults=${JSON.stringify([{ kind, target: 'n1', atMs: 100, untilMs }])}`
  const args = ['run', '--system', path, '--duration', '600', '--set', faults]
  return spawn(process.execPath, [...cliProgram, ...args], { stdio: 'ignore', env })
}

/**
 * Writes a `filefrag` that passes the probe, and runs `script` for a node's file. The real one may find nothing unsynced,
 * since the kernel can write back at any time. Returns a PATH that leads to it.
 */
function writeFilefrag(folder: string, script: string): string {
  const probe = `case $3 in *probe) echo " 0: 64.. 127: 0.. 0: 0: delalloc"; exit;; esac`
  const lines = ['#!/bin/sh', 'echo "File size of $3 is 1"', probe, script]
  writeFileSync(join(folder, 'filefrag'), `${lines.join('\n')}\n`, { mode: 0o755 })
  return `${folder}:${process.env.PATH}`
}

const poll = <T>(read: () => T) => expect.poll(read, { timeout: scaledTimeout(20_000) })

describe.runIf(process.platform === 'linux')('a real system', () => {
  beforeEach(() => {
    vi.stubEnv('FAULTLINE_DATA', scratchFolder())
    return () => void vi.unstubAllEnvs()
  })

  test.each<readonly [string, RegExp]>([
    ['register: { read }', /register is \{ read: .*expected \{ read\(\), write\(\), cas\?\(\) \}/],
    ["name: await import('no-such-client')", /npm install no-such-client/],
    [
      "name: (console.error('one\\ntwo\\x1b'), process.exit(4))",
      /exited with code 4\. Its last lines:\n {2}one\n {2}two\\u001b\n$/,
    ],
    ...(isSoak ? [['conect() {}', /conect is not a member of an adapter, expected connect\./] as const] : []),
  ])('an adapter with %s is refused before anything starts', async (members, message) => {
    const { path, started } = writeAdapter(members)
    const { code, err } = await faultline('run', '--system', path)
    expect([code, err, started()]).toEqual([1, expect.stringMatching(message), []])
  })

  const failures: [string, RegExp][] = [
    [
      "register: { write, read: async () => '5' }",
      /n1: register\.read returned '5', expected number \| null\. Its last lines:\n {2}started/,
    ],
    [
      "start: () => [{ command: ['sh', '-c', 'echo port in use; exit 3'] }]",
      /n1: sh exited with code 3\. Its last lines:\n {2}port in use/,
    ],
    [
      "install: 'apt install it', start: () => [{ command: ['no-such-engine'] }]",
      /n1: .*no-such-engine.*apt install it/,
    ],
    [
      "startTimeoutMs: 300, register: { write, read() { throw new Error('still joining') } }",
      /n1: register\.read never succeeded .* still joining/,
    ],
    ['startTimeoutMs: 300, role: async () => null', /n1: not ready after 0\.3 s/],
    [
      "prepare: (node) => node.exec(['sh', '-c', 'echo disk full; exit 1'])",
      /n1: prepare failed: sh exited with code 1\. Its last lines:\n {2}disk full/,
    ],
    [
      'register: { write, read: async () => missing }',
      /n1: .*ReferenceError: missing is not defined \(adapter\.ts:11\)/,
    ],
    ['register: { write, read: async () => process.exit(4) }', /adapter's process exited with code 4/],
    ['startTimeoutMs: 300, register: { read, write() { for (;;); } }', /adapter did not respond for 10 s/],
  ]
  test.each(isSoak ? failures : failures.slice(0, 3))(
    '%s ends the run, which is saved',
    async (members, message) => {
      const { path, out, left } = writeAdapter(members)
      const { code, err } = await faultline('run', '--system', path, '--out', out)
      expect([code, err]).toEqual([1, expect.stringMatching(message)])
      expect(readRunFile(out).verdicts.map(({ answer }) => answer)).not.toContain('ok')
      await poll(left).toEqual([])
    },
  )

  test('the final reads wait for settleMs, and so see a loss that follows the workload, and the run is kept', async () => {
    const { path, left } = writeAdapter(`settleMs: 600, workloads: ['set'], set: {
      add: async (_, key, value) => data.set(key + ' ' + value, value).set('last', Date.now()),
      read: async (_, key) => Date.now() - data.get('last') >= 600 ? [] : [...data].filter(([name]) => name.startsWith(key)).map(([, value]) => value),
    }`)
    const { code, out, err } = await faultline('run', '--system', path, '--duration', '0.5')
    expect([code, out]).toEqual([2, expect.stringMatching(/lost/)])
    expect(readRunFile(/^saved (.+)$/m.exec(err)![1]!).verdicts).toMatchObject([{ kind: 'lost-write' }])
    await poll(left).toEqual([])
  })

  const scheduled = (...faults: object[]) => [
    '--duration',
    '0.5',
    '--set',
    `faults=${JSON.stringify(faults)}`,
  ]

  test('an action that throws and a node that does not get ready again are both reported', async () => {
    // The adapter counts the starts itself: `role` may be asked before the second process has recorded its id.
    const { path } = writeAdapter(`startTimeoutMs: ${scaledTimeout(2_000)},
      actions: { fix() { throw new Error('No way.') } },
      role: async () => (starts.length === 1 && existsSync(ids) ? { leads: true } : null)`)
    const faults = scheduled(
      { kind: 'action', name: 'fix', target: 'n1', atMs: 100 },
      { kind: 'crash', target: 'n1', atMs: 499 },
    )
    const { code, err } = await faultline('run', '--system', path, ...faults)
    expect(code).toBe(3)
    expect(err).toMatch(/The action fix failed on n1: (No way \(adapter\.ts:\d+\)|cancelled)/)
    expect(err).toMatch(/n1: not ready after \S+ s\. role returned null\. Its last lines:\n {2}started/)
  })

  test('a write that is acknowledged while its node is being killed counts, and so does its loss', async () => {
    // Faultline closes the connections once the process is dead, and only then does this write return.
    const { path } =
      writeAdapter(`workloads: ['set'], close: () => void starts.find((item) => typeof item === 'function')?.(), set: {
      add: async (_, key) => { if (!data.has('asked')) await new Promise((resolve) => (data.set('asked', 1), starts.push(resolve))); else throw new Error('busy') },
      read: async () => [],
    }, hadNoEffect: () => true, role: async () => ({ leads: true })`)
    const policy = [
      '--set',
      `workload.policy.timeoutMs=${scaledTimeout(5_000)}`,
      '--set',
      'workload.ratePerSecond=1000',
    ]
    const { code, out } = await faultline(
      'run',
      '--system',
      path,
      ...policy,
      ...scheduled({ kind: 'crash', target: 'n1', atMs: 499 }),
    )
    expect([code, out]).toEqual([2, expect.stringMatching(/No, 1 write lost/)])
  })

  test.runIf(isSoak)(
    'the final reads are repeated at the next leader, if they find the first deposed',
    async () => {
      // The probe's connection opens first, so a later one that reads after the workload makes a final read.
      const { path } = writeAdapter(`nodes: 2, serves: 'leaders', connect: () => ({}),
      role: async (_, { index }) => ({ leads: (index === 1) === data.has('deposed') }),
      register: {
        write: async (_, key, value) => data.set(key, value).set('written', Date.now()),
        async read(client, key, { index }) {
          if (!data.has('probed')) (data.set('probed', 1), (client.isProbe = true))
          if (index === 0 && !client.isProbe && Date.now() - data.get('written') > 900) data.set('deposed', 1)
          if (index === 0 && data.has('deposed')) throw new Error('deposed')
          return data.get(key) ?? null
        },
      }, settleMs: 1000`)
      const { code, out } = await faultline('run', '--system', path, '--duration', '0.5')
      expect(code, out).toBe(0)
    },
  )

  test('a node that dies while restarting is a violation, with the reason from its log', async () => {
    const { path, left } = writeAdapter(`
      start: (node) => [{ command: ['sh', '-c', starts.push(node) === 1 ? 'sleep 600' : 'echo fatal: bad checksum; seq 30; exit 7'] }],
      role: async () => (starts.length === 1 ? { leads: true } : null)`)
    const { code, out, err } = await faultline('test', '--system', path, '--nemesis', 'kill')
    expect(code).toBe(2)
    expect(err).toMatch(
      /n1 died while restarting: sh exited with code 7\. Its last lines:\n {2}fatal: bad checksum\n {2}…\n {2}11\n/,
    )
    expect(out).toMatch(/Seen in episode 1: all nodes are killed[^]*Failed: Node survival violated/)
    await poll(left).toEqual([])
  })

  test('a test whose time is too short for its faults is unknown, and is kept, unlike a pass', async () => {
    const { path, left } = writeAdapter('')
    const short = await faultline('test', '--system', path, '--timeout', '10ms')
    expect([short.code, short.out]).toEqual([3, expect.stringMatching(/too short to test: pause/)])
    const { code, out } = await faultline('test', '--system', path, '--timeout', '10ms', '--nemesis', 'kill')
    expect([code, out]).toEqual([
      0,
      expect.stringMatching(
        /Passed: Linearizability held\.\n {2}In 1 episode, the test saw 1 restart of all/,
      ),
    ])
    expect(readdirSync(join(process.env.FAULTLINE_DATA!, 'counterexamples'))).toHaveLength(1)
    await poll(left).toEqual([])
  })

  test.each([
    [['--seeds', '3'], /does not take --seeds/],
    [['protocol.ts'], /does not take protocol\.ts/],
    [['--set', 'faults=[]'], /does not take --set faults/],
    [['--timeout', '0'], /--timeout: the time must be more than 0/],
    [['--timeout', '0'], /--timeout: the time must be more than 0/],
    [['--nemesis', 'partition'], /a single node has no links/],
  ])('test --system with %j is refused before anything starts', async (words, message) => {
    const { path, started } = writeAdapter('')
    const { code, err } = await faultline('test', '--system', path, ...words)
    expect([code, err, started()]).toEqual([1, expect.stringMatching(message), []])
  })

  test('the final reads leave out a node that a permanent partition isolates', async () => {
    const { path, out } = writeAdapter('nodes: 2, role: async (_, { index }) => ({ leads: index === 0 })')
    const faults = scheduled({
      kind: 'partition',
      shape: 'isolate',
      target: 'n2',
      atMs: 100,
      permanent: true,
    })
    await faultline('run', '--system', path, ...faults, '--out', out)
    const file = openRunFile(out)
    const events = [...file.trace]
    file.close()
    const settled = events.findIndex((event) => event.kind === 'noted' && event.note.kind === 'settled')
    const readers = events.slice(settled).flatMap((event) => (event.kind === 'invoked' ? event.client : []))
    expect([readers, events.filter(({ kind }) => kind === 'healed')]).toEqual([['c1'], []])
  })

  test('a wipe empties the folder and prepares it again, and an action runs on its target', async () => {
    const { path, out, started } = writeAdapter(`
      prepare: ({ folder }) => writeFileSync(folder + '/data', '', { flag: 'wx' }),
      actions: { mark: (_, node) => writeFileSync(ids + '.mark', node.name) }`)
    const faults = [
      { kind: 'wipe', target: 'n1', atMs: 100, untilMs: 200 },
      { kind: 'action', name: 'mark', target: 'n1', atMs: 300 },
    ]
    const { err } = await faultline(
      'run',
      '--system',
      path,
      '--duration',
      '0.5',
      '--set',
      `faults=${JSON.stringify(faults)}`,
      '--out',
      out,
    )
    expect(err).not.toMatch(/faultline:/)
    expect(started()).toHaveLength(2)
    expect((await faultline('report', out, '--format', 'edn')).err).toBe('')
    expect(readFileSync(join(out, '../ids.mark'), 'utf8')).toBe('n1')
  })

  test.each(isSoak ? (['SIGKILL', 'SIGINT'] as const) : (['SIGKILL'] as const))(
    'a pause stops the whole process tree, and nothing is left after %s',
    async (signal) => {
      const { path, started, left } = writeAdapter('')
      const run = startRun(path, 'pause')
      try {
        await poll(() => started()[0]?.slice(0, 2).map(stateOf)).toEqual(['T', 'T'])
      } finally {
        run.kill(signal)
      }
      await once(run, 'exit')
      await poll(left).toEqual([])
    },
  )

  test('a paused node gets its requests, and at the end it may exit by itself', async () => {
    const { path, out } = writeAdapter(`
      start: () => [{ command: ['sh', '-c', 'trap "echo > $0.exited; exit" INT; sleep 600 & echo $$ > $0; wait', ids] }],
      register: { read, write(client, key, value) {
        if (readFileSync('/proc/' + parseInt(readFileSync(ids, 'utf8')) + '/stat', 'utf8').includes(') T')) writeFileSync(ids + '.asked', '')
        return write(client, key, value)
      } }`)
    const run = startRun(path, 'pause')
    try {
      await poll(() => existsSync(join(out, '../ids.asked'))).toBe(true)
    } finally {
      run.kill('SIGINT')
    }
    await once(run, 'exit')
    expect(existsSync(join(out, '../ids.exited'))).toBe(true)
  })

  test.runIf(canLosePower)('a node restarts without the bytes that a power loss dropped', async () => {
    const { path, out } = writeAdapter(
      `start: ({ folder }) => {
        if (!existsSync(folder + '/data')) writeFileSync(folder + '/data', 'abc')
        writeFileSync(ids, readFileSync(folder + '/data'), { flag: 'a' })
        return [{ command: ['sleep', '600'] }]
      }`,
    )
    const PATH = writeFilefrag(join(out, '..'), 'echo " 0: 0.. 3: 0.. 0: 0: delalloc"')
    const run = startRun(path, 'power-loss', { ...process.env, PATH }, 200)
    const seen = join(out, '../ids')
    try {
      await poll(() => (existsSync(seen) ? readFileSync(seen, 'utf8') : '')).toBe('abc\0\0\0')
    } finally {
      run.kill('SIGINT')
    }
    await once(run, 'exit')
  })

  test.runIf(canLosePower)('Ctrl+C during a power loss leaves no process and no folder', async () => {
    const { path, out, started, left } = writeAdapter(
      `prepare: ({ folder }) => writeFileSync(folder + '/data', 'x')`,
    )
    const hanging = join(out, '../hanging')
    const PATH = writeFilefrag(join(out, '..'), `echo $$ > ${hanging}; exec sleep 600`)
    const run = startRun(path, 'power-loss', { ...process.env, PATH })
    try {
      await poll(() => (existsSync(hanging) ? readFileSync(hanging, 'utf8') : '')).toMatch(/\n/)
      expect(started()[0]!.slice(0, 2).map(stateOf)).toEqual(['T', 'T'])
    } finally {
      run.kill('SIGINT')
    }
    expect(await once(run, 'exit')).toEqual([130, null])
    await poll(left).toEqual([])
    expect(stateOf(readFileSync(hanging, 'utf8').trim())).toMatch(/[ZX]/)
  })

  test('an experiment alone starts nothing', async () => {
    const { code, err } = await faultline('run', join(http, 'experiment.json'))
    expect([code, err]).toEqual([1, expect.stringMatching(/name it with `faultline run --system`/)])
  })
})

// These runs take seconds, and mostly wait.
describe.runIf(process.platform === 'linux').concurrent('real systems side by side', () => {
  let folder: ReturnType<typeof temporaryFolder>
  beforeAll(() => {
    folder = temporaryFolder()
    vi.stubEnv('FAULTLINE_DATA', join(folder.path, 'data'))
    return () => {
      vi.unstubAllEnvs()
      folder.remove()
    }
  })

  test.for([
    ["['set']", ['--language', 'zh-CN'], 0, /^通过 +register：.*违反了 linearizable.*并未承诺/],
    ["['set', 'linearizable']", [], 2, /^FAILED +register: a check is violated/],
    ["['set']", ['--set', 'checks=["linearizable"]'], 2, /^FAILED +register: a check is violated/],
  ] as const)(
    'system check judges stale reads by the promises %s and flags %j',
    async ([promises, flags, exit, line], { expect }) => {
      // The first ten reads of written keys lag. Later reads show that no write is lost.
      const { path } = writeAdapter(
        `promises: () => ${promises}, register: { write,
      read: async (_: unknown, key: string) =>
        data.has(key) && lagging-- > 0 ? null : read(_, key) }`,
        mkdtempSync(join(folder.path, 'adapter-')),
      )
      const { code, out, err } = await faultline('system', 'check', path, ...flags)
      expect([code, out], err).toEqual([exit, expect.stringMatching(line)])
    },
  )

  test("the HTTP template's replica gives stale reads while it is cut off", async ({ expect }) => {
    const run = ['run', join(http, 'experiment.json'), '--system', join(http, 'http.ts')]
    const { code, out } = await faultline(
      ...run,
      '--set',
      'nodes=2',
      '--set',
      'workload.ratePerSecond=20',
      '--duration',
      '4',
    )
    expect([code, out]).toEqual([2, expect.stringMatching(/Stale read|No, \d+ stale read/)])
  })

  test("a test finds the Raft store's early acknowledgement, and saves its faults as an experiment", async ({
    expect,
  }) => {
    const words = ['--system', 'test/inputs/raft-store/adapter.mjs', '--set', 'config.bug=early-ack']
    const { code, out } = await faultline('test', ...words, '--json')
    const { rounds, saved, experimentFile } = JSON.parse(out) as {
      rounds: { result: { why: { text: string } } }[]
      saved: string
      experimentFile: string
    }
    expect([code, rounds[0].result.why.text]).toEqual([2, expect.stringMatching(/^Seen in episode \d/)])
    const { experiment, measures } = readRunFile(saved)
    expect(experiment.faults.map(({ atMs }) => Math.round(atMs * 1000))).toEqual(
      measures.faults.map(({ fromUs }) => fromUs),
    )
    const repeated = validExperiment(JSON.parse(readFileSync(experimentFile, 'utf8')))
    const { protocol, nodes, workload, seed } = experiment
    expect(repeated).toMatchObject({ protocol, nodes, workload, seed, config: { bug: 'early-ack' } })
    expect(repeated.faults[0]).toEqual({
      kind: 'partition',
      shape: 'isolate',
      target: 'leader',
      atMs: expect.any(Number),
      untilMs: expect.any(Number),
    })
  })
})
