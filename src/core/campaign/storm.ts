import { prng } from '../base/prng.ts'
import type { CheckSetup } from '../check/check-setup.ts'
import { checkNames } from '../check/check-names.ts'
import { checkTrace } from '../check/check-trace.ts'
import { ShadowDisk } from '../check/shadow-disk.ts'
import { beyondOf } from '../fault/beyond.ts'
import { isDamaging } from '../fault/kinds/index.ts'
import type { Fault, FaultKind } from '../model/fault.ts'
import { diskStops } from '../disk/disk-fault-state.ts'
import { isSelector } from '../fault/selector.ts'
import { drawDeaths, stormFaults, traitorsOf } from '../fault/storm.ts'
import { clientIds, nodeIds, type NodeId } from '../model/identity.ts'
import type { Verdict, Violation } from '../model/verdict.ts'
import { isTransactional, type Outcome } from '../model/operation.ts'
import {
  completeConfig,
  type Cluster,
  type Config,
  type Protocol,
  type StormHint,
} from '../protocol/contract.ts'
import { Simulation, type SimulationSetup } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { Traitors } from '../trace/byzantine-nodes.ts'
import { workloadDefaults } from '../workload/workload.ts'
import { diskStorm, targetsOf } from './disk-storm.ts'
import { asPartitions, longOneWayPartition, quickRestarts } from './fault-patterns.ts'
import { drawNarrowConfig, drawWideConfig } from './random-config.ts'
import { drawPolicy, failsFast } from './random-policy.ts'
import { Service } from './service.ts'
import { drawSwarm } from './swarm.ts'

/** A check's result under a random fault schedule. */
export interface Finding {
  readonly check: string
  readonly text: string
}

export interface StormSetup extends SimulationSetup {
  /** What was fixed instead of drawn; the replay command repeats it. */
  readonly hint?: StormHint
}

export interface StormOutcome {
  readonly findings: readonly Finding[]
  /** Checks that could not decide, each with its reason. */
  readonly unknown: readonly Finding[]
  /** Whether the schedule, the settings and the client policy oblige the cluster to serve. */
  readonly isServiceRequired: boolean
  readonly operations: { readonly [outcome in Outcome]: number }
  readonly fingerprint: string
  /** When the workload ended: clients keep working after the faults until service is shown to be restored or stalled. */
  readonly workloadEndUs: number
}

const durationMs = 4_000
/** After the other faults, so that there usually is a leader and nothing else deposes it. */
const leaderLossMs = durationMs + 500
const settleUs = 4_000_000

/**
 * Draws a random fault schedule from a seed: node count, settings, workload and faults, all within the protocol's fault
 * model. The result does not depend on the mutant; a hint overrides what it names. Transactional workloads need a hint, so
 * that recorded seeds keep their schedules.
 */
export function stormSetup(
  protocol: Protocol,
  seed: number,
  mutant: string | null = null,
  hint: StormHint = {},
): StormSetup {
  const isWide = hint.generator === 2
  const chance = prng(seed, 'storm set-up')
  const { min, max, default: usual } = protocol.nodeCount
  const counts = [usual, usual, usual, 1, 3, 4, 5, 5].filter((count) => count >= min && count <= max)
  const nodes = chance.pick(counts)
  const config = drawNarrowConfig(protocol.configFields, chance)
  const kind = chance.pick(protocol.workloads.filter((one) => !isTransactional(one)))
  const count = hint.nodes ?? nodes
  const swarm = drawSwarm(protocol, count, chance)
  const workload = {
    ...workloadDefaults,
    kind: hint.workload ?? kind,
    clients: chance.integer(2, 6),
    ratePerSecond: chance.pick([20, 40, 80]),
    targeting: chance.chance(0.1) ? 'home' : 'any',
    ...(isWide && { clients: chance.integer(1, 8), policy: drawPolicy(chance) }),
  } as const
  const wanted = isWide
    ? drawWideConfig(protocol, count, hint.config ?? {}, chance)
    : { ...config, ...hint.config }
  const tolerated = protocol.faultModel.toleratedFailures(count)
  const kinds = (hint.faults as readonly FaultKind[] | undefined) ?? swarm.kinds
  const storm = { ...swarm, kinds, traitors: traitorsOf(nodeIds(count), tolerated, seed) }
  const isPossible = protocol.configProblem(completeConfig(protocol.configFields, wanted), count) === null
  const chosen = isPossible ? wanted : (hint.config ?? {})
  const deaths = hint.faults === undefined ? deathsOf(protocol, chosen, storm, count, seed) : []
  const setup: StormSetup = {
    hint,
    protocol,
    config: chosen,
    mutant,
    nodes: count,
    workload,
    faults: [
      ...stormFaults(storm, durationMs, prng(seed, 'storm')),
      ...(hint.disks === true ? diskStorm(protocol, deaths, durationMs, seed) : deaths),
    ],
    durationUs: durationMs * 1000,
    settleUs,
    seed,
    recording: 'full',
  }
  return isWide ? withPatterns(setup, hint) : setup
}

