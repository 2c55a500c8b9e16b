import { describe, expect, test } from 'vitest'
import { budgetOf } from '../../../src/core/experiment/all-faults.ts'
import type { ExperimentFile } from '../../../src/core/experiment/experiment-file.ts'
import { livenessOf } from '../../../src/core/experiment/budget/liveness.ts'
import type { Fault } from '../../../src/core/model/fault.ts'
import { overallAnswer } from '../../../src/core/report/document.ts'
import { reportedBudget } from '../../../src/core/report/budget-text.ts'
import { runExperiment } from '../host/traced-run.ts'
import { seedResult } from '../../../src/host/campaigns/seed-result.ts'
import { shrinkRun } from '../../../src/host/debug/shrink.ts'
import { buildExperiment, stallingPaxos } from './budget-fixtures.ts'

const run = (file: Partial<ExperimentFile>): ReturnType<typeof runExperiment> =>
  runExperiment(buildExperiment(file))
const delay = (meanMs: number): Fault => ({
  kind: 'delay',
  links: 'all',
  meanMs,
  jitterMs: 0,
  atMs: 1000,
  untilMs: null,
})

describe('a stall within the fault model', () => {
  test.each([{}, { budget: 'beyond-fault-model' }] as const)(
    'is reported without failing the run with %j',
    async (budget) => {
      const stalled = await run({ ...stallingPaxos, ...budget })
      expect(overallAnswer(stalled.verdicts)).toBe('ok')
      expect(livenessOf(stalled)).toMatchObject({ answer: 'illegal', promised: false })
    },
  )

  test('fails a run and a campaign seed that have a fault budget, but only with the injected bug', async () => {
    const file = { ...stallingPaxos, budget: 'must-survive' } as const
    const stalled = await run(file)
    expect(overallAnswer(stalled.verdicts)).toBe('illegal')
    expect(reportedBudget(stalled, 'en').kept).toBe(false)
    expect(seedResult(buildExperiment(file))).toMatchObject({
      answer: 'illegal',
      violations: [{ check: 'liveness' }],
    })
    expect(livenessOf(await run({ ...file, mutant: null })).answer).toBe('ok')
  })

  test('shrinks to the crash that causes it', async () => {
    const faults = [...stallingPaxos.faults, delay(1)]
    const shrunk = await shrinkRun(await run({ ...stallingPaxos, faults, budget: 'must-survive' }))
    const smallest = shrunk.run.record
    expect(smallest.experiment.faults.map(({ kind }) => kind)).toEqual(['crash'])
    expect(smallest.verdicts.at(-1)).toMatchObject({ check: 'liveness', answer: 'illegal' })
  })
})

test('responses that miss the deadline still count as progress', async () => {
  const slow = await run({ faults: [delay(10)], deadlineMs: 5, durationSeconds: 6, budget: 'must-survive' })
  expect(slow.measures.lostMs).toBeGreaterThan(budgetOf(slow.experiment).pauseMsMax!)
  expect(livenessOf(slow).answer).toBe('ok')
})

test.each<Partial<ExperimentFile>>([
  { durationSeconds: 3, faults: [{ kind: 'crash', target: 'majority', atMs: 100, untilMs: null }] },
  { durationSeconds: 0.1 },
  { durationSeconds: 1, workload: { ratePerSecond: 0.1 } },
])('a run that never serves does not pass: %j', async (file) => {
  const unserved = await run(file)
  expect(livenessOf(unserved).answer).toBe('unknown')
  expect(reportedBudget(unserved, 'en').text).not.toContain('never stopped')
})

test('the pause bound accounts for link latency, loss, think time and the client policy', () => {
  const bound = (file: Partial<ExperimentFile>): number | undefined =>
    budgetOf(buildExperiment(file)).pauseMsMax
  const base = bound({})!
  // An election and a write take at least three round trips.
  expect(bound({ faults: [delay(20)] })).toBeGreaterThanOrEqual(base + 6 * 20)
  const loss: Fault = { kind: 'loss', links: 'all', probability: 0.05, atMs: 0, untilMs: null }
  expect(bound({ faults: [loss] })).toBeGreaterThan(base + 4 * 500)
  expect(bound({ workload: { clients: 1, ratePerSecond: 0.1 } })).toBeGreaterThan(10_000)
  expect(bound({ workload: { policy: { timeout: 'adaptive', giveUpMs: 9000 } } })).toBeGreaterThan(9000)
  expect(bound({ workload: { policy: { retries: 0 } } })).toBeUndefined()
})
