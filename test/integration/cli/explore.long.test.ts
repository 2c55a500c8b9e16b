import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { runExperiment } from '../../unit/host/traced-run.ts'
import type { ExplorationJson } from '../../../src/host/debug/explore.ts'
import { readRunFile, writeRunFile } from '../../../src/host/recording/run-file.ts'
import { runCommandLine } from '../../bundle.ts'
import { figure8 } from '../../unit/simulator/figure-8.ts'
import { isSoak } from '../../soak.ts'

let folder: string
let printed = { out: '', err: '' }
const file = (name: string): string => join(folder, `${name}.faultline`)
const terminal = {
  out: (text: string) => void (printed.out += text),
  tell: (text: string) => void (printed.err += text),
  isInteractive: false,
}
const explore = (name: string, ...args: string[]): Promise<number> =>
  runCommandLine(['explore', file(name), ...args], terminal)

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-explore-'))
  const run = await runExperiment(figure8)
  writeRunFile(file('run'), run)
  writeRunFile(file('live'), { ...run, experiment: { ...run.experiment, driver: 'live' } })
  const byzantineFault = {
    kind: 'byzantine',
    target: 'n4',
    behaviour: 'lie',
    atMs: 1000,
    untilMs: 1500,
  } as const
  writeRunFile(file('betrayed'), { ...run, experiment: { ...run.experiment, faults: [byzantineFault] } })
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))
beforeEach(() => void (printed = { out: '', err: '' }))

test('explore exits 2 and lists the steps to a reachable violation', async () => {
  expect(await explore('run', '--at', '2.44', '--steps', '8', '--json')).toBe(2)
  const { states, depth, violation } = JSON.parse(printed.out) as ExplorationJson
  expect(states).toBeGreaterThan(100)
  expect(depth).toBeLessThanOrEqual(8)
  expect(violation).toMatchObject({ check: 'R4', rule: 'RAFT-9' })
  expect(violation!.steps.length).toBeLessThanOrEqual(8)
  expect(violation!.steps.at(-1)!.then).toEqual(['n2 is elected leader for term 7'])
})

test.runIf(isSoak)(
  'explore --out saves the counterexample as a reproducible run that violates the same rule',
  async () => {
    expect(await explore('run', '--at', '2.44', '--steps', '8', '--out', file('found'))).toBe(2)
    const { verdicts, parent, experiment } = readRunFile(file('found'))
    const violated = verdicts.filter(({ answer }) => answer === 'illegal').map(({ check }) => check)
    expect(violated).toEqual(expect.arrayContaining(['R4', 'R6']))
    expect(verdicts.find(({ check }) => check === 'R4')!.atUs).toBeLessThan(2_460_000)
    expect(parent).toMatchObject({ atUs: 2_440_000 })
    expect((await runExperiment(experiment)).fingerprint).toBe(readRunFile(file('found')).fingerprint)
  },
)

test('explore exits 0 if no violation is reachable, and 3 if time runs out', async () => {
  expect(await explore('run', '--at', '2.44', '--steps', '3', '--json')).toBe(0)
  expect(JSON.parse(printed.out)).toMatchObject({ depth: 3, violation: null })
  expect(await explore('run', '--at', '2.44', '--steps', '12', '--timeout', '0')).toBe(3)
})

test('explore rejects a live run, an out-of-range time or depth, and a time with a Byzantine node', async () => {
  const expectRejected = async (message: string, name: string, at: string, steps = '3'): Promise<void> => {
    printed.err = ''
    expect(await explore(name, '--at', at, '--steps', steps)).toBe(1)
    expect(printed.err).toContain(message)
  }
  await expectRejected('expected a simulated run', 'live', '1')
  await expectRejected('99 s is outside this run', 'run', '99')
  await expectRejected('steps: 0 is out of range, expected a whole number from 1 to 30', 'run', '1', '0')
  await expectRejected('steps: 1000000 is out of range', 'run', '1', '1000000')
  await expectRejected('At 1.2 s a node is Byzantine', 'betrayed', '1.2')
})