/** Adds the fault patterns of generator 2, as far as the hint allows their kinds. */
function withPatterns(setup: StormSetup, hint: StormHint): StormSetup {
  const { protocol, seed, workload } = setup
  const cluster = clusterOf(protocol, setup.nodes, setup.config)
  const random = prng(seed, 'fault patterns')
  const isDrawn = (kind: FaultKind, probability: number): boolean =>
    random.chance(probability) && (hint.faults?.includes(kind) ?? true)
  const restarts = isDrawn('crash', 0.4) ? quickRestarts(protocol, cluster.nodes, durationMs, random) : []
  const oneWay = isDrawn('partition', 0.15) ? longOneWayPartition(protocol, durationMs, random) : []
  if (hint.disks === true) return { ...setup, faults: [...setup.faults, ...restarts, ...oneWay] }
  // A stale response does harm only in a cluster that is serving, and busy enough to have a new request waiting.
  if (restarts.length > 0 && random.chance(0.35) && setup.nodes > 1) {
    const policy = { ...workload.policy, balance: 'round-robin' } as const
    return { ...setup, faults: restarts, workload: { ...workload, clients: 8, ratePerSecond: 160, policy } }
  }
  const transient = setup.faults.filter(({ untilMs }) => untilMs !== null)
  const deaths = setup.faults.filter(({ untilMs }) => untilMs === null)
  const losesLeader = deaths.length > 0 && mayLoseLeader(setup, cluster) && random.chance(0.5)
  const crashes: Fault[] = losesLeader
    ? [{ kind: 'crash', target: 'leader', atMs: leaderLossMs, untilMs: null }]
    : deaths
  const lasting = random.chance(0.5) ? asPartitions(protocol, cluster.config, crashes, random) : crashes
  return {
    ...setup,
    faults: [...transient, ...restarts, ...oneWay, ...lasting],
    durationUs: losesLeader ? leaderLossMs * 1000 : setup.durationUs,
  }
}

function mayLoseLeader({ protocol, faults }: StormSetup, cluster: Cluster): boolean {
  if (protocol.leaderless === true || protocol.leadsBriefly === true) return false
  const candidates = protocol.faultModel.mayLead?.(cluster) ?? cluster.nodes
  return (
    faults.every(({ kind }) => kind !== 'byzantine') &&
    candidates.every((node) => servesWithout(protocol, [node], cluster))
  )
}

function clusterOf({ configFields }: Protocol, nodes: number, config: Config): Cluster {
  return { nodes: nodeIds(nodes), config: completeConfig(configFields, config) }
}

const memberships: readonly FaultKind[] = ['add-member', 'add-learner', 'remove-member']

/** Permanent crashes, of as many nodes as the protocol can serve without. */
function deathsOf(
  protocol: Protocol,
  config: Config,
  { kinds, traitors }: { readonly kinds: readonly FaultKind[]; readonly traitors: readonly NodeId[] },
  count: number,
  seed: number,
): Fault[] {
  const chance = prng(seed, 'deaths')
  // After a membership change the crashed nodes could be too many of the remaining members.
  if (chance.chance(0.3) || kinds.some((kind) => memberships.includes(kind))) return []
  const cluster = clusterOf(protocol, count, config)
  // A Byzantine node counts as a failure too.
  const mortals = kinds.includes('byzantine') ? traitors : cluster.nodes
  return drawDeaths(mortals, (dead) => servesWithout(protocol, dead, cluster), durationMs, chance)
}

function servesWithout({ faultModel }: Protocol, dead: readonly NodeId[], cluster: Cluster): boolean {
  return (
    faultModel.servesWithout?.(dead, cluster) ??
    dead.length <= faultModel.toleratedFailures(cluster.nodes.length)
  )
}

/**
 * Runs to the end or to the first finding (`whole`: always to the end). Events are checked as they come; only the
 * history is kept.
 */
