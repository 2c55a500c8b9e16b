import { flushPromises } from '@vue/test-utils'
import { expect, test } from 'vitest'
import type { FoundPlay } from '../../../src/contract/code-board.ts'
import { stateChanges, stateTree } from '../../../src/core/code/node-state.ts'
import { createStateCodec } from '../../../src/core/code/state-codec.ts'
import { textFor, verbatim } from '../../../src/core/text/catalogue-text.ts'
import { changeText, stateRows } from '../../../src/renderer/kit/state-rows.ts'
import { citeMoves, linkedPieces } from '../../../src/renderer/panels/code-board/cited-moves.ts'
import {
  answerOf,
  noPlays,
  playOf,
  undone,
  withFailure,
  withMoves,
} from '../../../src/renderer/stores/code-board/kept-plays.ts'
import { useCodeBoard } from '../../../src/renderer/stores/code-board/use-code-board.ts'
import { useFailedReads } from '../../../src/renderer/stores/host/failed-reads.ts'
import { fakeApp } from '../fake-app.ts'
import { inSetup, installApp } from '../mounted.ts'
import { runDetail } from '../samples.ts'

test('the tree opens the path to each change, lists a deleted field, and folds the rest', () => {
  const [before, after] = [{ b: 2, c: 1 }, { c: 1 }].map((data, i) =>
    createStateCodec().encode(
      { term: 1, log: [1], votes: [], role: 'leader', machine: { data, index: i } },
      'state',
    ),
  ) as [string, string]
  const textsOf = (toggled: Map<string, boolean>) =>
    stateRows(stateTree(after), stateChanges(before, after), { toggled, pinned: ['log'] }).map((row) =>
      row.kind === 'field'
        ? `${row.depth} ${row.name}${row.change === null ? '' : '*'}`
        : row.kind === 'rest' && row.names.join(),
    )
  expect(textsOf(new Map())).toEqual(['0 log', '0 machine', '1 data.b*', '1 index*', 'term,votes,role'])
  expect(textsOf(new Map([['["machine","data"]', true]]))).toEqual([
    '0 log',
    '0 machine',
    '1 data',
    '2 c',
    '2 b*',
    '1 index*',
    'term,votes,role',
  ])
})

test('a collection with many changes stays closed, and the change after it is listed', () => {
  const [before, after] = [0, 50].map((count) =>
    createStateCodec().encode({ items: Array.from({ length: count }, () => 1), count }, 'state'),
  ) as [string, string]
  expect(stateRows(stateTree(after), stateChanges(before, after), { toggled: new Map() })).toMatchObject([
    { name: 'items', isOpen: false, changeCount: 50 },
    { name: 'count', changeCount: 1 },
  ])
})

test('a field that one move adds and deletes is not called new', () => {
  expect(changeText({ before: null, after: null }, 40)).toBe('deleted')
})

test('a time becomes a link to its move, unless it is after the last one or is a user’s value', () => {
  // The second move is impossible, and takes no time.
  const listed = [1_004, 1_004, 2_008].map((endUs) => ({ endUs }))
  const cited = (time2: string) =>
    linkedPieces(
      citeMoves(
        textFor('linearizable.read-before-write', {
          reader: 'c1',
          writer: 'c2',
          key: 'x',
          value: '0.002 s',
          time: '0.001004 s',
          time2,
        }),
        listed,
      ),
    )
      .map(({ text, move }) => (move === undefined ? text : `[${text}](${move})`))
      .join('')
  const start = 'c1 observed 0.002 s in x at [move 1](1), before c2 invoked its write at'
  expect(cited('0.002 s')).toBe(`${start} [move 3](3).`)
  expect(cited('3.000 s')).toBe(`${start} 3.000 s.`)
})

function failure(run: string, moves: string[]): FoundPlay {
  const board = { nodes: 3, seed: 1, config: {}, mutant: null, requests: {}, automatic: [] }
  const finding = {
    check: 'agree',
    kind: 'safety',
    sentence: verbatim(''),
    hasFaults: false,
    recurs: true,
  } as const
  return {
    ...finding,
    run,
    board,
    moves,
    opensAt: moves.length,
    source: '',
    requirements: null,
    isMinimal: true,
  }
}

