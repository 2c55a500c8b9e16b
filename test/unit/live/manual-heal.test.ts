import { expect, onTestFinished, test, vi } from 'vitest'
import type { DriverFrame } from '../../../src/drivers/driver.ts'
import { LiveRun } from '../../../src/drivers/live/live-run.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { pass, quietLedger, replaceThreads } from './one-thread-cluster.ts'

test('a fault that is healed by hand ends at that time in the live run’s experiment', async () => {
  const path = scratchFolder()
  replaceThreads(quietLedger)
  const experiment = validExperiment({ name: 'Healed', protocol: 'raft', driver: 'live', nodes: 3 })
  const frames: DriverFrame[] = []
  const listener = { onFrame: (frame: DriverFrame) => frames.push(frame), onEnd: vi.fn(), onFailure: vi.fn() }
  const run = await LiveRun.start(experiment, { path }, { take: vi.fn(), end: vi.fn() }, listener)
  onTestFinished(() => run.stop())
  await pass(10)
  const id = await run.inject({ kind: 'pause', target: 'n1', atMs: 0, untilMs: null })
  await pass(60)
  expect(frames.at(-1)!.experiment.faults).toMatchObject([{ kind: 'pause', untilMs: null }])
  await run.heal(id)
  await pass(40)
  expect(frames.at(-1)!.experiment.faults).toMatchObject([
    { kind: 'pause', untilMs: expect.closeTo(70, -0.5) },
  ])
})
