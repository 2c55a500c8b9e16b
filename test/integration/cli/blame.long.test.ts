import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Disruption } from '../../../src/core/model/results/disruption.ts'
import type { ResultText } from '../../../src/core/narrative/result/result-text.ts'
import { runExperiment, saveAs } from '../../../src/host/run/run-experiment.ts'
import { readRunFile } from '../../../src/host/recording/run-file.ts'
import { faultlineJson } from '../../bundle.ts'
import { experimentFile } from '../../unit/experiment/experiment-file.ts'
import { scratchFolder } from '../../unit/host/scratch-folder.ts'

const json = faultlineJson<{ disruptions: Disruption[]; result: ResultText }>

test('the JSON of a run and its saved report have the same blame', async () => {
  const [source, out] = ['a.json', 'a.faultline'].map((name) => join(scratchFolder(), name))
  writeFileSync(source!, JSON.stringify(experimentFile('view-service-down')))
  const { disruptions } = await json('run', source!, '--json', '--out', out!)
  expect(disruptions[0]!.blame).toMatchObject({ method: 'rerun', sets: [['f1', 'f2']] })
  expect((await json('report', out!, '--format', 'json')).disruptions).toEqual(disruptions)
})

test("a user's protocol is blamed by re-running", async () => {
  const faults = [
    { kind: 'crash', target: 'n1', atMs: 500, untilMs: 2_500 },
    { kind: 'duplicate', links: 'all', probability: 0.1, atMs: 900, untilMs: 2_500 },
    { kind: 'crash', target: 'n2', atMs: 1_000, untilMs: 2_500 },
  ]
  const settings = ['--set', 'nodes=3', '--set', `faults=${JSON.stringify(faults)}`]
  const { result } = await json('run', 'resources/protocols/abd.ts', '--duration', '3', ...settings, '--json')
  expect(result.why).toMatchObject({ state: 'together', faults: ['f1', 'f3'] })
})

test('a run that is interrupted during its re-runs is saved whole, with inferred blame', async () => {
  const path = join(scratchFolder(), 'a.faultline')
  const stop = new AbortController()
  // The signal is read once after the checks, and then before each re-run.
  let readsAfterChecks = -Infinity
  Object.defineProperty(stop.signal, 'aborted', { get: () => ++readsAfterChecks > 1 })
  const { record } = await runExperiment(experimentFile('view-service-down'), {
    output: saveAs(() => path),
    signal: stop.signal,
    onProgress({ phase }) {
      if (phase === 'checking') readsAfterChecks = 0
    },
  })
  const saved = readRunFile(path)
  expect(saved.fingerprint).toBe(record.fingerprint)
  expect(saved.measures.disruptions[0]!.blame).toEqual({
    method: 'inferred',
    sets: [['f2']],
    reason: 'interrupted',
  })
})
