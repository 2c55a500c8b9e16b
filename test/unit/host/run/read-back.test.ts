import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { withoutEnd } from '../../../../src/core/experiment/sandbox.ts'
import { dataAnswer } from '../../../../src/core/narrative/result/data-answer.ts'
import { summaryOf } from '../../../../src/host/recording/recorded-run.ts'
import { measureRun, withDeadline } from '../../../../src/host/recording/remeasure.ts'
import { readRunFile, writeRunFile } from '../../../../src/host/recording/run-file.ts'
import { runLines } from '../../../../src/host/run-store/run-lines.ts'
import { answerOf, cutsOf, destroyAll, finishedRun, killedRun, notReadBack, wipeAll } from '../ended-run.ts'
import { scratchFolder } from '../scratch-folder.ts'
import { asChecked, runExperiment } from '../traced-run.ts'

test.each(['kv', 'bank'] as const)(
  'a healthy %s run that is killed says Yes only after its last final read, under any deadline',
  async (kind) => {
    const run = await finishedRun('raft', [], { kind })
    for (const count of [cutsOf(run)[0]!, cutsOf(run).at(-1)!]) {
      const file = killedRun(run, count)
      expect(answerOf(file.record)).toBe(notReadBack)
      expect(answerOf(withDeadline(file, 777).record)).toBe(notReadBack)
      expect(file.record.measures.consistency.lostWrites).toBeNull()
    }
    expect(answerOf(killedRun(run, run.events.length).record)).toMatch(/^Yes/)
  },
)

test('a loss that only Finish would show is unknown in the list and the terminal, and the verdicts stay', async () => {
  const run = await finishedRun('sharding', [wipeAll])
  expect(answerOf(run)).toMatch(/^No, .* lost/)
  const { record, trace } = killedRun(run, cutsOf(run)[0]!)
  expect(summaryOf(record, trace.length, trace)).toMatchObject({
    answer: 'unknown',
    data: 'unknown',
    headline: { en: expect.stringContaining('not read back') },
  })
  expect(runLines(asChecked({ ...record, events: [...trace] }), 'en')[1]).toContain(notReadBack)
  const experiment = withoutEnd(run.experiment)
  const soFar = checkRun(experiment, trace, { isUnfinished: true })
  expect(dataAnswer({ experiment, ...soFar, narratedEvents: [], isUnfinished: true }).state).toBe('safe')
  expect(answerOf(killedRun(run, cutsOf(run).at(-1)!).record)).toMatch(/^No, .* lost/)
})

test('Paxos without a node for its last proposals is unknown, also if it was stored without that finding', async () => {
  const run = await finishedRun('paxos', [destroyAll])
  const path = join(scratchFolder(), 'old.faultline')
  writeRunFile(path, { ...run, measures: measureRun(run.experiment, run.events) })
  expect([run, readRunFile(path)].map(answerOf)).toEqual([notReadBack, notReadBack])
})

test.each([
  ['k1', 'Yes, 0 writes lost.'],
  ['k100', notReadBack],
])('if the final reads run out of time, a write to %s gives "%s"', async (key, answer) => {
  const { experiment } = await finishedRun('raft', [], { kind: 'kv', keys: 1, clients: 1 })
  const run = await runExperiment(
    {
      ...experiment,
      workload: { ...experiment.workload, keys: 100, mix: { read: 100, write: 0, cas: 0 } },
      deeds: [{ kind: 'ask', client: 'c1', operation: { f: 'write', key, value: 7 }, atMs: 1_000 }],
    },
    { skipsBlame: true },
  )
  const events = run.events.slice(0, cutsOf(run)[10])
  expect(answerOf({ ...run, ...checkRun(run.experiment, events) })).toBe(answer)
})

test('a write that only an isolated primary had is lost after Finish, and unknown without it', async () => {
  const { experiment } = await finishedRun('primary-backup', [])
  const operation = { f: 'write', key: 'y', value: 7 } as const
  const run = await runExperiment(
    {
      ...experiment,
      config: { ...experiment.config, mode: 'asynchronous', failover: 'automatic' },
      faults: [
        { kind: 'partition', shape: 'isolate', target: 'n2', atMs: 700, untilMs: null },
        { kind: 'crash', target: 'n2', atMs: 750, untilMs: null },
      ],
      deeds: [
        { kind: 'traffic', ratePerSecond: 0, atMs: 500 },
        { kind: 'ask', client: 'c1', operation, byUser: true, atMs: 710 },
      ],
    },
    { skipsBlame: true },
  )
  expect([run, killedRun(run, cutsOf(run)[0]!).record].map(answerOf)).toEqual([
    'No, at least 1 write lost.',
    notReadBack,
  ])
})