export function runStorm(setup: StormSetup, { whole = false } = {}): StormOutcome {
  const { protocol } = setup
  const check = checkSetupOf(setup)
  const unknown: Finding[] = []
  const findings: Finding[] = []
  const history: TraceEvent[] = []
  const operations = { ok: 0, fail: 0, info: 0 }
  const found = (finding: Finding): void => void findings.push(finding)
  const invariants = watchInvariants(check, found)
  const quietUs = quietAfter(setup)
  let service = quietUs === 0 || setup.hint?.generator === 2 ? serviceAfter(setup) : null
  const isServiceRequired = service !== null
  const watches = [
    invariants.see,
    watchDurability(check, found),
    watchLives(protocol, found),
    (event: TraceEvent): void => service?.see(event),
  ]
  let workloadEndUs = service?.endUs ?? setup.durationUs
  const simulation = new Simulation({ ...setup, quietUs, durationUs: workloadEndUs }, (event) => {
    for (const watch of watches) watch(event)
    if (event.kind === 'invoked' || event.kind === 'completed') history.push(event)
    if (event.kind === 'completed') operations[event.outcome]++
  })
  try {
    while (!simulation.isFinished && (whole || findings.length === 0)) {
      simulation.advance(simulation.nowUs + 20_000)
      if (service === null || simulation.nowUs < setup.durationUs || !service.isOver(simulation.nowUs))
        continue
      const wait = documentedWait(simulation)
      if (service.problem !== null && wait === null) found({ check: 'liveness', text: service.problem })
      else if (!service.isRestored)
        unknown.push({
          check: 'liveness',
          text: wait ?? 'The run ended before service was shown to be restored or stalled.',
        })
      workloadEndUs = Math.min(workloadEndUs, simulation.nowUs)
      simulation.finish()
      service = null
    }
    const apart = quietUs > 0 && simulation.isFinished ? differences(simulation) : null
    if (apart !== null) found({ check: 'liveness', text: apart })
  } catch (failure) {
    findings.push({ check: 'assertion', text: String(failure instanceof Error ? failure.stack : failure) })
  }
  if (whole || findings.length === 0) invariants.end()
  for (const { check: name, answer, sentence, promised } of whole || findings.length === 0
    ? checkRecordedHistory(check, history)
    : []) {
    const finding = { check: name, text: `${answer}: ${JSON.stringify(sentence)}` }
    // These histories are short, so a checker that exhausts its budget on one is defective.
    if ((answer === 'illegal' && promised !== false) || sentence.key === 'check.bound') found(finding)
    else if (answer === 'unknown') unknown.push(finding)
  }
  return {
    findings,
    unknown,
    isServiceRequired,
    operations,
    fingerprint: simulation.fingerprint,
    workloadEndUs,
  }
}

function checkSetupOf({ protocol, nodes, config, workload }: SimulationSetup): CheckSetup {
  const cluster = clusterOf(protocol, nodes, config)
  return {
    ...cluster,
    workload: workload.kind,
    accounts: workload.accounts,
    tables: protocol.tables,
    invariants: protocol.invariants,
    durability: protocol.durability,
    checks: null,
    copies: protocol.restMs !== undefined,
    promises: protocol.promises?.(cluster.config, workload.kind) ?? null,
  }
}

/** Names a node that is blocked on a lost peer in a state that the protocol's card allows; null: there is none. */
function documentedWait(simulation: Simulation): string | null {
  const { protocol, faults } = simulation.setup
  if (!faults.some((fault) => fault.untilMs === null || isDamaging(fault))) return null
  for (const { node, view } of simulation.view()) {
    const key = view?.trouble?.key ?? ''
    if (protocol.faultModel.waits?.includes(key))
      return `${node} waits for a lost node, as the protocol requires (${key}).`
  }
  return null
}

/** The quiet period in which replicas must converge without the help of a client's write. */
function quietAfter({ protocol, nodes, config, faults }: SimulationSetup): number {
  const { faultModel } = protocol
  const mayDiffer = [...beyondOf(protocol), ...memberships]
  if (
    !faultModel.isLevelAtRest ||
    faults.some(({ kind, untilMs }) => untilMs === null || mayDiffer.includes(kind) || isDamaging({ kind }))
  )
    return 0
  return 1000 * (faultModel.recoveryMs(clusterOf(protocol, nodes, config).config) ?? 0)
}

/** Describes members whose decided prefixes differ; null: there are none. */
function differences(simulation: Simulation): string | null {
  const members = simulation
    .view()
    .flatMap(({ node, view }) =>
      view === null || view.shape === 'outside' ? [] : [{ node, decided: view.progress.decided }],
    )
  if (new Set(members.map(({ decided }) => decided)).size < 2) return null
  const counts = members.map(({ node, decided }) => `${node} ${decided}`).join(', ')
  return `All faults have ended and writes have stopped, but the members' decisions still differ: ${counts}.`
}

