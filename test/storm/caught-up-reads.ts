/** The reference for lost writes: the same run goes on after its final reads, and reads everything again much later. */
import { prng } from '../../src/core/base/prng.ts'
import { stormExperiment } from '../../src/core/campaign/storm-run.ts'
import { stormSetup } from '../../src/core/campaign/storm.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { runMeterOptions } from '../../src/core/experiment/run-checker.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import { createMeter } from '../../src/core/measure/meter.ts'
import type { Fault } from '../../src/core/model/fault.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { historyOf, type HistoryOperation } from '../../src/core/trace/history.ts'

const workloads = ['register', 'kv', 'set', 'list-append']
/** Sharding has no replicas. */
const systems = protocols.filter(
  ({ id, workloads: own }) => id !== 'sharding' && own.some((kind) => workloads.includes(kind)),
)
const catchUpUs = 4_000_000

/**
 * Random faults and, for most seeds, a rule switched off. Every second run ends in a partition of slow links, so that the
 * final reads find replicas that lag. A plain read returns only one sibling, so version vectors are left out.
 */
export function randomRun(seed: number): Experiment {
  const random = prng(seed, 'lost writes')
  const protocol = seed % 10 === 0 ? systems.find(({ id }) => id === 'raft')! : random.pick(systems)
  const aboutReads = protocol.mutants.filter(({ name }) => name.includes('read'))
  const mutants = seed % 2 === 0 && aboutReads.length > 0 ? aboutReads : protocol.mutants
  const mutant = random.chance(0.7) ? random.pick(mutants) : null
  const workload = random.pick(protocol.workloads.filter((kind) => workloads.includes(kind)))
  const setup = stormSetup(protocol, seed, mutant?.name ?? null, { ...mutant?.storm, generator: 1, workload })
  const { liveness: _liveness, ...storm } = stormExperiment(setup)
  const fromMs = Math.round(random.pick([{ atMs: 500 }, ...storm.faults]).atMs)
  const endMs = fromMs + random.integer(100, 1500)
  const target = random.pick(['leader', 'random'] as const)
  const lag: Fault[] = [
    { kind: 'delay', links: 'all', meanMs: 10, jitterMs: 3, atMs: 0, untilMs: null },
    {
      kind: 'partition',
      shape: 'isolate',
      target,
      clients: 'everywhere',
      atMs: fromMs,
      untilMs: null,
    },
  ]
  const faults = [...storm.faults.filter(({ atMs }) => atMs < endMs), ...(seed % 2 === 0 ? lag : [])]
  const { resolution: _resolution, ...config } = storm.config
  // Without a leader, each replica must be some client's home to be read. With one, a lone client is easily misled.
  const fewest = seed % 2 === 0 ? 1 : storm.workload.clients
  const clients = protocol.leaderless ? Math.max(storm.nodes, storm.workload.clients) : fewest
  const policy = { ...storm.workload.policy, ...(seed % 2 === 0 && { balance: 'round-robin' as const }) }
  return {
    ...storm,
    workload: { ...storm.workload, clients, policy },
    config,
    faults,
    durationSeconds: endMs / 1000,
  }
}

/** For each acknowledged write that nothing replaced, whether it is called lost, and whether it is. */
export function lossesOf(experiment: Experiment) {
  const trace: TraceEvent[] = []
  new Simulation({ ...runSetup(experiment), fingerprinted: false }, (event) => void trace.push(event)).run()
  const meter = createMeter(runMeterOptions(experiment, undefined, { deadlineMs: 100, startupMsMax: 0 }))
  for (const event of trace) meter.observe(event)
  const called = meter.lostWrites()
  const history = historyOf(trace)
  const reads = caughtUpReads(experiment)
  const endUs = experiment.durationSeconds * 1_000_000
  const written = new Set(history.map((write) => writtenBy(write)?.[1]))
  // A value that nobody wrote is wrong, and tells nothing about a loss.
  const isGenuine = (result: unknown) => result === null || Array.isArray(result) || written.has(result)
  return history.flatMap((write) => {
    const [key, value] = writtenBy(write) ?? []
    if (key === undefined || write.outcome !== 'ok') return []
    const [final, later] = [history.filter(({ callUs }) => callUs >= endUs), reads].map((operations) =>
      operations.flatMap((read) => resultsOf(read, key)).filter(isGenuine),
    )
    // Without both, the run says that its data was not read back.
    if (final!.length === 0 || later!.length === 0) return []
    const gives = (result: unknown) => (Array.isArray(result) ? result.includes(value) : result === value)
    const mayReplace = (other: HistoryOperation) =>
      other !== write &&
      writtenBy(other)?.[0] === key &&
      !(other.outcome === 'ok' && other.returnUs! < write.callUs)
    const isRegister = write.operation.f === 'write' || write.operation.f === 'cas'
    if (isRegister && history.some(mayReplace)) return []
    return {
      write: `${write.client} ${JSON.stringify(write.operation)}`,
      isCalledLost: called.has(write.events[0]),
      isLost: !later!.some(gives),
      isMissedAtEnd: !final!.some(gives),
    }
  })
}

function caughtUpReads(experiment: Experiment): HistoryOperation[] {
  const trace: TraceEvent[] = []
  const setup = { ...runSetup(experiment), fingerprinted: false }
  const simulation = new Simulation(setup, (event) => void trace.push(event))
  simulation.advance(experiment.durationSeconds * 1_000_000)
  // Given only now, these keep the run going once its usual final reads are over.
  Object.assign(setup, { beforeFinalReads() {}, repeatsFinalReads: () => false })
  const againUs = simulation.nowUs + setup.settleUs + catchUpUs
  simulation.advance(againUs)
  simulation.beginFinalReads()
  simulation.run()
  return historyOf(trace).filter(({ callUs }) => callUs >= againUs)
}

function writtenBy({ operation, outcome, value }: HistoryOperation): [string, unknown] | null {
  if (outcome === 'fail') return null
  if (operation.f === 'write' || operation.f === 'append') return [operation.key, operation.value]
  if (operation.f === 'add') return [operation.key, operation.element]
  if (operation.f === 'cas' && value !== false) return [operation.key, operation.to]
  const step = operation.f === 'txn' ? operation.steps.find(([f]) => f === 'append') : undefined
  return step === undefined ? null : [step[1], step[2]]
}

function resultsOf({ operation, outcome, value }: HistoryOperation, key: string): unknown[] {
  if (outcome !== 'ok') return []
  if (operation.f !== 'txn') return operation.f.startsWith('read') && operation.key === key ? [value] : []
  if (operation.steps.some(([f]) => f !== 'r')) return []
  return (value as unknown[][]).filter((step) => step[1] === key).map((step) => step[2])
}
