/**
 * Tests `faultline run` with an etcd that is missing or broken, and with mocks as endpoints. No real etcd is needed.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { withRandomFaults } from '../../../../../src/host/experiments/setting.ts'
import { linkOf } from '../../../../../src/host/experiments/experiment-link.ts'
import { validExperiment } from '../../../../../src/host/experiments/experiment-text.ts'
import { readRunFile } from '../../../../../src/host/recording/run-file.ts'
import { scaledTimeout } from '../../../../patience.ts'
import { faultline } from '../../../../bundle.ts'
import { scratchFolder } from '../../../../unit/host/scratch-folder.ts'
import { closedEndpoint, mockGateway, refuse, succeed, type Received } from '../../unit/etcd/mock-gateway.ts'
import { runAndInterrupt, setEnvironment, installEtcdSpy } from '../../unit/etcd/etcd-spy.ts'

const run = ['run', 'etcd-leader-dies']
const lastLine = (text: string): string => text.trimEnd().split('\n').at(-1)!
const keyOf = ({ body }: Received, name = 'key'): string => atob(String(body[name]))

function expectSavedAsUnknown(path: string): void {
  expect(readRunFile(path).verdicts.map(({ answer }) => answer)).toEqual(['unknown'])
}

beforeEach(() => {
  for (const name of ['USER', 'PASSWORD', 'CACERT', 'CERT', 'KEY']) setEnvironment(`ETCDCTL_${name}`, '')
})

describe.skipIf(process.platform === 'win32')('a local cluster', () => {
  test('fails without etcd on PATH, and explains how to install it', async () => {
    const etcd = installEtcdSpy('')
    setEnvironment('PATH', '/nonexistent')
    const { code, err } = await faultline(...run, '--out', etcd.out)
    expect(code).toBe(1)
    expect(err.match(/^faultline: .*/gm)).toEqual([expect.stringMatching(/no etcd on PATH.*etcd-server/)])
    expectSavedAsUnknown(etcd.out)
    etcd.expectNothingLeft()
  })

  test("a member that exits at its start is reported with its last lines; the user's ETCD_ settings do not reach it", async () => {
    const etcd = installEtcdSpy(
      'case $1 in *n2) echo "bad flag$ETCD_NAME" >&2; exit 2;; esac; exec sleep 600',
    )
    setEnvironment('ETCD_NAME', 'mine')
    const { code, err } = await faultline(...run, '--out', etcd.out)
    expect(code).toBe(1)
    expect(err.slice(err.indexOf('faultline: '))).toBe(
      'faultline: etcd member n2 exited with code 2. Its last lines:\n  bad flag\n',
    )
    expectSavedAsUnknown(etcd.out)
    etcd.expectNothingLeft()
  })

  test('members get distinct loopback ports, and Ctrl+C during their start leaves no process or folder behind', async () => {
    const etcd = installEtcdSpy('exec sleep 600')
    const allStarted = (async () =>
      expect.poll(() => etcd.starts().length, { timeout: scaledTimeout(30_000) }).toBe(5))()
    expect((await runAndInterrupt(run, allStarted)).code).toBe(130)
    etcd.expectNothingLeft()
    const urls = new Set(etcd.starts().flatMap(({ args }) => args.match(/http:[^ ,]+/g) ?? []))
    expect([...urls]).toEqual(Array(3 * 5).fill(expect.stringMatching(/^http:\/\/127\.0\.0\.1:[23]\d{4}$/)))
  })
})

