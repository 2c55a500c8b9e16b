import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import type { WorkloadId } from '../../../src/core/model/operation.ts'
import { dataAnswer } from '../../../src/core/narrative/result/data-answer.ts'
import { validityFold } from '../../../src/core/protocol/_user-code/code-validity.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { idleRatePerSecond } from '../../../src/core/workload/client-timing.ts'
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
