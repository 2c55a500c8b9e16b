import { expect, test } from 'vitest'
import { isOwnClient } from '../../src/core/model/identity.ts'
import type { TraceEvent } from '../../src/core/trace/event.ts'
import { historyOf } from '../../src/core/trace/history.ts'
import { usePooledThreads } from '../pooled-threads.ts'
import { ContinuingHost } from './branch/continuing-host.ts'
import { frameWith } from './frame-with.ts'
import { branchRun } from '../../src/host/branch/branch.ts'
import { saveAs } from '../../src/host/run/run-experiment.ts'
import type { NodeFrame } from '../../src/contract/session.ts'

usePooledThreads()

const write = (value: number, home: string, node: string) =>
  ({
    kind: 'ask',
    client: `u${value}`,
    operation: { f: 'write', key: 'y', value },
    node,
    home,
    once: true,
    byUser: true,
  }) as const

test('own clients and added nodes keep their sides in a continuation, its branch and its re-run', async () => {
  const lab = await ContinuingHost.start()
  // No stall is as long as these timeouts, so n1 stays the leader.
  const parent = await lab.record({
    protocol: 'raft',
    nodes: 4,
    durationSeconds: 30,
    config: { initialVoters: 3, electionTimeoutMs: 60_000, checkQuorum: false },
    workload: { clients: 1, ratePerSecond: 0.001, policy: { giveUpMs: 1000 } },
    faults: [
      { kind: 'partition', shape: 'groups', groups: [['n1', 'n2'], ['n3']], atMs: 100, untilMs: null },
    ],
    deeds: [
      { kind: 'fire', node: 'n1', timer: 'election', atMs: 10 },
      { kind: 'addNode', node: 'n4', beside: 'n1', atMs: 200 },
      { ...write(1, 'n3', 'n1'), atMs: 300 },
    ],
  })
  const seen: TraceEvent[] = []
  lab.host.listen('session', (frame) => seen.push(...frame.events))
  const added: NodeFrame[] = []
  lab.host.listen('session', ({ nodes, state }) => state.phase === 'paused' && added.push(...nodes.slice(4)))
  await lab.continue(parent.record.id, { atUs: 400_000 })
  await lab.host.request('session.act', [{ kind: 'addNode', node: 'n5', beside: 'n3' }])
  const requests = [write(2, 'n4', 'n1'), write(3, 'n3', 'n4'), write(4, 'n5', 'n3'), write(5, 'n5', 'n1')]
  for (const request of requests) await lab.host.request('session.act', [request])
  const { state } = await frameWith(lab.host, () =>
    seen.some((one) => one.kind === 'invoked' && one.client === 'u5'),
  )
  expect(state.phase).toBe('paused')

  expect(
    added.filter(({ up, isUnstarted }) => !up && !isUnstarted),
    'n5 never looks crashed',
  ).toEqual([])

  const file = await lab.finishAfter(1_500_000)
  const output = saveAs((id) => lab.pathOf(id))
  const branch = lab.open((await branchRun(file, 500_000, {}, { output, skipsBlame: true })).record.id)
  for (const { trace } of [
    file,
    branch,
    await lab.record({ ...file.record.experiment, driver: 'simulated' }),
  ]) {
    const events = [...trace]
    const own = historyOf(events).filter(({ client }) => isOwnClient(client))
    expect(own.map(({ callUs }) => Math.round(callUs / 1000))).toEqual([300, 400, 400, 400, 400])
    const cut = events.flatMap((one) => (one.kind === 'dropped' && isOwnClient(one.from) ? one.from : []))
    expect(cut).toEqual(['u1', 'u3', 'u5'])
    expect(events.filter((one) => one.kind === 'completed' && isOwnClient(one.client))).toHaveLength(5)
  }
})
