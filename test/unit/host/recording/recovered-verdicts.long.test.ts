import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { Experiment } from '../../../../src/core/experiment/experiment.ts'
import { checkRun } from '../../../../src/core/experiment/run-checker.ts'
import { sandboxOf, textbookCluster } from '../../../../src/core/experiment/sandbox.ts'
import type { Verdict } from '../../../../src/core/model/verdict.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { runSimulated } from '../../../../src/drivers/simulated/run-simulated.ts'
import { recoverRun } from '../../../../src/host/recording/recovered-run.ts'
import { readRunFile, RunFileWriter } from '../../../../src/host/recording/run-file.ts'
import { newRunHead } from '../../../../src/host/run/run-experiment.ts'
import { scratchFolder } from '../scratch-folder.ts'

function recoveredVerdicts(events: readonly TraceEvent[]): readonly Verdict[] {
  const [journal, path] = ['journal', 'run.faultline'].map((name) => join(scratchFolder(), name))
  const file = RunFileWriter.begin(journal, newRunHead(experiment))
  file.append(events)
  file.flush()
  file.close()
  recoverRun(journal, path, () => undefined)
  return readRunFile(path).verdicts
}

function splitCluster(): Experiment {
  const sandbox = sandboxOf(textbookCluster('dynamo'))
  const ask = (atMs: number, client: string, operation: object) => ({ kind: 'ask', atMs, client, operation })
  const groups = [
    ['n1', 'n4'],
    ['n2', 'n3', 'n5'],
  ]
  return {
    ...sandbox,
    name: 'Split',
    driver: 'simulated',
    durationSeconds: 4,
    faults: [{ kind: 'partition', shape: 'groups', groups, clients: 'home', atMs: 100, untilMs: null }],
    deeds: [
      { kind: 'traffic', ratePerSecond: 0, atMs: 0 },
      ask(500, 'c1', { f: 'write', key: 'k1', value: 7 }),
      ...['c1', 'c2', 'c3'].map((client) => ask(2_000, client, { f: 'read', key: 'k1' })),
    ],
  }
}

const experiment = splitCluster()
const trace: TraceEvent[] = []
await runSimulated(experiment, { take: (events) => void trace.push(...events) }, {})

test('a run that is interrupted during a partition has a stale read, but no replicas that failed to converge', () => {
  const verdicts = recoveredVerdicts(trace.filter(({ timeUs }) => timeUs < 3_500_000))
  expect(verdicts.filter(({ answer }) => answer === 'illegal').map(({ check }) => check)).toEqual([
    'linearizable',
  ])
  expect(verdicts.filter(({ isPending }) => isPending)).toEqual([])
})

test('a run that is interrupted after its final reads has the verdicts of the finished run', () => {
  const { verdicts } = checkRun(experiment, trace)
  expect(verdicts.map(({ answer }) => answer)).toContain('illegal')
  expect(recoveredVerdicts(trace)).toEqual(verdicts)
})

test('a run that is interrupted between its final reads leaves the checks that need them undecided', () => {
  const finalEvents = trace.filter((event) => event.timeUs >= 4_000_000 && 'op' in event)
  expect(finalEvents.length).toBeGreaterThanOrEqual(6)
  for (const { seq } of finalEvents)
    expect(recoveredVerdicts(trace.slice(0, seq - 1)).map(({ sentence }) => sentence.key)).toContain(
      'check.interrupted',
    )
})
