import { describe, expect, test } from 'vitest'
import { startOfPlay } from '../../../src/core/lab/board/saved-play.ts'
import { readOf, ringClients, ringDrawing, ringMoves } from '../../../src/core/report/lab/board-ring.ts'
import { playView } from '../../../src/core/board/play-view.ts'
import { Play } from '../../../src/core/board/play.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { findPlay } from '../../../src/host/plays/saved-plays.ts'

const all = 'deliver all'

function shown(moves: string[], switched: string[] = [], id = 'sharding.three') {
  const view = playView(findPlay(id), { ...startOfPlay, moves, switched })
  expect([view.skippedCount, view.problem]).toEqual([0, null])
  const ring = view.position.ring!
  const { count, title, detail } = ringDrawing(ring).lesson
  return {
    ...view,
    ring,
    centre: `${count} ${formatText(title, 'en')}, ${formatText(detail, 'en')}`,
    facts: view.position.facts.map((fact) => fact.id),
    buttons: ringMoves(view.play, view.position, view.legalMoves).map(({ text }) => text),
    click: (key: string) =>
      readOf(
        ring.keys.find(({ name }) => name === key)!,
        view.legalMoves,
      ),
  }
}

describe('the ring on a free board', () => {
  test('starts with its keys stored, and without the writes that put them there', () => {
    const { centre, play, position, ring } = shown([])
    expect(centre).toBe('12 keys, on 3 owners')
    expect(ring.servers.map(({ node }) => node)).toEqual(['n5', 'n2', 'n3', 'n4'])
    expect(ringClients(play, position).flatMap(({ operations }) => operations)).toEqual([])
  })

  test('reads a key at its old owner until that has let go, and leaves a second client for other keys', () => {
    expect(shown(['join n5']).click('grape')!.text).toBe('request get-grape n2')
    const waiting = shown([
      'join n5',
      'deliver n1>n2 Configured',
      'deliver n1>n5 Configured',
      'request get-grape n5',
    ])
    expect(waiting.click('grape')).toMatchObject({ client: 'c2', node: 'n5', isRetry: true })
    expect(waiting.click('kiwi')).toMatchObject({ client: 'c3', node: 'n3' })
  })

  test('offers the timer of a node that has missed a configuration, until it has asked again', () => {
    const { buttons } = shown([
      'join n5',
      'drop n1>n3 Configured',
      'drop n1>n4 Configured',
      all,
      'fire n4 tick',
    ])
    expect(buttons.filter((text) => text.startsWith('fire'))).toEqual(['fire n3 tick'])
  })

  test('keeps the last owner, and says why', () => {
    const { latest, ring } = shown(['leave n2', 'leave n3', all, 'leave n4'])
    expect(latest[0]!.reasons.map(({ id }) => id)).toEqual(['refusesLast'])
    expect(ring.keys.filter(({ owner, state }) => owner === 'n4' && state === 'stored')).toHaveLength(12)
  })

  test('counts two joins at once together, and two in turn apart', () => {
    // n5 takes three of n2's seven keys, and n6 the other four.
    const start = ['leave n5', all, 'join n5']
    const [atOnce, inTurn] = [[], [all]].map((between) =>
      shown([...start, ...between, 'join n6', all], [], 'sharding.four'),
    )
    expect([atOnce!.centre, inTurn!.centre]).toEqual(['7 keys move, in 2 changes', '4 keys move, all to n6'])
    expect(atOnce!.ring.keys.filter(({ state }) => state !== 'stored')).toEqual([])
  })

  test('with every node crashed shows their keys as unavailable, and offers only restarts', () => {
    const nodes = ['n1', 'n2', 'n3', 'n4', 'n5']
    const { centre, facts, buttons } = shown(nodes.map((node) => `crash ${node}`))
    expect(centre).toBe('12 keys are unavailable, n2 n3 n4 n5 are down')
    expect(facts).toEqual(['onlyCopy', 'controllerDown'])
    expect(buttons.filter((text) => !/^(request|deliver)/.test(text))).toEqual(
      nodes.map((node) => `restart ${node}`),
    )
  })

  test('with every rule off still makes each move, and says what is wrong', () => {
    const switched = shown([]).rules.map(({ id }) => id)
    const { centre, facts } = shown(['join n5', all, 'request get-bread n4'], switched)
    expect(centre).toBe('9 keys move, only 3 to n5')
    expect(facts).toEqual(['servedTwice', 'needless'])
  })
})

test('a puzzle on sharding has neither the ring nor its moves', () => {
  const puzzle = new Play({ ...findPlay('sharding.three'), budget: {} })
  expect(puzzle.position.ring).toBeUndefined()
  expect(puzzle.legalMoves().filter(({ kind }) => kind === 'join' || kind === 'leave')).toEqual([])
})
