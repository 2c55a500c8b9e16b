import { expect, test } from 'vitest'
import { findModel } from '../../src/tools/histories/core/check/history/model-choice.ts'
import { findUnsupportedOperation, checkRecordedHistory } from '../../src/core/check/history/check-history.ts'
import { checkTrace } from '../../src/core/check/run/check-trace.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { checkSetup, runSetup } from '../../src/core/experiment/run-setup.ts'
import { isTransactional } from '../../src/core/model/operation.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { renderEdn } from '../../src/core/report/edn.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { historyOf } from '../../src/core/trace/history.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { runStorm, stormSetup } from '../storm/storm.ts'
import { parseHistory } from '../tools/histories/unit/reading/read.ts'

const served = protocols.flatMap(({ id, workloads }) =>
  workloads.filter(isTransactional).map((kind) => [id, kind] as const),
)

function traceOf(experiment: Experiment): readonly TraceEvent[] {
  const trace: TraceEvent[] = []
  new Simulation(runSetup(experiment), (event) => trace.push(event)).run()
  return trace
}

test.each(served)(
  '%s serves %s through a leader crash, and the exported history is strictly serializable',
  (id, kind) => {
    const experiment = validExperiment({
      name: 'transactions',
      protocol: id,
      driver: 'simulated',
      durationSeconds: 6,
      workload: { kind, ratePerSecond: 60 },
      faults: [{ kind: 'crash', target: 'leader', atMs: 2000, untilMs: 3000 }],
    })
    const trace = traceOf(experiment)
    expect(checkTrace(checkSetup(experiment), trace).filter(({ answer }) => answer !== 'ok')).toEqual([])

    const { history } = parseHistory([...renderEdn(historyOf(trace), false)].join(''))
    const model = findModel(kind)!
    expect(findUnsupportedOperation(history, model)).toBeNull()
    expect(history.operations.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(150)
    const [verdict] = checkRecordedHistory(history, model)
    expect(verdict).toMatchObject({ answer: 'ok', witness: { data: { level: 'strict-serializable' } } })
  },
)

/** Each injected bug and its anomaly: lost writes, stale reads, and a retry that is applied twice. */
test.each([
  ['keeps-log-in-memory', 'Incompatible order:'],
  ['answers-reads-locally', 'G-single-realtime'],
  ['applies-retries-twice', 'Duplicate:'],
])('the injected bug %s is reported as %s', (name, anomaly) => {
  const raft = protocols.find(({ id }) => id === 'raft')!
  const { storm } = raft.mutants.find((mutant) => mutant.name === name)!
  const found = [2, 3].flatMap(
    (seed) => runStorm(stormSetup(raft, seed, name, { ...storm, workload: 'list-append' })).findings,
  )
  expect(
    found
      .filter(({ check }) => check === 'strict-serializable')
      .map(({ text }) => text)
      .join('\n'),
  ).toContain(anomaly)
})
