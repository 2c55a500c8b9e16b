import { prng, type Prng } from '../base/prng.ts'
import type { CheckSetup } from '../check/check-setup.ts'
import { checkNames } from '../check/check-names.ts'
import { judge } from '../check/judge.ts'
import { ShadowDisk } from '../check/shadow-disk.ts'
import { beyondOf } from '../fault/beyond.ts'
import { diskFaults, isDamaging } from '../fault/kinds/index.ts'
import type { Fault, FaultKind } from '../model/fault.ts'
import { diskStops } from '../disk/ailment.ts'
import { isSelector } from '../fault/selector.ts'
import { drawDeaths, stormFaults, traitorsOf } from '../fault/storm.ts'
import { clientIds, nodeIds, type NodeId } from '../model/identity.ts'
import type { Violation } from '../model/verdict.ts'
import { isTransactional, type Outcome } from '../model/operation.ts'
import {
  completeConfig,
  type Cluster,
  type Config,
  type ConfigField,
  type ConfigValue,
  type Protocol,
  type StormHint,
} from '../protocol/contract.ts'
import { Simulation, type SimulationSetup } from '../simulator/simulation.ts'
import type { TraceEvent } from '../trace/event.ts'
import { Traitors } from '../trace/traitors.ts'
import { workloadDefaults } from '../workload/workload.ts'
import { diskStorm, targetsOf } from './disk-storm.ts'
import { Service } from './service.ts'
import { drawSwarm } from './swarm.ts'

/** What a storm brought to light: which check, and what it says. */
export interface Finding {
  readonly check: string
  readonly text: string
}

export interface StormOutcome {
  readonly findings: readonly Finding[]
  readonly operations: { readonly [outcome in Outcome]: number }
  readonly fingerprint: string
}

const durationMs = 4_000
const settleUs = 4_000_000

/**
 * A storm from its seed: node count, settings, workload and faults, all within the protocol's fault model. The same
 * protocol and seed give the same storm, whatever the mutant; a hint replaces what it names. Transactions come by hint only,
 * so that known seeds keep their storms.
 */
