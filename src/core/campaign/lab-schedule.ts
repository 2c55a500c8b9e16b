/** The schedules that a lab's requirements add to the usual ones. */
import { defaultRecoveryMs, type CodeFault, type Manifest } from '../code/manifest.ts'
import type { Experiment } from '../experiment/experiment.ts'
import type { Fault } from '../model/fault.ts'
import { nodeIds } from '../model/identity.ts'
import type { Intervention } from '../model/intervention.ts'
import type { Operation } from '../model/operation.ts'
import { protocolInfoOf } from '../protocol/protocol-info-of.ts'
import { idleRatePerSecond } from '../workload/client-timing.ts'
import { withTriggers, type Schedule } from './triggers/schedule.ts'

/** About one seed in this many removes a minority. */
const period = 6

export function withRejoiningNodes(
  base: Experiment,
  manifest: Manifest,
  profile: 'rejoining-nodes' | 'late-rejoining-nodes',
): Schedule {
  // The additional second leaves the usual scripts their time.
  const durationSeconds = base.durationSeconds + (profile === 'late-rejoining-nodes' ? 1 : 0)
  const largest = { ...base, nodes: Math.max(...manifest.nodes), durationSeconds }
  return withTriggers(largest, protocolInfoOf(largest), profile)
}

/**
 * Aims at ABD's write-back. In each round, a write reaches only the node that coordinates it. That node then serves a
 * read, and is isolated once it has heard the others, and a later read asks them. Every message takes one hop's time, so
 * the faults need no message names.
 */
export function withPartialWrites(base: Experiment): Schedule {
  const hopMs = 20
  const roundMs = 25 * hopMs
  const nodes = nodeIds(3)
  const durationMs = nodes.length * roundMs
  const faults: Fault[] = [
    { kind: 'delay', links: 'all', meanMs: hopMs, jitterMs: 0, atMs: 0, untilMs: durationMs },
  ]
  const interventions: Intervention[] = []
  for (const [round, target] of nodes.entries()) {
    const at = (hops: number): number => round * roundMs + hops * hopMs
    const isolate = (from: number, to: number): number =>
      faults.push({ kind: 'partition', shape: 'isolate', target, atMs: at(from), untilMs: at(to) })
    const ask = (hops: number, node: string, operation: Operation): number =>
      interventions.push({
        kind: 'ask',
        client: `c${interventions.length + 1}`,
        node,
        operation,
        atMs: at(hops),
      })
    ask(1, target, { f: 'write', key: 'x', value: 1 + round })
    isolate(3.5, 5)
    ask(6, target, { f: 'read', key: 'x' })
    isolate(8.5, 20)
    ask(10, nodes[(round + 1) % nodes.length]!, { f: 'read', key: 'x' })
  }
  const workload = {
    ...base.workload,
    keys: 1,
    clients: interventions.length,
    ratePerSecond: idleRatePerSecond,
  }
  return {
    ...base,
    nodes: nodes.length,
    workload,
    durationSeconds: durationMs / 1000,
    faults,
    deeds: interventions,
  }
}

/** One compare-and-set that fails and one that succeeds, each with a read that shows which. The workload's values are smaller. */
function compareAndSets(key: string): Operation[] {
  const read = { f: 'read', key } as const
  return [
    { f: 'write', key, value: 101 },
    { f: 'cas', key, from: 100, to: 102 },
    read,
    { f: 'cas', key, from: 101, to: 103 },
    read,
  ]
}

/**
 * Drops the first response to every operation, so that the client learns each result from a retry. There is one client
 * and no fault, so the history is sequential, and each wrong result shows.
 */
export function withLostResponses(base: Experiment, manifest: Manifest): Schedule {
  const { kind, mix, policy } = base.workload
  const readyMs = manifest.recoveryMs ?? defaultRecoveryMs
  const durationMs = readyMs + 8 * policy.timeoutMs
  const hasCas = (kind === 'kv' || kind === 'register') && mix.cas > 0
  const asks = (hasCas ? compareAndSets(kind === 'kv' ? 'k1' : 'x') : []).map((operation): Intervention => ({
    kind: 'ask',
    client: 'c1',
    operation,
    atMs: readyMs,
  }))
  // An operation whose response is dropped takes a timeout, which bounds their number.
  const drops = Array.from(
    { length: Math.ceil(durationMs / policy.timeoutMs) + 1 },
    (_, i): Intervention => ({
      kind: 'intercept',
      next: { type: 'Response', to: 'c1', members: { seq: i + 1 } },
      how: { kind: 'drop' },
      atMs: 0,
    }),
  )
  return {
    ...base,
    workload: { ...base.workload, keys: 1, clients: 1, ratePerSecond: 5 },
    durationSeconds: durationMs / 1000,
    faults: [],
    deeds: [...drops, ...asks],
  }
}

/** Removes one minority for good. The seeds take the minorities in turn, so that every node of every cluster is in one. */
export function withMinorityLost(base: Experiment, manifest: Manifest): Schedule | null {
  const cases = manifest.nodes.flatMap((size) => {
    const count = Math.floor((size - 1) / 2)
    const ids = nodeIds(size)
    const length = count === 0 ? 0 : Math.ceil(size / count)
    return Array.from({ length }, (_, i) => ({ size, minority: ids.slice(i * count, (i + 1) * count) }))
  })
  if (cases.length === 0) return null
  const { size, minority } = cases[Math.floor(base.seed / period) % cases.length]!
  // An eventually consistent node may acknowledge an update that nobody else has, so it is down from the start.
  const isEventual = manifest.consistency === 'eventual'
  const when = { atMs: isEventual ? 0 : 1_000, untilMs: null }
  // Clients would still reach a node that is cut off, and a crash would ask for persistence: a pause does neither.
  const kind = isEventual ? 'crash' : 'pause'
  const faults = minority.map((target): Fault => ({ kind, target, ...when }))
  // The majority that remains includes a node that has to catch up.
  const lagging = nodeIds(size).findLast((node) => !minority.includes(node))!
  if (!isEventual && manifest.faults.includes('partition'))
    faults.unshift({ kind: 'partition', shape: 'isolate', target: lagging, atMs: 500, untilMs: when.atMs })
  const model = {
    faults: [...new Set<CodeFault>([...manifest.faults, kind])],
    tolerates: 'minority',
  } as const
  const code = { ...base.code!, manifest: { ...manifest, ...model } }
  return { ...base, code, nodes: size, durationSeconds: 2, faults, liveness: true }
}
