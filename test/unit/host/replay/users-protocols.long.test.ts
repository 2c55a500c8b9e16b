import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { continuedSandbox } from '../../../../src/host/branch/continue-run.ts'
import { readLab, stepOf } from '../../../../src/host/labs/labs.ts'
import { openRunFile } from '../../../../src/host/recording/run-file.ts'
import { runSnapshot } from '../../../../src/host/replay/run-snapshot.ts'
import { runExperiment, saveAs } from '../../../../src/host/run/run-experiment.ts'
import { scratchFolder } from '../scratch-folder.ts'

const lab = readLab('resources/labs/several-machines/lab.json')

test.each([
  { workload: 'custom', step: 'capacity', up: [false, true] },
  { workload: 'register', step: 'alone', up: [true] },
])(
  "the past of a user's protocol with a $workload workload can be seen and continued",
  async ({ workload, step, up }) => {
    const { experiment } = stepOf(lab, step, ['experiment'])
    expect(experiment.workload.kind).toBe(workload)
    const dataFolder = scratchFolder()
    const path = join(dataFolder, 'run')
    await runExperiment(
      { ...experiment, driver: 'simulated', durationSeconds: 1.5 },
      { output: saveAs(() => path), skipsBlame: true },
    )
    const file = openRunFile(path)
    onTestFinished(() => file.close())

    const { nodes } = await runSnapshot(file, 1_200_000, { path, dataFolder })
    expect(nodes.map((node) => node.up)).toEqual(up)
    expect(await continuedSandbox(file, { atUs: 1_200_000 })).toMatchObject({
      experiment: { protocol: experiment.protocol },
    })
  },
)
