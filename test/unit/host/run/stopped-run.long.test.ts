import { join } from 'node:path'
import { expect, test } from 'vitest'
import { plannedExperiment, stopOf } from '../../../../src/core/experiment/stopped-run.ts'
import { durationSecondsMax } from '../../../../src/core/model/settings/run-length.ts'
import { branchRun } from '../../../../src/host/branch/branch.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import { summaryOf, type RecordedRun } from '../../../../src/host/recording/recorded-run.ts'
import { openRunFile, readRunFile, writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { unformattedIn, viewsOf } from '../../report/every-view.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { runExperiment } from '../traced-run.ts'

const experiment = validExperiment({
  ...{ name: 'Two crashes', protocol: 'raft', nodes: 3, driver: 'simulated', durationSeconds: 3 },
  faults: [1000, 2000].map((atMs) => ({ kind: 'crash', target: 'leader', atMs, untilMs: atMs + 500 })),
})

function saved(run: RecordedRun): string {
  const path = join(scratchFolder(), 'run.faultline')
  writeRunFile(path, run)
  return path
}

test('a stopped run says so in every view, and its file keeps the whole experiment', async () => {
  const run = readRunFile(saved(await runExperiment(experiment, { shouldFinish: () => true })))
  expect(plannedExperiment(run)).toEqual(experiment)
  const { terminal, markdown, html } = viewsOf(run, 'en')
  const [label] = summaryOf(run, 0, run.events).labels!
  for (const text of [terminal, markdown, html, label!.text.en])
    expect(text).toMatch(/Stopped at 0\.\d+ of 3 s, before 2 faults\./)
  expect(markdown).toContain('"durationSeconds": 3,')
  // After Ctrl+C, the run keeps its whole experiment, but no repetition gives its fingerprint.
  const interrupted = { ...run, experiment, plannedSeconds: undefined, fingerprint: 'interrupted' }
  for (const text of [markdown, viewsOf(interrupted, 'en').markdown]) {
    expect(text).toContain('That runs the whole experiment')
    expect(text).not.toContain('give the same run')
  }
})

test('a branch of a stopped run is as long as that run', async () => {
  const stopped = await runExperiment({ ...experiment, durationSeconds: 1.5 })
  const file = openRunFile(saved({ ...stopped, plannedSeconds: 3 }))
  const { record } = await branchRun(file, 0, {}).finally(() => file.close())
  expect(record.fingerprint).toBe(stopped.fingerprint)
})

test.each([
  [0.001, 3, 'Stopped at 0.001 of 3 s, before 2 faults.'],
  [0.035299151, undefined, 'Stopped at 0.035 s, before 2 faults.'],
])(
  'a run of %f s opens, with the planned length %s or, as in 0.4.0, without it',
  async (durationSeconds, plannedSeconds, text) => {
    const run = readRunFile(
      saved({ ...(await runExperiment({ ...experiment, durationSeconds })), plannedSeconds }),
    )
    expect(run.experiment.durationSeconds).toBe(durationSeconds)
    expect(() => validExperiment(plannedExperiment(run))).not.toThrow()
    const views = viewsOf(run, 'en')
    expect(views.terminal).toContain(text)
    for (const view of Object.values(views))
      expect([unformattedIn(view), view.match(/NaN|undefined|Infinity/)]).toEqual([[], null])
  },
)

test('a sandbox and a run that reached its end were not stopped', () => {
  expect(stopOf({ ...experiment, durationSeconds: durationSecondsMax }, experiment)).toEqual({})
  expect(stopOf(experiment, experiment)).toEqual({})
})
