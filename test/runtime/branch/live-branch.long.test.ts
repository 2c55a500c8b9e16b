import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { branchRun } from '../../../src/host/branch/branch.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { replay } from '../../../src/host/replay/replay.ts'
import { runExperiment, traced } from '../../unit/host/traced-run.ts'
import { openRunFile, writeRunFile, type RunFile } from '../../../src/host/recording/run-file.ts'
import { useBundledThreads } from '../bundled-threads.ts'

useBundledThreads()

let folder: string
let live: RunFile

const experiment: Experiment = validExperiment({
  name: 'live, with a crash',
  protocol: 'raft',
  driver: 'live',
  durationSeconds: 3,
  workload: { ratePerSecond: 200 },
  faults: [{ kind: 'crash', target: 'leader', atMs: 2000, untilMs: 2800 }],
})

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'faultline-live-branch-'))
  const path = join(folder, 'live.faultline')
  writeRunFile(path, await runExperiment(experiment))
  live = openRunFile(path)
})
afterAll(() => {
  live.close()
  rmSync(folder, { recursive: true, force: true })
})

test('a branch of a live run restarts the node whose crash it heals', async () => {
  const branch = await traced((options) => branchRun(live, 2_500_000, { heals: ['f1'] }, options))
  expect(branch.events.filter(({ kind }) => kind === 'healed')).toMatchObject([{ timeUs: 2_500_000 }])
  expect(branch.events.findLast(({ kind }) => kind === 'started')!.timeUs).toBeLessThan(2_800_000)
})

test('a live run branched in virtual time without its crash passes all checks, and can be replayed and branched again', async () => {
  const branch = await traced((options) => branchRun(live, 1_500_000, { faults: [] }, options))
  expect(branch.verdicts.filter(({ answer }) => answer !== 'ok')).toEqual([])
  expect(branch.events.some((event) => event.kind === 'crashed')).toBe(false)
  const prefix = branch.events.filter(({ timeUs }) => timeUs < 1_500_000)
  expect(prefix).toEqual(live.events(0, prefix.length))
  const after = branch.events.filter((event) => event.kind === 'completed' && event.timeUs > 1_500_000)
  expect(
    after.filter((event) => event.kind === 'completed' && event.outcome === 'ok').length,
  ).toBeGreaterThan(100)

  const path = join(folder, 'branch.faultline')
  writeRunFile(path, branch)
  const file = openRunFile(path)
  expect(await replay(file, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
  // The branch can be branched again, on either side of where it left the live run.
  const crash = { kind: 'crash', target: 'n1', atMs: 2200, untilMs: 2600 } as const
  for (const atUs of [1_000_000, 2_000_000]) {
    const second = await traced((options) => branchRun(file, atUs, { faults: [crash] }, options))
    expect(second.verdicts.filter(({ answer }) => answer !== 'ok')).toEqual([])
    expect(second.events.some((event) => event.kind === 'crashed' && event.node === 'n1')).toBe(true)
    expect(second.parent).toMatchObject({ atUs, liveUs: Math.min(atUs, 1_500_000) })
    writeRunFile(join(folder, 'second.faultline'), second)
    const again = openRunFile(join(folder, 'second.faultline'))
    expect(await replay(again, 1, 'en', {})).toMatchObject({ equal: true, firstDifference: null })
    again.close()
  }
  file.close()
})

test('a branch in the format of 0.6.0, without segments, replays', async () => {
  const branch = await traced((options) => branchRun(live, 1_900_000, {}, { ...options, skipsBlame: true }))
  const { segments: _, ...parent } = branch.parent!
  const path = join(folder, 'released.faultline')
  writeRunFile(path, { ...branch, parent })
  const file = openRunFile(path)
  expect((await replay(file, 1, 'en', {})).firstDifference).toBeNull()
  file.close()
})