export function stormSetup(
  protocol: Protocol,
  seed: number,
  mutant: string | null = null,
  hint: StormHint = {},
): SimulationSetup {
  const chance = prng(seed, 'storm set-up')
  const { min, max, default: usual } = protocol.nodeCount
  const counts = [usual, usual, usual, 1, 3, 4, 5, 5].filter((count) => count >= min && count <= max)
  const nodes = chance.pick(counts)
  const config = drawConfig(protocol.configFields, chance)
  const kind = chance.pick(protocol.workloads.filter((one) => !isTransactional(one)))
  const count = hint.nodes ?? nodes
  const swarm = drawSwarm(protocol, count, chance)
  const workload = {
    ...workloadDefaults,
    kind: hint.workload ?? kind,
    clients: chance.integer(2, 6),
    ratePerSecond: chance.pick([20, 40, 80]),
    targeting: chance.chance(0.1) ? 'home' : 'any',
  } as const
  const wanted = { ...config, ...hint.config }
  const tolerated = protocol.faultModel.toleratedFailures(count)
  const kinds = (hint.faults as readonly FaultKind[] | undefined) ?? swarm.kinds
  const storm = { ...swarm, kinds, traitors: traitorsOf(nodeIds(count), tolerated, seed) }
  const isPossible = protocol.configProblem(completeConfig(protocol.configFields, wanted), count) === null
  const chosen = isPossible ? wanted : (hint.config ?? {})
  const deaths = hint.faults === undefined ? deathsOf(protocol, chosen, storm, count, seed) : []
  return {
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
}

function clusterOf({ configFields }: Protocol, nodes: number, config: Config): Cluster {
  return { nodes: nodeIds(nodes), config: completeConfig(configFields, config) }
}

const memberships: readonly FaultKind[] = ['add-member', 'add-learner', 'remove-member']

/** Who stays dead: as many as the protocol can serve without. */
function deathsOf(
  protocol: Protocol,
  config: Config,
  { kinds, traitors }: { readonly kinds: readonly FaultKind[]; readonly traitors: readonly NodeId[] },
  count: number,
  seed: number,
): Fault[] {
  const chance = prng(seed, 'deaths')
  // Where members are taken away the dead may become too many of those that are left.
  if (chance.chance(0.3) || kinds.some((kind) => memberships.includes(kind))) return []
  const cluster = clusterOf(protocol, count, config)
  // A traitor uses up a failure too.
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
 * Runs to the end or to the first finding (`whole`: always to the end). The trace is judged as it comes; only the
 * history is kept.
 */
export function runStorm(setup: SimulationSetup, { whole = false } = {}): StormOutcome {
  const { protocol } = setup
  const check: CheckSetup = {
    nodes: nodeIds(setup.nodes),
    config: completeConfig(protocol.configFields, setup.config),
    workload: setup.workload.kind,
    accounts: setup.workload.accounts,
    tables: protocol.tables,
    invariants: protocol.invariants,
    durability: protocol.durability,
    checks: null,
    copies: protocol.restMs !== undefined,
  }
  const promises =
    protocol.promises?.(completeConfig(protocol.configFields, setup.config), check.workload) ?? null
  const findings: Finding[] = []
  const history: TraceEvent[] = []
  const operations = { ok: 0, fail: 0, info: 0 }
  const found = (finding: Finding): void => void findings.push(finding)
  const invariants = watchInvariants(check, found)
  const isAnybodyLost = setup.faults.some((fault) => fault.untilMs === null || isDamaging(fault))
  const waits = isAnybodyLost ? (protocol.faultModel.waits ?? []) : []
  const quietUs = quietAfter(setup)
  let service = quietUs === 0 ? serviceAfter(setup) : null
  const watches = [
    invariants.see,
    watchDurability(check, found),
    watchLives(protocol, found),
    (event: TraceEvent): void => service?.see(event),
  ]
  const simulation = new Simulation(
    { ...setup, quietUs, durationUs: service?.endUs ?? setup.durationUs },
    (event) => {
      for (const watch of watches) watch(event)
      if (event.kind === 'invoked' || event.kind === 'completed') history.push(event)
      if (event.kind === 'completed') operations[event.outcome]++
    },
  )
  try {
    while (!simulation.isFinished && (whole || findings.length === 0)) {
      simulation.advance(simulation.nowUs + 20_000)
      if (service === null || simulation.nowUs < setup.durationUs || !service.isOver(simulation.nowUs))
        continue
      const mayWait = simulation.view().some(({ view }) => waits.includes(view?.trouble?.key ?? ''))
      if (service.problem !== null && !mayWait) found({ check: 'liveness', text: service.problem })
      simulation.finish()
      service = null
    }
    const apart = quietUs > 0 && simulation.isFinished ? differences(simulation) : null
    if (apart !== null) found({ check: 'liveness', text: apart })
  } catch (failure) {
    findings.push({ check: 'assertion', text: String(failure instanceof Error ? failure.stack : failure) })
  }
  if (whole || findings.length === 0) invariants.end()
  if (whole || findings.length === 0) findings.push(...judgeHistory({ ...check, promises }, history))
  return { findings, operations, fingerprint: simulation.fingerprint }
}

/** How long a cluster is left alone that must become level by itself. The first write of a client would help it on. */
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

/** Members that have not decided the same, as a sentence; null: there are none. */
function differences(simulation: Simulation): string | null {
  const members = simulation
    .view()
    .flatMap(({ node, view }) =>
      view === null || view.shape === 'outside' ? [] : [{ node, decided: view.progress.decided }],
    )
  if (new Set(members.map(({ decided }) => decided)).size < 2) return null
  const counts = members.map(({ node, decided }) => `${node} ${decided}`).join(', ')
  return `All faults ended long ago, nobody writes, and the members have not decided the same: ${counts}.`
}

/** The demand for service after a storm; none where clients may be at a node that does not serve, or after faults beyond the model. */
function serviceAfter({
  protocol,
  nodes,
  config,
  faults,
  workload,
  durationUs,
}: SimulationSetup): Service | null {
  const beyond = beyondOf(protocol)
  const { faultModel } = protocol
  const cluster = clusterOf(protocol, nodes, config)
  const recoveryMs = faultModel.recoveryMs(cluster.config)
  if (
    recoveryMs === null ||
    workload.targeting === 'home' ||
    faults.some(({ kind }) => beyond.includes(kind))
  )
    return null
  const killed = faults.filter(({ untilMs }) => untilMs === null)
  const hurt = targetsOf([...killed, ...faults.filter(isDamaging)])
  // Damage to whomever a selector picks may leave no good copy.
  if (faults.some(isDamaging) && (hurt.some(isSelector) || !servesWithout(protocol, hurt, cluster)))
    return null
  const dead = faultModel.repairs === true ? targetsOf(killed) : hurt
  return new Service({
    wholeUs: durationUs,
    recoveryUs: recoveryMs * 1000,
    // Where answers must agree, only the second attempt goes to everybody.
    patienceUs: workload.policy.timeoutMs * 1000 * (protocol.replyQuorum === undefined ? 1 : 2),
    isPartial: dead.length > 0 && faultModel.canServe !== undefined,
    clients: clientIds(workload.clients),
    canServe: (operation) => faultModel.canServe?.(operation, dead, cluster) ?? true,
  })
}

/** One line for a failure: what was found, and the command that runs the same storm again. */
export function report(setup: SimulationSetup, finding: Finding): string {
  const { protocol, seed, mutant, workload, faults } = setup
  const planted = mutant === null ? '' : ` --mutant ${mutant}`
  const asked = isTransactional(workload.kind) ? ` --workload ${workload.kind}` : ''
  const hurt = faults.some(({ kind }) => diskFaults.includes(kind)) ? ' --disks' : ''
  const replay = `npm run -s faultline -- storm ${protocol.id} ${seed}${planted}${asked}${hurt}`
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

/** Where traitors are within the fault model an honest node that trips over one is a mistake of the protocol. */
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

/** The checks that look at the clients' side only. One that runs out of its bound is a finding too: a storm is small. */
function judgeHistory(check: CheckSetup, history: readonly TraceEvent[]): Finding[] {
  const folded = ['durable-before-send', ...check.invariants.map(({ id }) => id)]
  const checks = checkNames(check).filter((name) => !folded.includes(name))
  return judge({ ...check, checks }, history).flatMap(({ check: name, answer, sentence, promised }) =>
    (answer === 'illegal' && promised !== false) || sentence.key === 'check.bound'
      ? [{ check: name, text: `${answer}: ${JSON.stringify(sentence)}` }]
      : [],
  )
}

/** Half of the fields keep their default; numbers go down, evenly over the orders of magnitude, towards their bound. */
function drawConfig(fields: readonly ConfigField[], chance: Prng): Config {
  const drawn = fields.flatMap((field): [string, ConfigValue][] =>
    chance.chance(0.5) ? [] : [[field.name, drawValue(field, chance)]],
  )
  return Object.fromEntries(drawn)
}

function drawValue(field: ConfigField, chance: Prng): ConfigValue {
  if (field.kind === 'flag') return chance.chance(0.25) ? !field.default : field.default
  if (field.kind === 'choice') return chance.pick(field.choices)
  const low = Math.max(field.min, 1)
  const value = Math.round(low * (Math.max(field.default, low) / low) ** chance.unit())
  return Math.min(field.max, Math.max(field.min, value))
}
