/** Draws the experiments of the checker of statements. */
import { UserError } from '../../../src/contract/user-error.ts'
import { prng, type Prng } from '../../../src/core/base/prng.ts'
import type { Experiment } from '../../../src/core/experiment/experiment.ts'
import { nodeIds } from '../../../src/core/model/identity.ts'
import type { ConfigField, ProtocolInfo } from '../../../src/core/protocol/contract.ts'
import { protocolInfos } from '../../../src/core/protocol/protocol-infos.ts'
import { validExperiment } from '../../../src/host/experiments/experiment-text.ts'

/**
 * Consecutive seeds cycle through the protocols, and draw what students vary too. A named protocol keeps its defaults.
 * A draw that the validator refuses is replaced by the next.
 */
export function randomExperiment(seed: number, protocol?: string): Experiment {
  const [random, variations] = [prng(seed, 'statements'), prng(seed, 'variations')]
  const info = protocolInfos.find(({ id }) => id === protocol) ?? protocolInfos[seed % protocolInfos.length]!
  for (;;)
    try {
      const varied =
        protocol === undefined ? drawVariation(info, variations) : { nodes: info.nodeCount.default }
      return validExperiment({ ...drawExperiment(info, seed, varied.nodes, random), ...varied })
    } catch (error) {
      if (!(error instanceof UserError)) throw error
    }
}

/** The size of the cluster, some settings, an injected bug and an intervention. */
function drawVariation({ nodeCount, configFields, names, messages }: ProtocolInfo, random: Prng) {
  const { min, max, default: usual } = nodeCount
  const nodes = random.chance(0.5) ? usual : random.integer(Math.max(min, 2), Math.min(max, usual + 2))
  const valueOf = (field: ConfigField) => {
    if (field.kind !== 'number') return field.kind === 'flag' ? !field.default : random.pick(field.choices)
    const value =
      field.default < 10 ? field.default + random.pick([-1, 1, 2]) : field.default * random.pick([0.5, 2, 4])
    return Math.min(field.max, Math.max(field.min, Math.round(value)))
  }
  const changed = configFields.filter((field) => !('weakerValues' in field) && random.chance(0.15))
  const intercept = {
    kind: 'intercept',
    atMs: random.integer(800, 2_500),
    next: { type: random.pick(Object.keys(messages)), count: random.pick([1, 10, 100]) },
    how: random.pick([{ kind: 'drop' }, { kind: 'delay', byMs: 300 }, { kind: 'double', afterMs: 20 }]),
  }
  return {
    nodes,
    config: Object.fromEntries(changed.map((field) => [field.name, valueOf(field)])),
    ...(random.chance(0.2) && { mutant: random.pick(names.mutant) }),
    ...(random.chance(0.2) && { deeds: [intercept] }),
  }
}

