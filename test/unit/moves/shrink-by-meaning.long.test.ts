import { expect, test } from 'vitest'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import { shrinkRun } from '../../../src/host/debug/shrink.ts'
import { Sandbox } from './played-sandbox.ts'

test('a live run is shrunk by the meaning of its moves, since the simulator gives it other roles and times', async () => {
  const sandbox = new Sandbox('three-phase-commit').wait(500)
  sandbox.pauseWhen('preCommitOnDisk')
  sandbox.partition(['n1'])
  const { experiment, moveRows } = sandbox.wait(2000).finish()
  const { verdicts, measures } = checkExperiment(experiment)
  // As if the moment had come much later on the real clock, and at another point of the protocol.
  const atMs = 1000 * experiment.durationSeconds - 1
  const faults = experiment.faults.with(1, { ...experiment.faults[1]!, atMs })
  const live = {
    ...experiment,
    faults,
    durationSeconds: experiment.durationSeconds + 2,
    driver: 'live',
  } as const
  const rows = moveRows.map((row) =>
    row.kind === 'fault' && row.isManual ? { ...row, action: faults[1]! } : row,
  )
  const { run } = await shrinkRun({ id: undefined, experiment: live, moveRows: rows, verdicts, measures })
  expect(run.record.verdicts.some(({ answer }) => answer === 'illegal')).toBe(true)
})
