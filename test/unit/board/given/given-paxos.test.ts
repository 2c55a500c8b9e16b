import { expect, test } from 'vitest'
import { violationsOf } from '../../../../src/core/board/goal.ts'
import { playView } from '../../../../src/core/board/play-view.ts'
import { scriptProblems } from '../../../../src/core/board/script-problem.ts'
import { givenExamples } from '../../../../src/core/lab/board/given-state.ts'
import { homeOf } from '../../../../src/core/lab/board/saved-play.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { boardProblems } from '../../../../src/host/plays/board-problems.ts'
import { acceptorsOf, endOf, refusalOf, savedPlayOf } from './given-states.ts'

const id = 'paxos-acceptors'

test.each([
  [givenExamples[id]['open'], 'No value is chosen yet. A new ballot can choose “X” or “Y”.'],
  [givenExamples[id]['settled'], 'A new ballot can choose only “Y”.'],
  ['1 1 X / 1 / -', 'No value is chosen yet. A new ballot can still choose any value.'],
  ['1 1 X / 2 1 X / 2', '“X” is chosen, so no other value can be chosen.'],
  // A majority has X, but in different ballots.
  ['3 1 X / 2 2 Y / 3 3 X', 'No value is chosen yet. A new ballot can choose “X” or “Y”.'],
])('the outlook of %j', (text, answer) => {
  const play = savedPlayOf(id, text)
  expect(formatText(playView(play, homeOf(play)).outlook!.answer, 'en')).toBe(answer)
  expect([...scriptProblems(play), ...boardProblems(play), ...violationsOf(endOf(play))]).toEqual([])
})

test.each([
  ['names', 'a: promised 5, accepted 3 X\nb: promised 5, accepted nothing\nc: none'],
  ['positions', '5 3 X\n5\n-'],
  ['pairs', 'A1: 5 (3, "X")\nA2: 5 (-, -)\nA3: 0'],
  ['the value first', 'A1: promised 5, accepted X in ballot 3\nA2: promised 5\nA3: -'],
  ['a course’s names', 'S1: n_a=3 v_a=X n_p=5\nS2: n_p=5 n_a=nil v_a=nil\nS3: n_p=0'],
  ['a table', 'Acceptor\tacceptedValue\tacceptedProposal\tminProposal\nA\tX\t3\t5\nB\t\t\t5\nC\t-\t-\t-'],
  ['a plain heading', 'Acceptor promised accepted value\nA 5 3 X\nB 5\nC'],
  ['the value’s column first', 'Acceptor,accepted value,accepted ballot,promised\nA,X,3,5\nB,-,-,5\nC,-,-,-'],
  ['Chinese', '甲：承诺５，接受３ X\n乙：承诺５\n丙：无'],
])('acceptors are read from text with %s', (_, text) => {
  expect(acceptorsOf(endOf(savedPlayOf(id, text)))).toEqual(['5.1 3.1 X', '5.1 - -', '- - -'])
})

test('a missing promise is the least that is needed, a value may be a number, and proposers keep their order', () => {
  expect(acceptorsOf(endOf(savedPlayOf(id, '(3.1, 7)\n(3.5, 8)\n3.5')))).toEqual([
    '3.1 3.1 7',
    '3.2 3.2 8',
    '3.2 - -',
  ])
})

test.each([
  ['a: 1 1 X\nb: 1 1 Y\nc: 1', /^impossible: Ballot 1 has two values: “X” \(a\) and “Y” \(b\)/],
  ['2 2 X / 1 / 1', /^impossible: “X” was accepted in ballot 2, .* only 1 acceptor has/],
  ['2 1 X / 2 1 X / 2 2 Y', /^impossible: Ballot 2 cannot have proposed “Y”/],
  // A ballot between 1 and 2 would explain this, and other proposers may have had one.
  ['2 2 A / 3 1 A / 3 3 B', /^impossible/],
  ['2.1 2.1 A / 3.1 1.1 A / 3.1 3.1 B', /^unknown/],
  ['1\n2 3 X', /^invalid: Line 2: an acceptor that accepts ballot 3 also promises it/],
  ['1\n1000000000', /^invalid: Line 2: 1000000000 is above the highest round, 200/],
  ['1\n2.1', /^invalid: Line 2: write all ballots with a proposer/],
  ['1\na: 2 1 X Y', /^invalid: Line 2: write the promised ballot/],
  ['1\na: promised 2, accepted 1', /^invalid: Line 2: write the promised ballot/],
  ['1.1/1.2/1.3/1.4/1.5', /^invalid: Line 5: beside 5 acceptors, .* at most 4 proposers/],
])('refusal %#', (text, reason) => {
  expect(refusalOf(id, text)).toMatch(reason)
})

test('without the rule of adopting, a second value is chosen after a given state', () => {
  const play = savedPlayOf(id, '1 1 X / 1 1 X / 1')
  const { comparison } = playView(play, {
    ...homeOf(play),
    switched: ['adopt'],
    moves: ['request new', 'deliver all'],
  })
  expect(comparison!.plain.position.facts).toEqual([])
  expect(comparison!.changed.position.facts).toMatchObject([{ id: 'twoChosen' }])
})

test.each(['⊥', '-', 'none', '(⊥, ⊥)', '(0, nil)', ''])(
  'among lines that give only votes, %j says nothing about a promise',
  (blank) => {
    expect(refusalOf(id, `A1: (1, x)\nA2: ${blank}\nA3: ${blank}`)).toBe('possible')
    expect(refusalOf(id, `A1: (1, x)\nA2: (2, y)\nA3: ${blank}`)).toBe('possible')
  },
)

test('a promise is absent where a line says so, or where all others give theirs, and the refusal names that reading', () => {
  expect(refusalOf(id, '(1, x)\npromised none\npromised none')).toMatch(/^impossible/)
  expect(refusalOf(id, '1 1 x\n-\n-')).toMatch(
    /^impossible.* Lines 2 and 3 were read as having promised nothing/,
  )
})

test('after a value is chosen, only acceptors that have not promised its ballot are said to take a late Accept', () => {
  const details = (text: string) => {
    const play = savedPlayOf(id, text)
    return playView(play, homeOf(play)).outlook!.details.map((detail) => formatText(detail, 'en'))
  }
  expect(details('a: -\nb: accepted 5.1 X\nc: accepted 5.1 X')).toEqual([
    expect.stringMatching(/^But n2 \(a\) has not promised 5.n1/),
  ])
  expect(details('5 / 5 5 X / 5 5 X')).toEqual([])
  // No ballot is lower than the first.
  expect(details('- / 1 1 X / 1 1 X')).toEqual([])
})

test.each([
  ['1 1 X / 2 / 2 2 Y down', /“X” or “Y”/, 'Without n4: A new ballot can choose only “X”.'],
  [
    '1 down / 1 down / 1',
    /any value/,
    'Without n2 and n3: No new ballot can succeed: fewer than 2 acceptors are running.',
  ],
])(
  'the answer to %j allows for a restart, and a detail says what is possible until then',
  (text, answer, detail) => {
    const play = savedPlayOf(id, text)
    const outlook = playView(play, homeOf(play)).outlook!
    expect(formatText(outlook.answer, 'en')).toMatch(answer)
    expect(formatText(outlook.details.at(-1)!, 'en')).toBe(detail)
  },
)
