/**
 * Checks the blame for disruptions by running every subset of the faults under slightly different message delays. A subset
 * suffices if it keeps half of the client time that was missed in a disruption's period, and removes a quorum if the
 * disruption is the lack of one.
 */
import { prng } from '../../src/core/base/prng.ts'
import { withTargetsPinned } from '../../src/core/experiment/all-faults.ts'
import { withExperimentDefaults } from '../../src/core/experiment/experiment-of.ts'
import type { Experiment } from '../../src/core/experiment/experiment.ts'
import { checkExperiment } from '../../src/core/experiment/check-experiment.ts'
import { runSetup } from '../../src/core/experiment/run-setup.ts'
import { isAnswer } from '../../src/core/measure/availability/answer.ts'
import { overlapUs, type Span } from '../../src/core/measure/availability/spans.ts'
import type { Disruption } from '../../src/core/model/results/disruption.ts'
import type { Fault } from '../../src/core/model/fault.ts'
import { nodeIds } from '../../src/core/model/identity.ts'
import { isReadOnly, type Operation } from '../../src/core/model/operation.ts'
import { protocolInfos } from '../../src/core/protocol/protocol-infos.ts'
import { Simulation } from '../../src/core/simulator/simulation.ts'
import { withBlame } from '../../src/host/run/run-blame.ts'

export interface CauseFinding {
  readonly disruption: Disruption
  /** The minimal sufficient sets under the other delays; none if the disruption does not occur then. */
  readonly sets: readonly (readonly string[])[]
  /** Whether the blamed faults are exactly one of these sets, or their union. */
  readonly isExact: boolean
  /** The same for the faults that are inferred without re-runs. */
  readonly isInferredExact: boolean
}

interface MissedRequest extends Span {
  readonly client: string
  readonly operation: Operation
}

const durationSeconds = 5
/** From the first fault on, each message takes up to this much longer. */
const perturbationUsMax = 100
const policies = [
  {},
  {},
  { backOff: { kind: 'exponential', baseMs: 100, maxMs: 1_000, jitter: 'full' } },
  { breaker: { failures: 3, openMs: 800, probes: 1 } },
]

/**
 * Returns an experiment with two to four faults that are all active at 2 s, on one site or two, and with some client policy. Consecutive seeds cycle through the
 * protocols, unless one is named.
 */
export function overlappingFaults(seed: number, protocol?: string): Experiment {
  const random = prng(seed, 'overlapping faults')
  const info = protocolInfos.find(({ id }) => id === protocol) ?? protocolInfos[seed % protocolInfos.length]!
  const nodes = nodeIds(info.nodeCount.default)
  const hasStableLeader = info.leaderless !== true && info.leadsBriefly !== true
  const target = (): string => (hasStableLeader && random.chance(0.35) ? 'leader' : random.pick(nodes))
  const links = (): string => (random.chance(0.4) ? 'all' : target())
  const clients = (): string => random.pick(['home', 'everywhere'])
  const halves = (): string[][] => {
    const [shuffled, size] = [random.shuffle(nodes), random.integer(1, nodes.length - 1)]
    return [shuffled.slice(0, size), shuffled.slice(size)]
  }
  const crash = (): object => ({ kind: 'crash', target: target() })
  const actions = [
    crash,
    crash,
    crash,
    () => ({ kind: 'pause', target: target() }),
    () => ({ kind: 'partition', shape: 'groups', groups: halves(), clients: clients() }),
    () => ({ kind: 'partition', shape: 'isolate', target: target(), clients: clients() }),
    () => ({
      kind: 'partition',
      shape: random.pick(['one-way', 'one-way', 'bridge', 'ring']),
      target: target(),
    }),
    () => ({ kind: 'loss', links: links(), probability: random.integer(5, 60) / 100 }),
    () => ({ kind: 'delay', links: links(), meanMs: random.integer(2, 150), jitterMs: 2 }),
    () => ({ kind: 'slow-node', target: target(), stepMs: random.integer(1, 30) }),
    () => ({ kind: 'slow-disk', target: target(), delayMs: random.integer(5, 150) }),
    () => ({ kind: 'clog', links: target() }),
    () => ({ kind: 'duplicate', links: links(), probability: 0.2 }),
  ]
  const faults = Array.from({ length: random.integer(2, 4) }, () => ({
    ...random.pick(actions)(),
    atMs: random.integer(900, 1_990),
    untilMs: random.integer(2_300, 3_600),
  })).sort((a, b) => a.atMs - b.atMs) as Fault[]
  const workload = {
    kind: random.pick(info.workloads),
    ratePerSecond: 40,
    mix: { read: 50, write: 40, cas: info.id === 'dynamo' || info.rejectsCas === true ? 0 : 10 },
    policy: random.pick(policies),
  }
  const [east, west] = halves()
  const placement = random.chance(0.4) && {
    sites: [
      { name: 'east', nodes: east, clients: ['c1', 'c2', 'c3'] },
      { name: 'west', nodes: west, clients: ['c4', 'c5'] },
    ],
    latencies: [{ between: ['east', 'west'], oneWayMs: random.integer(2, 30) }],
  }
  const file = {
    name: `seed ${seed}`,
    protocol: info.id,
    seed,
    durationSeconds,
    workload,
    faults,
    ...placement,
  }
  return withExperimentDefaults({ ...file, driver: 'simulated', recording: 'light' }, info)
}

