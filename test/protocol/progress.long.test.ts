import { expect, it } from 'vitest'
import type { ExperimentFile } from '../../src/core/experiment/experiment-file.ts'
import { withExperimentDefaults } from '../../src/core/experiment/experiment-of.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import { protocolOf } from '../../src/core/protocol/protocol-of.ts'
import type { Fault } from '../../src/core/model/fault.ts'
import { distinctOwners, ringPositionOf, ringOf } from '../../src/core/model/algorithms/hash-ring.ts'
import { nodeIds } from '../../src/core/model/identity.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'

function traceOf(file: Omit<ExperimentFile, 'name'>): TraceEvent[] {
  const trace: TraceEvent[] = []
  const experiment = withExperimentDefaults({ name: 'progress', ...file }, protocolOf(file))
  new Simulation(runSetup(experiment), (event) => void trace.push(event)).run()
  return trace
}

function completions(trace: readonly TraceEvent[]): (TraceEvent & { kind: 'completed' })[] {
  return trace.filter((event) => event.kind === 'completed')
}

function isolation(target: string, atMs: number, untilMs: number): Fault {
  return { kind: 'partition', shape: 'isolate', target, clients: 'everywhere', atMs, untilMs }
}

it('dynamo: nodes stop forwarding to a coordinator that can send but not receive', () => {
  const sendOnlyNode = distinctOwners(ringOf(nodeIds(5), 16), ringPositionOf('x'), 1)[0]!
  const trace = traceOf({
    protocol: 'dynamo',
    durationSeconds: 5,
    workload: { kind: 'register', clients: 5, ratePerSecond: 50, targeting: 'home' },
    faults: [
      {
        kind: 'partition',
        shape: 'one-way',
        target: sendOnlyNode,
        clients: 'everywhere',
        atMs: 500,
        untilMs: null,
      },
    ],
  })
  const later = completions(trace).filter(
    ({ client, timeUs }) => client !== sendOnlyNode.replace('n', 'c') && timeUs > 2_000_000,
  )
  expect(later.filter(({ outcome }) => outcome === 'info').length).toBe(0)
  expect(later.length).toBeGreaterThan(80)
})

it('publish-subscribe: a subscriber with a long backlog catches up before the final reads', () => {
  const trace = traceOf({
    protocol: 'publish-subscribe',
    durationSeconds: 2,
    config: { resendMs: 200, retention: 10_000 },
    workload: { clients: 3, keys: 1, ratePerSecond: 1_500, mix: { write: 40, cas: 10 } },
    faults: [isolation('n3', 0, 2_000)],
  })
  const appended = completions(trace).filter(({ value }) => value === null).length
  const read = completions(trace).flatMap(({ value }) => (Array.isArray(value) ? [value.length] : []))
  expect(appended).toBeGreaterThan(1_500)
  expect(read).toEqual([appended, appended, appended])
})

it.each([20, 1_000, 10_000])(
  'sharding: a backlog of configurations clears within the recovery bound (retryMs %i)',
  (retryMs) => {
    const boundMs = protocolOf({ protocol: 'sharding' }).faultModel.recoveryMs({ retryMs })!
    const changes = Array.from({ length: 30 }, (_, i): Fault => ({
      kind: i % 2 === 0 ? 'remove-member' : 'add-member',
      target: 'n3',
      atMs: 200 + 20 * i,
      untilMs: 210 + 20 * i,
    }))
    const trace = traceOf({
      protocol: 'sharding',
      durationSeconds: 1 + boundMs / 1000,
      config: { retryMs, placement: 'mod-n' },
      workload: { clients: 1, ratePerSecond: 2 },
      faults: [isolation('n2', 100, 1_000), ...changes],
    })
    const arrived = trace.filter(
      (event) =>
        event.kind === 'noted' &&
        event.note.kind === 'entered' &&
        'number' in event.note &&
        event.note.number === 31 &&
        event.timeUs <= (1_000 + boundMs) * 1000,
    )
    expect(arrived.length).toBe(4)
  },
)
