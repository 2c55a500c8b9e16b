import { join } from 'node:path'
import { describe, expect, onTestFinished, test } from 'vitest'
import { forSettings } from '../../../src/cli/run/experiment-source.ts'
import { checkExperiment } from '../../../src/core/experiment/check-experiment.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import type { WorkloadId } from '../../../src/core/model/operation.ts'
import { dataAnswer } from '../../../src/core/narrative/result/data-answer.ts'
import { validityFold } from '../../../src/core/protocol/_user-code/code-validity.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { idleRatePerSecond } from '../../../src/core/workload/client-timing.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'
import { parseLab } from '../../../src/host/labs/files/lab-file.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { replay } from '../../../src/host/replay/replay.ts'
import { openRunFile, readRunFile, writeRunFile } from '../../../src/host/recording/run-file.ts'
import { textbookCluster } from '../../../src/core/experiment/sandbox.ts'
import { sandboxRun } from '../experiment/sandbox-run.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { runExperiment } from '../host/traced-run.ts'
import { typedOperation } from './typed-operation.ts'

const storedRun = 'test/inputs/compatibility/own-key-0.6.0.faultline'

/** A cluster without traffic, to which the user sends these requests. */
function typing(protocol: string, kind: WorkloadId, ...texts: string[]): Experiment {
  const cluster = textbookCluster(protocol)
  const deeds = texts.map(
    (text) =>
      ({
        kind: 'ask',
        client: 'c1',
        operation: typedOperation(text, kind)!,
        byUser: true,
        atMs: 700,
      }) as const,
  )
  return {
    ...cluster,
    faults: [],
    workload: { ...cluster.workload, kind, ratePerSecond: idleRatePerSecond },
    deeds,
  }
}

test('the bank is safe during and after transfers of a fractional and a negative amount', () => {
  const deeds = [0.1, -500, 1].map((amount) => {
    const operation = { f: 'transfer', from: 'a1', to: 'a2', amount } as const
    return { kind: 'ask', client: 'c1', operation, byUser: true, atMs: 700 } as const
  })
  const { soFar, final } = sandboxRun({ ...typing('raft', 'bank'), deeds }, 1.5)
  expect([soFar.state, final.state]).toEqual(['safe', 'safe'])
})

test.each<[string, WorkloadId, string[]]>([
  ['raft', 'register', ['write y 1', 'read y']],
  ['primary-backup', 'kv', ['write y true', 'read y']],
  ['sharding', 'kv', ['write apple true', 'read apple']],
  ['publish-subscribe', 'log', ['append news hello', 'append news hello']],
])('the data of %s (%s) is safe during and after the requests %j', (protocol, kind, texts) => {
  const { soFar, final } = sandboxRun(typing(protocol, kind, ...texts), 1.5)
  expect([soFar.state, final.state]).toEqual(['safe', 'safe'])
})

test.each<[WorkloadId, string]>([
  ['register', 'write y 1'],
  ['set', 'add y 1'],
  ['list-append', 'append y 1'],
])('in the workload %s, "%s" is reported as lost after all disks were wiped', (kind, text) => {
  const faults = [{ kind: 'wipe', target: 'all', atMs: 1_200, untilMs: 1_300 }] as const
  expect(sandboxRun({ ...typing('raft', kind, text), faults }, 2).final).toMatchObject({
    state: 'lost',
    lostWrites: 1,
  })
})

describe('a scheduled write to a key that the workload never reads', () => {
  const scheduled = (changes: object = {}) =>
    validExperiment({
      name: 'One scheduled write',
      protocol: 'raft',
      nodes: 3,
      driver: 'simulated',
      durationSeconds: 2,
      deeds: [{ kind: 'ask', client: 'c1', operation: { f: 'write', key: 'own', value: 7 }, atMs: 1000 }],
      ...changes,
    })
  const stateOf = (experiment: Experiment) =>
    dataAnswer({ ...checkExperiment(experiment), narratedEvents: [] }).state

  test('is read back, and so is safe, or lost after all disks were wiped', () => {
    expect(stateOf(scheduled())).toBe('safe')
    const faults = [{ kind: 'wipe', target: 'all', atMs: 1_200, untilMs: 1_300 }]
    const quiet = { workload: { ratePerSecond: idleRatePerSecond, mix: { read: 1 } }, faults }
    expect(checkExperiment(scheduled(quiet)).measures.consistency.lostWrites).toBe(1)
  })

  test.each([1, 7])('keeps the fingerprint of 0.11.0 in format %i, and stays unknown', (format) => {
    expect(checkExperiment(scheduled({ format })).fingerprint).toBe('17ba6adf47debee0')
    expect(stateOf(scheduled({ format }))).toBe('unknown')
  })

  test('is read back if a setting adds it to a preset of an earlier format', () => {
    const presets = readPresets(() => undefined)
    const { experiment } = presets[0]!
    expect(forSettings(experiment, presets, ['deeds=[]'], {}).format).toBe(8)
    expect(forSettings(experiment, presets, ['nodes=3'], {})).toBe(experiment)
  })

  test.each([
    [10, 7],
    [11, 8],
  ])('has, in a lab of format %i, an experiment of format %i', (format, expected) => {
    const presets = readPresets(() => undefined)
    const en = { en: 'Text' }
    const steps = [{ protocol: 'raft' }, { preset: presets[0]!.id }].map((experiment, i) => ({
      kind: 'experiment',
      id: `run-${i}`,
      text: en,
      hint: en,
      experiment,
      checks: [{ kind: 'verdict', check: 'linearizable', answer: 'ok' }],
    }))
    const text = JSON.stringify({
      format,
      id: 'own',
      minutes: 1,
      title: en,
      belief: en,
      summary: en,
      keep: en,
      steps,
    })
    expect(parseLab(text, { presets, folder: null }).steps).toMatchObject(
      steps.map(() => ({ experiment: { format: expected } })),
    )
  })
})

test("a run of 0.6.0 with a user's key keeps its answer, a new one reads the key back, and both replay", async () => {
  const newRun = join(scratchFolder(), 'new.faultline')
  writeRunFile(newRun, await runExperiment(readRunFile(storedRun).experiment))
  const answers: string[] = []
  for (const path of [storedRun, newRun]) {
    const file = openRunFile(path)
    onTestFinished(() => file.close())
    expect(await replay(file, 1, 'en', {})).toMatchObject({ equal: true })
    answers.push(formatText(dataAnswer({ ...file.record, narratedEvents: [] }).lead, 'en'))
  }
  expect(answers).toEqual(['Unknown, 1 key not read back.', 'Yes, 0 writes lost.'])
})

test.each([
  ['write y [1]', [1], true],
  ['write y [1]', [2], false],
  ['cas y null 5', 5, true],
])("after %s in a user's protocol, the validity of a read of %j is %s", (text, value, isValid) => {
  const fold = validityFold('register', 1_000)
  const common = { process: 0, op: 1, seq: 1, timeUs: 0 }
  fold.observe({ ...common, kind: 'invoked', client: 'c1', operation: typedOperation(text, 'register')! })
  fold.observe({ ...common, kind: 'invoked', client: 'c2', operation: { f: 'read', key: 'y' } })
  const violation = fold.observe({
    ...common,
    kind: 'completed',
    client: 'c2',
    outcome: 'ok',
    value,
    reason: null,
  })
  expect(violation === null).toBe(isValid)
})
