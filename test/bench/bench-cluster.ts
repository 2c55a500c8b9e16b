import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { required } from '../../src/core/base/assert.ts'
import type { Recording } from '../../src/core/trace/recording.ts'
import type { WorkloadSettings } from '../../src/core/workload/workload.ts'
import type { Config } from '../../src/core/protocol/contract.ts'
import { protocols } from '../../src/core/protocol/registry.ts'
import { LiveCluster } from '../../src/drivers/live/control/live-cluster.ts'
import { clientPolicyDefaults } from '../../src/core/workload/policy/client-policy.ts'

export interface BenchClusterSetup {
  readonly protocol: string
  readonly nodes: number
  readonly clients: number
  /** The number of bank accounts; the default if absent. */
  readonly accounts?: number
  readonly config?: Config
  readonly ratePerSecond: number | null
  readonly recording: Recording
  readonly seconds: number
}

/**
 * Starts a live cluster with writing clients in a temporary folder. Stops the cluster and removes the folder after
 * `use`.
 */
export async function withCluster<T>(
  setup: BenchClusterSetup,
  use: (cluster: LiveCluster) => Promise<T>,
): Promise<T> {
  const { clients, accounts, ratePerSecond, nodes, recording, seconds, config = {} } = setup
  const protocol = required(
    protocols.find(({ id }) => id === setup.protocol),
    `There is no protocol ${setup.protocol}.`,
  )
  const dataFolder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const workload: WorkloadSettings = {
    kind: protocol.workloads.includes('kv') ? 'kv' : 'bank',
    clients,
    ratePerSecond,
    keys: 10,
    accounts,
    mix: { read: 0, write: 1, cas: 0 },
    targeting: 'any',
    policy: clientPolicyDefaults,
  }
  const timing = { durationUs: seconds * 1_000_000, settleUs: 2_000_000 }
  const rest = { config, mutant: null, faults: [], seed: 1, recording, nodes, workload, dataFolder }
  const cluster = await LiveCluster.start({ protocol, ...rest, ...timing })
  try {
    return await use(cluster)
  } finally {
    await cluster.stop()
    rmSync(dataFolder, { recursive: true, force: true })
  }
}