describe('--endpoints', () => {
  /** Answers every request with an empty response; `written` resolves at the first write. */
  async function emptyCluster() {
    let onWrite = (): void => {}
    const written = new Promise<void>((resolve) => (onWrite = resolve))
    const mock = await mockGateway(({ method }, response) => {
      if (method === 'kv/put') onWrite()
      succeed(response, { token: 'secret-token' })
    })
    return { ...mock, written }
  }

  test('after Ctrl+C the prefix is removed, nothing else was touched, and no credentials are stored or printed', async () => {
    const { endpoint, received, written } = await emptyCluster()
    const out = join(scratchFolder(), 'run.faultline')
    const args = [...run, '--endpoints', endpoint, '--user', 'tester:hunter2', '--out', out]
    const { code, err } = await runAndInterrupt(args, written)
    expect(code).toBe(130)
    expect(err).toContain('faults are left out')
    const prefix = /keys under (faultline\/[\w-]{36}\/)/.exec(err)![1]!
    const calls = received.filter(({ method }) => /^kv\/(range|put|deleterange)/.test(method))
    expect(calls.filter((call) => !keyOf(call).startsWith(prefix))).toEqual([])
    const last = calls.findLast(({ method }) => method !== 'kv/range')!
    expect([last.method, keyOf(last), keyOf(last, 'range_end')]).toEqual([
      'kv/deleterange',
      prefix,
      `${prefix.slice(0, -1)}0`,
    ])
    const savedPath = /so far is saved in (.*)/.exec(err)![1]!
    const stored = readRunFile(savedPath)
    expect(stored.experiment).toMatchObject({ launched: endpoint, nodes: 1, faults: [] })
    expect(err + JSON.stringify(stored) + readFileSync(savedPath, 'latin1')).not.toMatch(
      /hunter2|tester|secret-token/,
    )
  })

  test('keys that cannot be removed are reported with the command that deletes them', async () => {
    const { endpoint, written, close } = await emptyCluster()
    const { err } = await runAndInterrupt([...run, '--endpoints', endpoint], written.then(close))
    expect(err).toMatch(/could not be removed .*etcdctl del --prefix faultline\/[\w-]{36}\/\n/)
  })

  test('an unreachable endpoint is named, and the run is kept', async () => {
    const endpoint = await closedEndpoint()
    const out = join(scratchFolder(), 'run.faultline')
    const { code, err } = await faultline(...run, '--endpoints', endpoint, '--out', out)
    expect([code, lastLine(err)]).toEqual([
      1,
      `faultline: Cannot connect to etcd at ${endpoint}: connection refused.`,
    ])
    expectSavedAsUnknown(out)
  })

  test.each([
    [[], 'etcdserver: user name is empty', /requires authentication: pass --user/],
    [
      ['--user', 'a:b'],
      'etcdserver: authentication failed, invalid user ID or password',
      /^faultline: Authentication .* invalid user ID or password\.$/,
    ],
    [[], 'etcdserver: permission denied', /Cannot read and write keys under faultline\/.* permission denied/],
  ])('with %j, "%s" ends the run before any operation', async (options, message, expected) => {
    const { endpoint, received } = await mockGateway((_, response) => refuse(response, message))
    const { code, err } = await faultline(...run, '--endpoints', endpoint, ...options)
    expect([code, received.length]).toEqual([1, 1])
    expect(lastLine(err)).toMatch(expected)
  })

  test('endpoints of different clusters are refused, because their histories would look like a violation', async () => {
    const mocks = await Promise.all(
      ['1', '2'].map((id) => mockGateway((_, response) => succeed(response, { header: { cluster_id: id } }))),
    )
    const { code, err } = await faultline(
      ...run,
      '--endpoints',
      mocks.map(({ endpoint }) => endpoint).join(','),
    )
    expect([code, lastLine(err)]).toEqual([1, expect.stringContaining('belong to different etcd clusters')])
  })

  test.each([
    ['etcd-leader-dies --endpoints http://me:hunter2@HOST', 'must not contain credentials'],
    ['etcd-leader-dies --endpoints HOST,', 'endpoint 2 is not valid'],
    ['etcd-leader-dies --endpoints ftp://HOST', 'endpoint 1 is not valid'],
    ['etcd-leader-dies --endpoints HOST/?password=hunter2', 'endpoint 1 is not valid'],
    ['etcd-leader-dies --endpoints HOST --user me', 'has no password'],
    ['etcd-leader-dies --user me:hunter2', '--user needs --endpoints'],
    ['leader-dies --endpoints HOST', 'needs an experiment for etcd'],
    ['etcd-leader-dies --driver simulated', 'cannot be simulated'],
    ['etcd-leader-dies --set config.electionTimeoutMs=400', 'at least five heartbeat intervals'],
  ])('run %s is refused', async (line, expected) => {
    const { endpoint, received } = await emptyCluster()
    const { code, err } = await faultline('run', ...line.replace('HOST', new URL(endpoint).host).split(' '))
    expect([code, err, received]).toEqual([1, expect.stringContaining(expected), []])
    expect(err).not.toContain('hunter2')
  })

  test('an endpoint in an experiment file or a link is shown and not used', async () => {
    const { endpoint, received } = await emptyCluster()
    const experiment = validExperiment({ name: 'x', protocol: 'etcd', nodes: 1, launched: endpoint })
    const file = join(scratchFolder(), 'x.json')
    writeFileSync(file, JSON.stringify(experiment))
    for (const source of [file, `https://page.example/#x=${linkOf(experiment)}`]) {
      const { code, err } = await faultline('run', source)
      expect([code, err, received]).toEqual([1, expect.stringContaining(`was run against ${endpoint}.`), []])
    }
  })
})

test('--swarm generates only fault kinds that etcd supports', () => {
  const drawn = Array.from(
    { length: 50 },
    (_, seed) =>
      withRandomFaults(validExperiment({ name: 'x', protocol: 'etcd', seed }), { swarm: true }).storm!.kinds,
  )
  expect(['crash', 'pause', 'rolling-restart', 'partition']).toEqual(expect.arrayContaining(drawn.flat()))
  expect(drawn.flat()).toContain('partition')
})
