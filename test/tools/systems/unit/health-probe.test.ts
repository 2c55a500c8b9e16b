import { expect, test } from 'vitest'
import { HealthProbe } from '../../../../src/tools/systems/drivers/adapter/health-probe.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'

const experiment = validExperiment({
  name: 'x',
  protocol: 'raft',
  workload: { kind: 'kv' },
  checks: ['linearizable'],
})

/** A cluster without roles, in which a node fails the reads of all keys but its letters in `served`. */
function clusterOf(served: Record<string, string>, { isRound = false } = {}) {
  const nodes = Object.keys(served).map((id) => ({ id, problem: null, role: null }))
  let [nowMs, keys] = [0, 'abc']
  const probe = new HealthProbe(experiment, isRound, {
    nodes: () => nodes,
    serves: () => true,
    reads: () => keys.split('').map((key) => ({ f: 'read', key })),
  })
  const call = async (_: string, node: string, _user: string, { key }: { key: string }) =>
    served[node].includes(key)
      ? { kind: 'done', value: null }
      : { kind: 'failed', reason: 'ask another node' }
  const cluster = {
    adapter: { call },
    context: { experiment, nowMs: () => nowMs },
    description: { hasRoles: false, startTimeoutMs: 10_000 },
  }
  const sleep = async (ms: number) => void (nowMs += ms)
  return {
    start: () => probe.awaitStart(cluster, sleep),
    async finalHealth(writtenKeys = keys) {
      keys = writtenKeys
      return (await probe.await(cluster, sleep, 0)).health
    },
  }
}

test.each([
  ['a standby', { n1: 'abc', n2: '' }, 'abc'],
  ['a shard without keys', { n1: 'a', n2: '', n3: 'c', n4: 'b' }, 'abc'],
  ['a shard whose key was not written', { n1: 'ab', n2: 'c' }, 'ab'],
])('%s is silent by design', async (_, served, writtenKeys) => {
  const cluster = clusterOf(served)
  expect(await cluster.start()).toBeNull()
  expect(await cluster.finalHealth(writtenKeys)).toMatchObject({
    kind: 'healthy',
    silent: [{ node: 'n2', isExplained: true }],
  })
})

test('a node that served at the start, and is silent at the end, is not excused', async () => {
  const served = { n1: 'abc', n2: 'b', n3: '' }
  const cluster = clusterOf(served)
  await cluster.start()
  served.n2 = ''
  expect((await cluster.finalHealth()).silent).toMatchObject([
    { node: 'n2', isExplained: false },
    { node: 'n3', isExplained: true },
  ])
})

test('a key that no shard returns leaves the cluster unready', async () => {
  const cluster = clusterOf({ n1: 'a', n2: 'b' })
  await cluster.start()
  expect(await cluster.finalHealth()).toMatchObject({ kind: 'unready' })
})

test('a round of `test` does not excuse a standby', async () => {
  const cluster = clusterOf({ n1: 'abc', n2: '' }, { isRound: true })
  await cluster.start()
  expect((await cluster.finalHealth()).silent).toMatchObject([{ node: 'n2', isExplained: false }])
})
