import { canonicalJson } from '../../../../src/core/base/canonical-json.ts'
import { nodeIds } from '../../../../src/core/model/identity.ts'
import type { Json } from '../../../../src/core/base/json.ts'
import type { NodeView } from '../../../../src/core/model/display/node-view.ts'
import { completeConfig } from '../../../../src/core/protocol/contract.ts'
import { Simulation, type SimulationSetup } from '../../../../src/core/simulator/simulation.ts'
import type { ReplicaVersion } from '../../../../src/core/trace/replica-model.ts'

export interface ReplicaComparison {
  /** The number of times that replicas held different values. */
  readonly differences: number
  readonly mismatches: readonly string[]
}

/**
 * Every 100 ms, compares the versions that a protocol's replica model derives from the trace with the nodes' actual
 * stores.
 */
export function compareReplicas(setup: SimulationSetup): ReplicaComparison {
  const { protocol, workload } = setup
  const versions = new Map<string, ReplicaVersion>()
  const config = completeConfig(protocol.configFields, setup.config)
  const model = protocol.replicas!(
    { nodes: nodeIds(setup.nodes), config, accounts: workload.accounts },
    {
      versionChanged: (node, key, version) => void versions.set(`${node} ${key}`, version),
      membersChanged() {},
    },
  )
  // Memory is ahead of the disk while a write is pending.
  const pending = new Map<string, number>()
  const simulation = new Simulation({ ...setup, fingerprinted: false }, (event) => {
    model.observe(event)
    if (event.kind === 'wrote') pending.set(event.node, event.version)
    if (event.kind === 'crashed' || (event.kind === 'synced' && event.upTo === pending.get(event.node)))
      pending.delete(event.node)
  })
  const mismatches: string[] = []
  let differences = 0
  for (let us = 0; us < setup.durationUs; us += 100_000) {
    simulation.advance(us)
    const idle = simulation.view().filter(({ node, view }) => view !== null && !pending.has(node))
    for (const key of new Set(idle.flatMap(({ view }) => Object.keys(view!.store)))) {
      const replicas = idle.filter(({ node }) => model.replicasOf(key).includes(node))
      const values = replicas.map(({ view }) => canonicalJson(storedValue(protocol.id, view!, key)))
      const actual = new Set(values.map((value) => (value === '[]' ? 'null' : value))).size
      const derived = new Set(replicas.map(({ node }) => versions.get(`${node} ${key}`) ?? null)).size
      if (actual > 1) differences++
      if (actual !== derived)
        mismatches.push(`${key} at ${us} µs: ${derived} versions of ${values.join(' ')}`)
    }
  }
  return { differences, mismatches: model.isReliable?.() === false ? ['the model gave up'] : mismatches }
}

/** Fragments of one value differ by design, so they are compared by the version that the node shows for them. */
function storedValue(protocol: string, { store, log }: NodeView, key: string): Json {
  const value = store[key] ?? null
  if (protocol !== 'erasure-coded' || value === null) return value
  return log.find(({ index }) => index === key)!.epoch
}
