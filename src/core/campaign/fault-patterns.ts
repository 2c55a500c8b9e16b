/**
 * The list of fault patterns: combinations of faults that independent draws almost never produce. Released generators
 * call some of them by name, so the draws of an existing pattern must not change.
 */
import type { Prng } from '../base/prng.ts'
import { drawPermanentCrashes } from '../fault/storm.ts'
import { untoleratedFaults } from '../fault/untolerated-faults.ts'
import { membershipFaults, type Fault, type FaultKind } from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import { servesWithout, servesWithoutLeader } from '../protocol/_parts/tolerance.ts'
import type { Cluster, Config, ProtocolInfo } from '../protocol/contract.ts'
import { defaultEnvironment } from '../simulator/environment.ts'
import { boundedDrift, wallClockJumps } from './clock-patterns.ts'
import { clientDelay, clientLoss, lateDuplicates } from './link-patterns.ts'

export interface PatternContext {
  readonly info: ProtocolInfo
  readonly nodes: readonly NodeId[]
  readonly durationMs: number
}

export interface FaultPattern {
  /** The pattern is drawn only if the fault model includes this kind. */
  readonly kind: FaultKind
  /** The share of the latest generator's schedules that consist of this pattern alone, so that nothing masks it. */
  readonly aloneShare: number
  /** The share of its other schedules to which the pattern is added. */
  readonly addedShare: number
  /** Alone, the pattern needs many clients at all nodes: a stale response does harm only if a new request is waiting. */
  readonly needsLoad?: true
  readonly draw: (context: PatternContext, random: Prng) => Fault[]
}

export const faultPatterns = {
  quickRestarts: { kind: 'crash', aloneShare: 0.12, addedShare: 0.15, needsLoad: true, draw: quickRestarts },
  flappingNode: { kind: 'crash', aloneShare: 0.15, addedShare: 0, draw: flappingNode },
  frequentRestarts: { kind: 'crash', aloneShare: 0, addedShare: 0.25, draw: frequentRestarts },
  oneWayPartition: { kind: 'partition', aloneShare: 0, addedShare: 0.15, draw: longOneWayPartition },
  reordering: { kind: 'reorder', aloneShare: 0, addedShare: 0.5, draw: constantReordering },
  duplication: { kind: 'duplicate', aloneShare: 0, addedShare: 0.25, draw: constantDuplication },
  lateDuplicates: {
    kind: 'duplicate',
    aloneShare: 0.12,
    addedShare: 0.25,
    needsLoad: true,
    draw: lateDuplicates,
  },
  clientLoss: { kind: 'loss', aloneShare: 0, addedShare: 0.2, draw: clientLoss },
  clientDelay: { kind: 'delay', aloneShare: 0, addedShare: 0.15, draw: clientDelay },
  wallClockJumps: {
    kind: 'clock-offset',
    aloneShare: 0.1,
    addedShare: 0.1,
    needsLoad: true,
    draw: wallClockJumps,
  },
  boundedDrift: { kind: 'clock', aloneShare: 0, addedShare: 0.7, draw: boundedDrift },
} as const satisfies Record<string, FaultPattern>

/**
 * One node restarts several times, each time in less than a message delay, so that responses to one incarnation reach
 * the next. Its links are slowed down meanwhile, if the fault model allows that.
 */
function quickRestarts({ info, nodes, durationMs }: PatternContext, random: Prng): Fault[] {
  const target = random.pick(nodes)
  const meanMs = random.integer(20, 150)
  const isDelayed = !untoleratedFaults(info).includes('delay')
  const fromMs = random.integer(durationMs / 10, durationMs / 2)
  const faults: Fault[] = []
  let atMs = fromMs + meanMs
  for (let remaining = random.integer(2, 16); remaining > 0 && atMs + meanMs < durationMs; remaining--) {
    const downMs = isDelayed ? random.integer(1, 10) : defaultEnvironment.hopUs.from / 2_000
    faults.push({ kind: 'crash', target, atMs, untilMs: atMs + downMs })
    atMs += random.integer(meanMs, 3 * meanMs)
  }
  if (!isDelayed) return faults
  const untilMs = Math.min(durationMs, atMs)
  return [{ kind: 'delay', links: target, meanMs, jitterMs: 0, atMs: fromMs, untilMs }, ...faults]
}

/**
 * Restarts one node several times per message delay, so that it crashes right after most of its sends and is back
 * before the next message arrives. Also restarts the whole cluster a few times, so that such crashes hit recovery and
 * elections too.
 */
