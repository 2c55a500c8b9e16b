import { expect, test } from 'vitest'
import { protocolInfoOf } from '../../src/core/protocol/protocol-info-of.ts'
import LeaderTrack from '../../src/renderer/panels/timeline/LeaderTrack.vue'
import { useSession } from '../../src/renderer/stores/run/session.ts'
import { useWorkbench } from '../../src/renderer/stores/run/workbench.ts'
import { installApp, mounted } from './mounted.ts'
import { frame, state, trace } from './samples.ts'

test('During a run, the track shows no leader from the time at which the last one stepped down', () => {
  installApp()
  const note = { kind: 'role', role: 'raft.role.follower', leads: false, epoch: 1 }
  const events = trace({ kind: 'noted', node: 'n5', note, atMs: 2_153 })
  useSession().handleFrames(frame({ state: state({ nowUs: 4_400_000 }), events }))
  const { feedEvents, elapsedUs, protocol } = useWorkbench()
  const measures = { leaders: [{ node: 'n5', epoch: 1, timeUs: 300_000 }], stalls: [] }
  const track = mounted(LeaderTrack, { run: { feedEvents, elapsedUs, protocol, measures } })
  expect(track.get('.bar.mono').attributes('title')).toBe('n5 · 0.300 – 2.153 s')
  expect(track.get('.nobody').attributes('title')).toContain('2.153 – 4.400 s')
})

test('A replaced leader is drawn beside the new one until it steps down', () => {
  installApp()
  const role = (node: string, leads: boolean, epoch: number, atMs: number) =>
    ({ kind: 'noted', node, note: { kind: 'role', role: 'raft.role.leader', leads, epoch }, atMs }) as const
  const feedEvents = trace(role('n1', true, 1, 300), role('n2', true, 2, 1_000), role('n1', false, 2, 3_800))
  const leaders = [
    { node: 'n1', epoch: 1, timeUs: 300_000 },
    { node: 'n2', epoch: 2, timeUs: 1_000_000 },
  ]
  const track = mounted(LeaderTrack, {
    run: { feedEvents, elapsedUs: 5_000_000, measures: { leaders, stalls: [] } },
  })
  expect(track.findAll('.rival').map((bar) => bar.attributes('title'))).toEqual([
    'n1 also leads · 1.000 – 3.800 s',
  ])
})

test.each([
  ['raft', true],
  ['paxos', false],
  ['dynamo', false],
])('Only a protocol with a lasting leader has the track: %s', (id, isShown) => {
  installApp()
  const run = { feedEvents: [], elapsedUs: 1_000_000, protocol: protocolInfoOf({ protocol: id }) }
  expect(mounted(LeaderTrack, { run }).find('.track-row').exists()).toBe(isShown)
})
