import { expect, test } from 'vitest'
import { clientPolicyDefaults } from '../../../src/core/workload/policy/client-policy.ts'
import { workloadDefaults } from '../../../src/core/workload/workload.ts'
import { pass, startCluster } from './one-thread-cluster.ts'

const busyWorkload = { ...workloadDefaults, kind: 'kv', clients: 1, keys: 1, ratePerSecond: 500 } as const

test.for([
  { speed: 1, gapMs: 50 },
  { speed: 0.1, gapMs: 100 },
])(
  'a busy run at speed $speed sends a frame every $gapMs ms, and loses no event',
  async ({ speed, gapMs }) => {
    const { frames } = await startCluster({
      speed,
      workload: { ...busyWorkload, policy: clientPolicyDefaults },
    })
    await pass(1_000)
    const late = frames.filter(({ takenAtMs }) => takenAtMs >= 500)
    expect(new Set(late.slice(1).map(({ takenAtMs }, i) => takenAtMs - late[i]!.takenAtMs))).toEqual(
      new Set([gapMs]),
    )
    const seqs = frames.flatMap(({ events }) => events.map(({ seq }) => seq))
    expect(seqs.length).toBeGreaterThan(100)
    expect(seqs).toEqual(seqs.map((_, i) => i + 1))
  },
)