function flappingNode({ nodes, durationMs }: PatternContext, random: Prng): Fault[] {
  const meanMs = random.integer(50, 100)
  return [
    { kind: 'delay', meanMs, jitterMs: meanMs / 2, ...onAllLinks(durationMs) },
    ...restarts(random.pick(nodes), { meanIntervalMs: 40, downMsMax: 2, durationMs }, random),
    ...restarts('all', { meanIntervalMs: 800, downMsMax: 20, durationMs }, random),
  ]
}

/** Random nodes restart all the time, and are down only briefly. */
function frequentRestarts({ durationMs }: PatternContext, random: Prng): Fault[] {
  return restarts('random', { meanIntervalMs: random.integer(20, 200), downMsMax: 20, durationMs }, random)
}

/** A node can send but not receive for at least half of the schedule. */
function longOneWayPartition({ info, durationMs }: PatternContext, random: Prng): Fault[] {
  if (untoleratedFaults(info).includes('partition')) return []
  const target = info.leaderless === true ? 'random' : random.pick(['leader', 'random'])
  const atMs = random.integer(durationMs / 10, durationMs / 2)
  return [{ kind: 'partition', shape: 'one-way', target, clients: 'everywhere', atMs, untilMs: durationMs }]
}

function constantReordering({ durationMs }: PatternContext, random: Prng): Fault[] {
  const probability = random.pick([0.2, 0.5])
  return [{ kind: 'reorder', probability, windowMs: random.integer(30, 300), ...onAllLinks(durationMs) }]
}

function constantDuplication({ durationMs }: PatternContext, random: Prng): Fault[] {
  return [{ kind: 'duplicate', probability: random.pick([0.2, 0.5]), ...onAllLinks(durationMs) }]
}

function onAllLinks(durationMs: number) {
  return { links: 'all', atMs: 0, untilMs: durationMs } as const
}

function restarts(
  target: string,
  timing: { readonly meanIntervalMs: number; readonly downMsMax: number; readonly durationMs: number },
  random: Prng,
): Fault[] {
  const { meanIntervalMs, downMsMax, durationMs } = timing
  const faults: Fault[] = []
  const interval = (): number =>
    random.integer(Math.ceil(meanIntervalMs / 2), Math.ceil(1.5 * meanIntervalMs))
  for (let atMs = interval(); atMs + downMsMax < durationMs; atMs += interval())
    faults.push({ kind: 'crash', target, atMs, untilMs: atMs + random.integer(1, downMsMax) })
  return faults
}

/** Draws permanent crashes, of no more nodes than the protocol can serve without, to go with the given random faults. */
export function toleratedCrashes(
  { info, durationMs }: PatternContext,
  cluster: Cluster,
  storm: { readonly kinds: readonly FaultKind[]; readonly byzantineNodes: readonly NodeId[] },
  random: Prng,
): Fault[] {
  // After a membership change the crashed nodes could be too many of the remaining members.
  if (storm.kinds.some((kind) => membershipFaults.includes(kind))) return []
  // A Byzantine node counts as a failure too.
  const candidates = storm.kinds.includes('byzantine') ? storm.byzantineNodes : cluster.nodes
  const isTolerated = (crashed: readonly NodeId[]): boolean => servesWithout(info, crashed, cluster)
  return drawPermanentCrashes(candidates, isTolerated, durationMs, random)
}

/** Whether the protocol has a lasting leader, and serves without it. */
export function mayLoseLeader(info: ProtocolInfo, cluster: Cluster): boolean {
  return info.leaderless !== true && info.leadsBriefly !== true && servesWithoutLeader(info, cluster)
}

/** Turns permanent crashes into permanent partitions of the same nodes. The other nodes remain a connected quorum. */
export function asPartitions(
  info: ProtocolInfo,
  config: Config,
  crashes: readonly Fault[],
  random: Prng,
): Fault[] {
  if (untoleratedFaults(info).includes('partition')) return [...crashes]
  const isOneWay = info.faultModel.toleratesOneWayPartition?.(config) === true && random.chance(0.7)
  const shape = isOneWay ? 'one-way' : 'isolate'
  return crashes.map((fault) =>
    fault.kind === 'crash' ? { ...fault, kind: 'partition', shape, clients: 'everywhere' } : fault,
  )
}

/** Retargets a fault from a role to a random node, for a protocol without a leader. */
export function withoutRoles(fault: Fault): Fault {
  if ('links' in fault) return fault.links === 'leader' ? { ...fault, links: 'random' } : fault
  return fault.target === 'leader' || fault.target === 'follower' ? { ...fault, target: 'random' } : fault
}
