import { join } from 'node:path'
import { expect, test } from 'vitest'
import { branchRun } from '../../../../src/host/branch/branch.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { openRunFile, writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { runExperiment } from '../traced-run.ts'

/** The fault is listed first and begins second, so its id is f2. */
const withFault = (fault: object, untilMs: number | null) =>
  validExperiment({
    ...{ name: 'Healed', protocol: 'raft', nodes: 3, driver: 'simulated', durationSeconds: 1.2 },
    faults: [
      { ...fault, atMs: 400, untilMs },
      { kind: 'pause', target: 'n3', atMs: 100, untilMs: 200 },
      { kind: 'pause', target: 'n3', atMs: 900, untilMs: 1000 },
    ],
  })

async function branch(fault: object, heals: string[]) {
  const path = join(scratchFolder(), 'run.faultline')
  writeRunFile(path, await runExperiment(withFault(fault, null)))
  const file = openRunFile(path)
  return branchRun(file, 700_000, { heals }).finally(() => file.close())
}

test.each([
  { kind: 'crash', target: 'leader' },
  { kind: 'partition', shape: 'halves' },
  { kind: 'loss', links: 'all', probability: 0.3 },
  { kind: 'rolling-restart', target: 'all', downMs: 100, gapMs: 100 },
])('a branch that heals $kind is the run in which it was scheduled to end then', async (fault) => {
  const { record } = await branch(fault, ['f2'])
  expect(record.fingerprint).toBe((await runExperiment(withFault(fault, 700))).fingerprint)
})

test.each(['f1', 'f3', 'f4'])('a branch cannot heal %s, which is not active', async (id) => {
  await expect(branch({ kind: 'crash', target: 'n1' }, [id])).rejects.toThrow(
    `heals[0]: no fault ${id} is active`,
  )
})
