import { expect, test } from 'vitest'
import type { PlayedNode } from '../../src/core/trace/playback.ts'
import { playedPicture } from '../../src/renderer/workbench/played-frame.ts'

function termsShown(...roles: readonly (readonly [role: string, epoch: number])[]): unknown[] {
  const nodes = roles.map(([name, epoch], i): PlayedNode => {
    const role = { kind: 'role', role: `raft.role.${name}`, leads: name === 'leader', epoch } as const
    return { node: `n${i + 1}`, up: true, paused: false, incarnation: 1, role }
  })
  const picture = playedPicture(
    { nodes, faults: [] },
    nodes.map(({ node }) => node),
    'raft',
  )
  return picture.nodes.map(({ view }) => view?.epochText?.values['number'] ?? null)
}

test('a follower is not shown in a term that it may have left without a word', () => {
  expect(termsShown(['leader', 3], ['follower', 3], ['follower', 2])).toEqual([3, 3, null])
})

test('who still leads or stands in an old term is shown in it', () => {
  expect(termsShown(['leader', 3], ['leader', 1], ['candidate', 2])).toEqual([3, 1, 2])
})

test('an old term does not come back when the leader of the later one is gone', () => {
  expect(termsShown(['follower', 2], ['follower', 1])).toEqual([null, null])
})
