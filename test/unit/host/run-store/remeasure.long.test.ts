import { join } from 'node:path'
import { expect, test } from 'vitest'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { withDeadline } from '../../../../src/host/recording/remeasure.ts'
import { openRunFile, writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { runExperiment } from '../traced-run.ts'

test('another deadline keeps the blame for damaged data, which does not depend on it', async () => {
  const experiment = validExperiment({
    ...{ name: 'Split', protocol: 'primary-backup', driver: 'simulated', durationSeconds: 1.5 },
    config: { mode: 'asynchronous' },
    workload: { kind: 'set' },
    faults: [
      { kind: 'partition', shape: 'isolate', target: 'leader', clients: 'home', atMs: 500, untilMs: 1200 },
    ],
  })
  const path = join(scratchFolder(), 'run.faultline')
  writeRunFile(path, await runExperiment(experiment, {}))
  const file = openRunFile(path, 'trusting')
  const { measures } = withDeadline(file, 777).record
  file.close()
  expect(measures).toMatchObject({ deadlineMs: 777, dataBlame: { method: 'rerun', sets: [['f1']] } })
})