/** The service required after the faults; none where clients may be at a node that does not serve, or after faults beyond the model. */
function serviceAfter({
  protocol,
  nodes,
  config,
  faults,
  workload,
  durationUs,
  hint,
}: StormSetup): Service | null {
  const beyond = beyondOf(protocol)
  const { faultModel } = protocol
  const cluster = clusterOf(protocol, nodes, config)
  const recoveryMs = faultModel.recoveryMs(cluster.config)
  if (
    recoveryMs === null ||
    workload.targeting === 'home' ||
    failsFast(workload.policy) ||
    faults.some(({ kind }) => beyond.includes(kind))
  )
    return null
  const killed = faults.filter(({ untilMs }) => untilMs === null)
  const hurt = targetsOf([...killed, ...faults.filter(isDamaging)])
  // Damage to whomever a selector picks may leave no good copy.
  if (faults.some(isDamaging) && (hurt.some(isSelector) || !servesWithout(protocol, hurt, cluster)))
    return null
  const dead = faultModel.repairs === true ? targetsOf(killed) : hurt
  const partitioned = targetsOf(killed.filter(({ kind }) => kind === 'partition'))
  const { timeoutMs, backOff } = workload.policy
  // Where answers must agree, only the second attempt goes to everybody. Each partitioned node may swallow one more.
  const attempts = (protocol.replyQuorum === undefined ? 1 : 2) + partitioned.length
  const backOffMs = backOff.kind === 'none' ? 0 : nodes * backOff.maxMs
  return new Service({
    partitioned,
    hasStaticRedirects: protocol.family === 'locks',
    isContended: hint?.generator === 2 && ['atomic-commitment', 'locks'].includes(protocol.family),
    wholeUs: durationUs,
    recoveryUs: recoveryMs * 1000,
    patienceUs: (attempts * timeoutMs + backOffMs) * 1000,
    isPartial: dead.length > 0 && faultModel.canServe !== undefined,
    clients: clientIds(workload.clients),
    canServe: (operation) => faultModel.canServe?.(operation, dead, cluster) ?? true,
  })
}

/** One line for a failure: what was found, and the command that runs the same storm again. */
export function report(setup: StormSetup, finding: Finding): string {
  const { protocol, seed, mutant, hint = {} } = setup
  const planted = mutant === null ? '' : ` --mutant ${mutant}`
  const implied = protocol.mutants.find(({ name }) => name === mutant)?.storm?.workload
  const asked = hint.workload === undefined || hint.workload === implied ? '' : ` --workload ${hint.workload}`
  const hurt = hint.disks === true ? ' --disks' : ''
  const replay = `faultline storm ${protocol.id} ${seed}${planted}${asked}${hurt} --generator ${hint.generator ?? 1}`
  return `${protocol.id}${mutant === null ? '' : ` ${mutant}`}, seed ${seed}: ${finding.check}: ${finding.text}\n  replay: ${replay}`
}

function watchInvariants(
  check: CheckSetup,
  found: (finding: Finding) => void,
): { see: (event: TraceEvent) => void; end: () => void } {
  const folds = new Map(check.invariants.map((invariant) => [invariant.id, invariant.begin(check)]))
  const tell = (id: string, when: string, violation: Violation | null): void => {
    if (violation === null) return
    folds.delete(id)
    found({ check: id, text: `${when}: ${JSON.stringify(violation.sentence)}` })
  }
  return {
    see: (event) => {
      for (const [id, fold] of folds) tell(id, `event ${event.seq}`, fold.see(event))
    },
    end: () => {
      for (const [id, fold] of folds) tell(id, 'at the end', fold.end())
    },
  }
}

/** If the fault model includes Byzantine nodes, an honest node that fails an assertion shows a bug in the protocol. */
function watchLives(protocol: Protocol, found: (finding: Finding) => void): (event: TraceEvent) => void {
  const traitors = new Traitors()
  const bears = !beyondOf(protocol).includes('byzantine')
  return (event) => {
    traitors.see(event)
    if (!bears || event.kind !== 'crashed' || traitors.has(event.node)) return
    if (event.reason === undefined || Object.values<string>(diskStops).includes(event.reason)) return
    found({ check: 'assertion', text: `event ${event.seq}: ${event.node} stopped: ${event.reason}` })
  }
}

function watchDurability(check: CheckSetup, found: (finding: Finding) => void): (event: TraceEvent) => void {
  const disks = new Map(check.nodes.map((node) => [node, new ShadowDisk(check.tables)]))
  const traitors = new Traitors()
  return (event) => {
    if ('node' in event) disks.get(event.node)?.see(event)
    traitors.see(event)
    if (event.kind !== 'sent' || traitors.has(event.from)) return
    const disk = disks.get(event.from)
    if (disk === undefined) return
    for (const rule of check.durability) {
      if (rule.message !== event.message.type) continue
      const missing = rule.missing(event.message, disk.image, event.from, event.to)
      const said = `event ${event.seq}: ${event.message.type} from ${event.from} (${rule.rule}): ${missing}`
      if (missing !== null) found({ check: 'durable-before-send', text: said })
    }
  }
}

/** The checks that look at the clients' side only. */
function checkRecordedHistory(check: CheckSetup, history: readonly TraceEvent[]): Verdict[] {
  const folded = ['durable-before-send', ...check.invariants.map(({ id }) => id)]
  const checks = checkNames(check).filter((name) => !folded.includes(name))
  return checkTrace({ ...check, checks }, history)
}