function drawExperiment(info: ProtocolInfo, seed: number, nodeCount: number, random: Prng): object {
  const nodes = nodeIds(nodeCount)
  const clientCount = random.pick([1, 3, 5, 5, 5, 8])
  const placement = random.chance(0.4) ? drawSites(nodes, clientCount, random) : null
  const node = (): string => (info.leaderless !== true && random.chance(0.3) ? 'leader' : random.pick(nodes))
  const target = (): string =>
    placement !== null && random.chance(0.4) ? `site:${random.pick(placement.sites).name}` : node()
  const links = (): string => (random.chance(0.35) ? 'all' : random.chance(0.1) ? 'clients' : target())
  const clients = (): object =>
    random.pick([{}, { clients: 'home' }, { clients: 'home' }, { clients: 'everywhere' }])
  const split = (): string[][] => {
    const [shuffled, size] = [random.shuffle(nodes), random.integer(1, nodes.length - 1)]
    return [shuffled.slice(0, size), shuffled.slice(size)]
  }
  const crash = (): object => ({ kind: 'crash', target: target() })
  const actions = [
    ...[crash, crash, crash, crash],
    () => ({ kind: 'pause', target: target() }),
    () => ({ kind: 'partition', shape: 'groups', groups: split(), ...clients() }),
    () => ({ kind: 'partition', shape: 'isolate', target: target(), ...clients() }),
    () => ({ kind: 'partition', shape: 'isolate', target: target(), ...clients() }),
    () => ({ kind: 'partition', shape: 'one-way', target: target() }),
    () => ({ kind: 'partition', shape: random.pick(['bridge', 'ring']), ...clients() }),
    () => ({ kind: 'loss', links: links(), probability: random.pick([0.1, 0.3, 0.6, 1]) }),
    () => ({ kind: 'delay', links: links(), meanMs: random.integer(5, 200), jitterMs: 2 }),
    () => ({ kind: 'clog', links: target() }),
    () => ({ kind: 'slow-node', target: target(), stepMs: random.integer(1, 30) }),
    () => ({ kind: 'slow-disk', target: target(), delayMs: random.integer(5, 200) }),
    () => ({ kind: random.pick(['wipe', 'wipe', 'bit-rot', 'full-disk', 'torn-write']), target: node() }),
    () => ({ kind: random.pick(['wipe', 'bit-rot', 'write-error', 'rollback']), target: node() }),
    () => ({ kind: 'byzantine', target: node(), behaviour: 'mute' }),
  ]
  const faults = Array.from({ length: random.pick([0, 1, 1, 2, 2, 2, 2, 3, 3, 3, 4]) }, () => {
    const atMs = random.integer(800, 2_500)
    return {
      ...random.pick(actions)(),
      atMs,
      ...(random.chance(0.9) && { untilMs: atMs + random.integer(150, 1_800) }),
    }
  })
  const backOff = {
    kind: random.pick(['fixed', 'exponential']),
    baseMs: random.pick([50, 200]),
    maxMs: 2_000,
  }
  const policy = {
    ...(random.chance(0.3) && { backOff }),
    ...(random.chance(0.25) && {
      breaker: { failures: random.integer(1, 4), openMs: random.pick([300, 1_500]) },
    }),
    ...(random.chance(0.1) && { retries: random.integer(0, 3) }),
    ...(random.chance(0.1) && { hedgeAfterMs: 50 }),
    ...(random.chance(0.15) && { balance: random.pick(['round-robin', 'least-loaded']) }),
  }
  return {
    ...{
      name: `statements ${seed}`,
      protocol: info.id,
      driver: 'simulated',
      seed,
      durationSeconds: 5,
      ...placement,
    },
    workload: {
      ...{
        kind: random.pick(info.workloads),
        clients: clientCount,
        ratePerSecond: random.pick([20, 40]),
        policy,
      },
      ...(random.chance(0.08) && { targeting: 'home' }),
    },
    ...(random.chance(0.2) && {
      disk: random.pick([{ checks: 'checksums' }, { mirrored: [nodes[0]] }, { scrubMs: 500 }]),
    }),
    faults: faults.sort((a, b) => a.atMs - b.atMs),
  }
}

/** Two or three sites. The last may have only clients. */
function drawSites(nodes: readonly string[], clientCount: number, random: Prng) {
  const names = ['east', 'west', 'south'].slice(0, random.integer(2, 3))
  const sites = names.map((name) => ({ name, nodes: [] as string[], clients: [] as string[] }))
  const withNodes = random.chance(0.25) ? sites.slice(0, -1) : sites
  for (const [i, node] of random.shuffle(nodes).entries()) withNodes[i % withNodes.length]!.nodes.push(node)
  for (let i = 1; i <= clientCount; i++) if (random.chance(0.7)) random.pick(sites).clients.push(`c${i}`)
  const latencies = names.flatMap((first, i) =>
    names.slice(i + 1).map((second) => ({ between: [first, second], oneWayMs: random.pick([1, 5, 20]) })),
  )
  return { sites, latencies }
}
