import { expect, test } from 'vitest'
import { playView } from '../../../src/core/board/play-view.ts'
import { playFiles } from '../../../src/host/plays/saved-plays.ts'
import PlayCaption from '../../../src/renderer/panels/play/PlayCaption.vue'
import { fakeApp } from '../fake-app.ts'
import { installApp, mounted } from '../mounted.ts'

function captionAfter(id: string, movesOf: (legal: string[]) => string[]): string {
  installApp(fakeApp({}))
  const { play } = playFiles()
    .flatMap(({ plays }) => plays)
    .find(({ entry }) => entry.id === id)!
  const viewAfter = (moves: string[]) => playView(play, { step: 0, moves, switched: [], answer: null })
  const moves = movesOf(viewAfter([]).legalMoves.map(({ text }) => text))
  const view = viewAfter(moves)
  expect(view.state.moves).toEqual(moves)
  const page = mounted(PlayCaption, { view, isAsking: false, isSideBySide: false, given: null })
  const text = page.text()
  page.unmount()
  return text
}

test('a request that a crashed node cannot take is lost, and no partition is blamed', () => {
  const text = captionAfter('pbft.four', (legal) => [
    'crash n1',
    legal.find((move) => move.startsWith('request '))!,
  ])
  expect(text).toContain('Lost: Request c1→n1')
})

test('a board on which a message replaces the older ones says so, and no other does', () => {
  const rule = 'A message replaces the older ones on its link.'
  expect(captionAfter('membership.heartbeats', () => [])).toContain(rule)
  expect(captionAfter('membership.heartbeats', () => ['wait', 'wait'])).toContain(rule)
  expect(captionAfter('pbft.four', () => [])).not.toContain(rule)
})
