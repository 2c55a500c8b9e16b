import { expect, test } from 'vitest'
import { clusterAt, type NodeAtTime } from '../../../src/core/trace/playback.ts'
import { replayedFrames } from '../../../src/renderer/stores/run/replayed-frame.ts'
import { nodeAppearance } from '../../../src/renderer/stores/run/node-appearance.ts'
import { trace } from '../samples.ts'

function termsShown(...roles: readonly (readonly [role: string, epoch: number])[]): unknown[] {
  const nodes = roles.map(([name, epoch], i): NodeAtTime => {
    const role = { kind: 'role', role: `raft.role.${name}`, leads: name === 'leader', epoch } as const
    return { node: `n${i + 1}`, up: true, paused: false, incarnation: 1, role }
  })
  return replayedFrames(nodes, 'raft').map(({ view }) => view?.epochText?.values['number'] ?? null)
}

test("a follower's term is hidden if a later term is known", () => {
  expect(termsShown(['leader', 3], ['follower', 3], ['follower', 2])).toEqual([3, 3, null])
})

test('a leader or candidate of an old term is still shown with that term', () => {
  expect(termsShown(['leader', 3], ['leader', 1], ['candidate', 2])).toEqual([3, 1, 2])
})

test("followers' terms are hidden when no leader or candidate confirms them", () => {
  expect(termsShown(['follower', 2], ['follower', 1])).toEqual([null, null])
})

test('a node of a live run is idle, not crashed, before its first start', () => {
  const events = trace({ atMs: 2, kind: 'started', node: 'n1', incarnation: 1 })
  const appearancesAt = (atUs: number): string[] =>
    replayedFrames(clusterAt(events, ['n1'], atUs).nodes).map(nodeAppearance)
  expect([appearancesAt(0), appearancesAt(2_000)]).toEqual([['idle'], ['follower']])
})
