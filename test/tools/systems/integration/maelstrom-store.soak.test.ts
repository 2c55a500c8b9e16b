/** Tests what `faultline maelstrom test` saves and prints for debugging. */
import {
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { faultline, faultlineJson } from '../../../bundle.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'

const misbehaving = fileURLToPath(new URL('../../../inputs/maelstrom/misbehaving.mjs', import.meta.url))
const verdictLine = /^(ok|unknown) +/m

function createStoreFixture() {
  const folder = scratchFolder()
  const store = join(folder, 'store')
  const run = (behaviour: string, ...flags: string[]) =>
    faultline(
      ...'maelstrom test -w echo --nodes n1 --time-limit 0.1 --rate 30'.split(' '),
      ...[
        '--store',
        store,
        ...flags,
        '--bin',
        process.execPath,
        '--',
        misbehaving,
        behaviour,
        join(folder, 'pids'),
      ],
    )
  return { folder, store, run, read: (path: string) => readFileSync(join(folder, path), 'utf8') }
}

test('store/latest holds the log, the history, the results and the run, also with --out', async () => {
  const { folder, store, run, read } = createStoreFixture()
  const { out, err } = await run('stray-reply', '--out', join(folder, 'run.faultline'), '--log-net-recv')
  expect(err).toContain(join(store, 'latest'))
  expect(read('store/latest/node-logs/n1.log')).toBe('last words\n')
  expect(read('store/latest/history.edn')).toMatch(/^\{:index 0, :type :invoke, :process 0, :f :echo/)
  expect(read('store/echo/latest/results.edn')).toMatch(
    /:servers \{:msg-count 0,[^]*\n :valid\? (true|:unknown)\}\n$/,
  )
  expect(statSync(join(store, 'latest', 'run.faultline')).size).toBe(
    statSync(join(folder, 'run.faultline')).size,
  )
  expect(err).toContain('recv {"src":"c0","dest":"n1","body":{"type":"init","node_id":"n1","node_ids":["n1"]')
  expect(out).toMatch(
    /^replies that match no request: \d+\. The first, from n1 to c1: `\{"type":"echo_ok"\}`/m,
  )
  expect(out).not.toMatch(/^(consistency|budget|fingerprint):/m)
})

test('two tests at once keep their own folders, and --test-count ends at the first failure', async () => {
  const { store, run } = createStoreFixture()
  const [, failing] = await Promise.all([run('correct'), run('unavailable', '--test-count', '3')])
  expect(failing.err.match(/^test \d of 3$/gm)).toEqual(['test 1 of 3'])
  const folders = readdirSync(join(store, 'echo')).filter((name) => name !== 'latest')
  expect(folders.map((name) => readdirSync(join(store, 'echo', name)).length)).toEqual([4, 4])
  expect(readdirSync(store).sort()).toEqual(['.faultline-store', 'echo', 'latest'])
})

test('a missing program makes no store, and `serve` says that there is no test', async () => {
  const { folder, store } = createStoreFixture()
  await faultline('maelstrom', 'test', '--store', store, '--bin', './absent')
  expect(readdirSync(folder)).toEqual([])
  await expect(faultlineJson('maelstrom', 'serve', '--store', store)).rejects.toThrow(
    'no test has been saved here',
  )
})

describe.skipIf(process.platform === 'win32')(
  'the verdict is printed and the run is saved in a separate folder if the store path',
  () => {
    test('is a file', async () => {
      const { store, run, read } = createStoreFixture()
      writeFileSync(store, 'mine')
      expect((await run('correct')).out).toMatch(verdictLine)
      expect([read('store'), read('store-faultline/latest/node-logs/n1.log')]).toEqual([
        'mine',
        'last words\n',
      ])
    })

    test('belongs to another tool', async () => {
      const { store, run, read } = createStoreFixture()
      mkdirSync(join(store, 'theirs'), { recursive: true })
      symlinkSync('theirs', join(store, 'latest'))
      const { out, err } = await run('correct')
      expect(out).toMatch(verdictLine)
      expect(err).toContain('was not made by Faultline')
      expect([readdirSync(store).sort(), readlinkSync(join(store, 'latest'))]).toEqual([
        ['latest', 'theirs'],
        'theirs',
      ])
      expect(read('store-faultline/latest/results.edn')).toContain(':valid?')
    })

    test.skipIf(process.getuid?.() === 0)('is read-only', async () => {
      const { store, run, read } = createStoreFixture()
      mkdirSync(store)
      chmodSync(store, 0o555)
      expect((await run('correct')).out).toMatch(verdictLine)
      expect(read('store-faultline/latest/results.edn')).toContain(':valid?')
    })
  },
)

test('a node log is truncated at 32 MiB, with a note', async () => {
  const { folder, store } = createStoreFixture()
  const experiment = join(folder, 'patient.json')
  const workload = { ratePerSecond: 1, policy: { timeoutMs: 60_000, giveUpMs: 60_000 } }
  const settings = { protocol: 'maelstrom', config: { workload: 'echo' }, nodes: 1, durationSeconds: 0.1 }
  writeFileSync(experiment, JSON.stringify({ name: 'flood', workload, ...settings }))
  const program = ['--bin', process.execPath, '--', misbehaving, 'floods-log', join(folder, 'pids')]
  const { out } = await faultline(
    'maelstrom',
    'test',
    '--store',
    store,
    '--experiment',
    experiment,
    ...program,
  )
  const log = readFileSync(join(store, 'latest', 'node-logs', 'n0.log'), 'utf8')
  expect(log.length).toBeLessThan(32 * 2 ** 20)
  expect(log.slice(-100)).toMatch(/limit of 32 MiB; the rest is left out\]\n$/)
  expect(out).toMatch(verdictLine)
})