/** One finding for each disruption of the run. */
export async function tryCauses(experiment: Experiment): Promise<CauseFinding[]> {
  const { measures } = checkExperiment(experiment, { fingerprinted: false })
  // Without verdicts, only disruptions are blamed.
  const consistency = { ...measures.consistency, lostWrites: null, overwrittenWrites: 0 }
  const blamed = await withBlame({ experiment, measures: { ...measures, consistency }, verdicts: [] })
  if (measures.disruptions.length === 0) return []
  const pinned = withTargetsPinned(experiment, measures.faults)
  const masks = Array.from({ length: 1 << pinned.faults.length }, (_, mask) => mask)
  const subsets = masks.map((mask) => ({
    ...pinned,
    faults: pinned.faults.filter((_, i) => mask & (1 << i)),
  }))
  const runs = subsets.map((subset) =>
    perturbedMisses(subset, pinned.faults[0]!.atMs * 1000, measures.deadlineMs * 1000),
  )
  return blamed.measures.disruptions.map((disruption, index): CauseFinding => {
    // The clients of a concurrent disruption are that disruption's.
    const otherClients = measures.disruptions.flatMap((other) => {
      const isConcurrent = other.fromUs < disruption.untilUs && other.untilUs > disruption.fromUs
      return isConcurrent && other.affects === 'clients' && disruption.affects === 'all' ? other.subjects : []
    })
    const missed = runs.map((run) =>
      missedUs(
        run.filter(({ client }) => !otherClients.includes(client)),
        disruption,
      ),
    )
    const sufficient = masks
      .filter((mask) => missed.at(-1)! > 0 && 2 * missed[mask]! >= missed.at(-1)!)
      .filter((mask) => disruption.cause !== 'no-quorum' || lacksQuorum(subsets[mask]!, disruption))
    const sets = sufficient
      .filter((mask) => !sufficient.some((other) => other !== mask && (other & mask) === other))
      .map((mask) => pinned.faults.flatMap((_, i) => (mask & (1 << i) ? `f${i + 1}` : [])))
    const accepted = sets.length === 0 ? [] : [...sets, [...new Set(sets.flat())].sort()].map(String)
    return {
      disruption,
      sets,
      isExact: accepted.includes(String(disruption.faults)),
      isInferredExact: accepted.includes(String(measures.disruptions[index]!.faults)),
    }
  })
}

function lacksQuorum(experiment: Experiment, period: Span): boolean {
  const { disruptions } = checkExperiment(experiment, { fingerprinted: false }).measures
  return disruptions.some((item) => item.cause === 'no-quorum' && overlapUs(item, period) > 0)
}

function perturbedMisses(experiment: Experiment, fromUs: number, deadlineUs: number): MissedRequest[] {
  const random = prng(experiment.seed, 'perturbation')
  const pending = new Map<string, Omit<MissedRequest, 'untilUs'>>()
  const misses: MissedRequest[] = []
  const latencyUs = (): number => (simulation.nowUs < fromUs ? 0 : random.integer(0, perturbationUsMax))
  const setup = { ...runSetup(experiment), settleUs: 0, fingerprinted: false, latencyUs }
  const simulation: Simulation = new Simulation(setup, (event) => {
    if (event.kind === 'invoked') pending.set(event.client, { ...event, fromUs: event.timeUs })
    if (event.kind !== 'completed') return
    const request = pending.get(event.client)!
    pending.delete(event.client)
    // A request that fails at once costs its client at least a deadline.
    const dueUs = request.fromUs + deadlineUs
    if (!isAnswer(event) || event.timeUs > dueUs)
      misses.push({ ...request, untilUs: Math.max(dueUs, event.timeUs) })
  })
  simulation.run()
  const untilUs = durationSeconds * 1_000_000
  const overdue = [...pending.values()].filter((request) => untilUs - request.fromUs > deadlineUs)
  return [...misses, ...overdue.map((request) => ({ ...request, untilUs }))]
}

function missedUs(
  misses: readonly MissedRequest[],
  { fromUs, untilUs, affects, subjects }: Disruption,
): number {
  const isAffected = ({ client, operation }: MissedRequest): boolean =>
    affects === 'clients'
      ? subjects.includes(client)
      : affects !== (isReadOnly(operation) ? 'writes' : 'reads')
  return misses
    .filter(isAffected)
    .reduce(
      (sum, miss) => sum + Math.max(0, Math.min(miss.untilUs, untilUs) - Math.max(miss.fromUs, fromUs)),
      0,
    )
}