test('undoing the first move of a branch returns to the moves of the test', () => {
  const branched = withMoves(playOf(failure('run', ['a', 'b', 'c'])), ['a', 'x', 'y'], 3)
  expect(undone(branched)).toMatchObject({ at: 2, branch: ['a', 'x', 'y'] })
  expect(undone(undone(branched))).toMatchObject({ at: 1, branch: null, moves: ['a', 'b', 'c'] })
})

test('the last five different failures are kept', () => {
  const failures = [...'abcdeff'].map((move, i) => failure(String(i), [move]))
  const { plays, current } = failures.reduce(withFailure, noPlays)
  expect(plays.map(({ moves }) => moves.join())).toEqual(['', 'b', 'c', 'd', 'e', 'f'])
  expect(current).toBe(plays.at(-1)!.id)
})

test('skipped moves and a stall are undecided, not passed', () => {
  const found = failure('run', ['a'])
  const replay = { kind: 'replayed', violation: null, skippedCount: 0 } as const
  expect([
    answerOf(playOf(found), replay),
    answerOf(playOf(found), { ...replay, skippedCount: 1 }),
    answerOf(playOf({ ...found, kind: 'liveness' }), replay),
    answerOf(playOf({ ...found, recurs: false }), replay),
  ]).toEqual(['ok', 'unknown', 'unknown', 'unknown'])
})

test.each([
  ['is shown', [runDetail().summary], 'Refused.'],
  ['only ends it if the run is deleted', [], undefined],
])('the search for fewer moves goes on in slices, and a failure %s', async (_, library, message) => {
  const slices = ['abc', 'ab', 'a'].map((moves) => ({
    ...failure(runDetail().summary.id, moves.split('')),
    isMinimal: false,
  }))
  const kept = withFailure(noPlays, slices.shift()!)
  installApp(
    fakeApp({
      'code.getPlays': () => Promise.resolve({ kept, problem: null }),
      'code.shrinkPlay': async () => slices.shift() ?? Promise.reject(new Error('Refused.')),
      'runs.list': () => Promise.resolve(library),
    }),
  )
  const board = inSetup(() =>
    useCodeBoard(() => ({ owner: 'own', file: 'own.ts', source: '', requirements: null, isEditable: true })),
  )
  await flushPromises()
  expect([board.shorter?.moves, board.isShrinking, useFailedReads().unplaced?.message]).toEqual([
    ['a'],
    false,
    message,
  ])
})

test.each([
  ['just after the search for fewer moves ends is made', ['searchEnds', 'click'], ['a', 'b']],
  ['just before the search ends is made', ['click', 'searchEnds'], ['a', 'b']],
  ['on a position that the user has left is ignored', ['searchEnds', 'leave', 'click'], null],
] as const)('a move that is clicked %s', async (_, order, branch) => {
  const found = failure(runDetail().summary.id, ['a'])
  const search = Promise.withResolvers<FoundPlay>()
  const replay = Promise.withResolvers<void>()
  let answered = Promise.resolve()
  installApp(
    fakeApp({
      'code.getPlays': async () => ({
        kept: withFailure(noPlays, { ...found, isMinimal: false }),
        problem: null,
      }),
      'code.shrinkPlay': () => search.promise,
      async 'code.view'({ moves, at, next }) {
        await answered
        return next === null ? { moves, at } : { moves: [...moves.slice(0, at), next], at: at + 1 }
      },
    }),
  )
  const board = inSetup(() =>
    useCodeBoard(() => ({ owner: 'own', file: 'own.ts', source: '', requirements: null, isEditable: true })),
  )
  await flushPromises()
  answered = replay.promise
  const steps = {
    searchEnds: () => search.resolve(found),
    click: () => board.take({ text: 'b' }),
    leave: () => board.go(0),
  }
  for (const step of order) {
    steps[step]()
    await flushPromises()
  }
  replay.resolve()
  await flushPromises()
  expect(board.shown?.play).toMatchObject({ branch, found: { isMinimal: true } })
})
