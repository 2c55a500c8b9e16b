import { expect, test } from 'vitest'
import { playView } from '../../src/core/board/play-view.ts'
import { playFiles } from '../../src/host/plays/saved-plays.ts'
import { search } from '../../src/renderer/kit/search/search.ts'
import { falseClaims, theoryEntries } from '../../src/renderer/stores/library/false-claims.ts'
import { parsePlayState } from '../../src/renderer/stores/library/play-address.ts'

const plays = playFiles().flatMap((file) => file.plays)
const claims = falseClaims(
  playFiles().map((file) => ({ ...file, plays: file.plays.map(({ entry }) => entry) })),
)

test.each([
  ['可用性公式', 'theory placement'],
  ['至少一个参与者', 'theory commit'],
  ['至少一个参与者', '2pc-no 0'],
  ['setnx', 'lock-setnx 0'],
  ['1/m', 'theory rebalancing'],
  ['faster Raft', 'theory message-cost'],
  ['脑裂', 'raft-two-leaders 0'],
])('a search for %s finds the claim %s', (query, id) => {
  expect(search(query, claims, ({ texts }) => texts).map(({ item }) => item.id)).toContain(id)
})

test.each([
  ['可用性公式', 'availability'],
  ['p^n', 'availability'],
  ['汉明码', 'erasure-coding'],
  ['R + W > N', 'quorums'],
])('a search for %s finds the theory page %s first', (query, id) => {
  expect(search(query, theoryEntries, ({ texts }) => texts)[0]?.item.id).toBe(id)
})

test('a claim that needs a rule switched off opens the current script with both of its endings', () => {
  const routes = claims.flatMap(({ proof: { route } }) => (route.view === 'play' && route.state ? route : []))
  expect(routes.length).toBeGreaterThan(0)
  for (const { id, revision, state } of routes) {
    const { entry, play } = plays.find((found) => found.entry.id === id)!
    expect(revision).toBe(entry.revision)
    expect(playView(play, parsePlayState(state).state), id).toMatchObject({
      comparison: { isScripted: true },
      problem: null,
    })
  }
})
