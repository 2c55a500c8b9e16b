import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import type { RawTerminal } from '../../../src/cli/output/terminal.ts'
import { runCommandLine } from '../../bundle.ts'
import { usePooledThreads } from '../../pooled-threads.ts'
import { isSoak } from '../../soak.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

usePooledThreads()

let stdout = ''
let stderr = ''
const terminal: RawTerminal = {
  out: (text) => void (stdout += text),
  tell: (text) => void (stderr += text),
  isInteractive: false,
}
const run = (...parameters: string[]): Promise<number> => runCommandLine(parameters, terminal)

beforeEach(() => {
  stdout = ''
  stderr = ''
})

test('the storms command finds no violation in correct Raft under random fault schedules, and operations succeed', async () => {
  const seeds = isSoak ? 20 : 5
  expect(await run('storms', 'raft', '--seeds', String(seeds), '--json')).toBe(0)
  const [raft] = JSON.parse(stdout) as {
    protocol: string
    storms: number
    succeeded: number
    findings: string[]
  }[]
  expect(raft).toMatchObject({ protocol: 'raft', storms: seeds, findings: [] })
  expect(raft!.succeeded).toBeGreaterThan(20 * seeds)
})

test('the detection command catches an injected bug, and the storm command reproduces it from the seed', async () => {
  // According to its mutant-seeds.json, seed 1 catches the first mutant, and all mutants are caught by seed 51.
  const seeds = isSoak ? '60' : '2'
  expect(await run('detection', 'two-phase-commit', '--seeds', seeds, '--json')).toBe(isSoak ? 0 : 2)
  const rows = JSON.parse(stdout) as {
    mutant: string
    catches: { check: string; seed: number | null }[]
    falseAlarms: number
  }[]
  expect(rows.length).toBeGreaterThanOrEqual(4)
  for (const { falseAlarms } of rows) expect(falseAlarms).toBe(0)
  const { mutant, catches } = rows[0]!
  const seed = Math.min(...catches.flatMap((caught) => caught.seed ?? []))
  stdout = ''
  expect(await run('storm', 'two-phase-commit', String(seed), '--mutant', mutant)).toBe(2)
  expect(stdout).toContain(`faultline storm two-phase-commit ${seed} --mutant ${mutant}`)
  stdout = ''
  expect(await run('storm', 'two-phase-commit', String(seed), '--json')).toBe(0)
  expect(JSON.parse(stdout)).toMatchObject({ seed, mutant: null, findings: [] })
})

test('detection --generator 3 prints seeds that the storm command reproduces with that generator', async () => {
  await run('detection', 'publish-subscribe', '--seeds', '1', '--generator', '3')
  expect(stdout).toContain('`faultline test PROTOCOL --mutant BUG --seed SEED --generator 3`')
  const rows = [...stdout.matchAll(/^\| `(.+?)` \|.*?\|.*?\| (.*?) \|/gm)].slice(0, 3)
  expect(rows).toHaveLength(3)
  for (const [, mutant, catches] of rows) {
    stdout = ''
    await run('storm', 'publish-subscribe', '1', '--mutant', mutant!, '--generator', '3')
    const checksIn = (text: string, pattern: RegExp) =>
      new Set([...text.matchAll(pattern)].map(([, check]) => check))
    expect(checksIn(stdout, /, seed 1: ([\w-]+):/g)).toEqual(checksIn(catches!, /([\w-]+) \(1\)/g))
  }
})

test('the storm command prints its schedule and its violations as text', async () => {
  expect(await run('storm', 'raft', '11', '--mutant', 'reuses-read-ids')).toBe(2)
  expect(stdout).toContain('  0.392–0.577 s  Crash (a minority)\n')
  expect(stdout).toContain('R13: n2 served a read at index 20')
  expect(stdout).not.toMatch(/[{}"]/)
})

test.runIf(isSoak)(
  'a campaign with generator 3 finds a bug that needs quick restarts, and its run command repeats it',
  async () => {
    const file = join(scratchFolder(), 'read-ids.json')
    const experiment = {
      name: 'Read ids',
      protocol: 'raft',
      nodes: 3,
      durationSeconds: 4,
      mutant: 'reuses-read-ids',
      config: { followerReads: true, read: 'readIndex' },
      workload: { clients: 6, ratePerSecond: 80, policy: { balance: 'round-robin' } },
    }
    writeFileSync(file, JSON.stringify(experiment))
    expect(await run('campaign', file, '--generator', '3', '--seeds', '4', '--json')).toBe(2)
    const { groups } = JSON.parse(stdout) as { groups: { check: string; sentence: string; open: string }[] }
    const { sentence, open } = groups.find(({ check }) => check === 'R13')!
    stdout = ''
    expect(await run(...open.split(' ').slice(1), '--json')).toBe(2)
    expect(stdout).toContain(sentence)
  },
)

test('--workload list-append is accepted, and appears in the printed replay command', async () => {
  expect(await run('storms', 'raft', '--seeds', '2', '--workload', 'list-append', '--json')).toBe(0)
  stdout = ''
  const stormArgs = ['raft', '3', '--mutant', 'answers-reads-locally', '--workload', 'list-append']
  expect(await run('storm', ...stormArgs)).toBe(2)
  expect(stdout).toContain(`faultline storm ${stormArgs.join(' ')}`)
})

test.runIf(isSoak)('detection --out overwrites an earlier detection table, but no other file', async () => {
  const table = join(scratchFolder(), 'detection.md')
  const write = (): Promise<number> => run('detection', 'two-phase-commit', '--seeds', '1', '--out', table)
  await write()
  expect(readFileSync(table, 'utf8')).toContain('## two-phase-commit')
  expect(await write()).not.toBe(1)
  writeFileSync(table, 'my notes')
  expect(await write()).toBe(1)
  expect(readFileSync(table, 'utf8')).toBe('my notes')
  expect(stderr).toContain('is not a detection table')
})

test.each([
  [['storms', 'rafft'], '"rafft" does not exist'],
  [['storms', 'raft', '--seeds', '0'], '--seeds: "0" is not a number of seeds'],
  [['storms', 'raft', '--generator', '99'], '--generator: "99" does not exist'],
  [['storm', 'raft', '-1'], 'seed: -1 is out of range'],
  [['storm', 'raft', '1.5'], 'seed: 1.5 is out of range'],
  [['storm', 'raft', '1', '--mutant', 'nobody'], 'mutant: "nobody" does not exist in raft'],
  [
    ['storms', 'dynamo', '--workload', 'list-append'],
    'workload: "list-append" is not supported by these protocols, expected one of ',
  ],
])('%j is refused', async (parameters, message) => {
  expect(await run(...parameters)).toBe(1)
  expect(stderr).toContain(message)
})
