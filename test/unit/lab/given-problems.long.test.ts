import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { isPersonalized } from '../../../src/core/lab/for-student.ts'
import type { DerivedQuestion } from '../../../src/core/lab/display/illustration.ts'
import { formatText } from '../../../src/core/text/format.ts'
import { installLab } from '../../../src/host/labs/labs.ts'
import { playOfStep, viewProblem } from '../../../src/host/plays/lab-positions.ts'
import { scratchFolder } from '../host/scratch-folder.ts'
import { labText, text } from './small-lab.ts'

const install = (step: object, format = 9) =>
  installLab(JSON.stringify({ ...JSON.parse(labText(step)), format }), scratchFolder())
const question = (position: object) => ({ kind: 'question', id: 'who', question: text, position })
const logs = { play: 'raft-logs', given: ['S1: 1 1 1', 'S2: 1 2', 'S3: 1 2'] }

test('the manual’s drawn problem is a lab by itself, and needs the student’s name', () => {
  const [example] = /\{ "kind": "question", "id": "winners".*/.exec(readFileSync('docs/labs.md', 'utf8'))!
  expect(isPersonalized(install(JSON.parse(example) as object))).toBe(true)
  expect(isPersonalized(install(question(logs)))).toBe(false)
})

test('the nodes decide the key of given logs, and a wrong or a missing option is played out with their reasons', () => {
  const step = install(question(logs)).steps[0] as DerivedQuestion
  expect(step.correct).toBe('n2; n3')
  expect(step.options.map((option) => option.text.en)).toEqual(['n1 (S1)', 'n2 (S2)', 'n3 (S3)'])
  const reasonsAfter = (answer: string) =>
    viewProblem(step, 0, answer).view.latest.flatMap(({ reasons }) =>
      reasons.map(({ node, id }) => `${node} ${id}`),
    )
  expect(reasonsAfter('n1; n2')).toEqual(
    expect.arrayContaining(['n2 logOlder', 'n3 logOlder', 'n1 electionLost']),
  )
  expect(reasonsAfter('n2')).toEqual(expect.arrayContaining(['n1 voteGranted', 'n3 elected']))
  expect(reasonsAfter('n3; n2')).toEqual([])
})

test('the nodes decide which values can be chosen', () => {
  const given = ['3 1 X', '2 2 Y', '3 3 Y']
  const step = install(question({ play: 'paxos-acceptors', given })).steps[0] as DerivedQuestion
  expect(step.options.filter(({ id }) => id === step.correct).map((option) => option.text.en)).toEqual([
    '“Y”',
  ])
  const reasons = viewProblem(step, 0, 'value-1').view.latest.flatMap((made) => made.reasons)
  expect(formatText(reasons.at(-1)!.text, 'en')).toContain('So I propose "Y"')
})

test('a given state also serves a question with options of its own, and a play', () => {
  const position = { ...logs, moves: ['fire n1 election'], decision: 'deliver n1>n2 RequestVote' }
  const options = [
    { id: 'logOlder', text },
    { id: 'yes', text, why: text },
  ]
  const play = { kind: 'play', id: 'play', ...logs }
  const steps = [{ ...question(position), options, correct: 'logOlder' }, play]
  const lab = installLab(JSON.stringify({ ...JSON.parse(labText(...steps)), format: 9 }), scratchFolder())
  expect(playOfStep(lab.steps.find((step) => step.kind === 'play')!).given!.labels).toMatchObject({
    n1: 'S1',
  })
})

test.each([
  [
    question({ ...logs, given: ['1 2', '1 3', '4'] }),
    9,
    /steps\[0\]\.position\.given: These logs cannot occur\. Term 4/,
  ],
  [question({ ...logs, given: ['1', 'a: x'] }), 9, /steps\[0\]\.position\.given: Line 2: “x” is no term/],
  [question({ ...logs, given: 'random' }), 9, /steps\[0\]\.position\.given: .*"drawn", not "random"/],
  [question({ ...logs, given: ['1', '1 down', '1 down'] }), 9, /steps\[0\]\.position\.given: no option/],
  [question({ ...logs, play: 'raft.three' }), 9, /steps\[0\]\.position\.given: .*raft-logs, paxos-acceptors/],
  [{ kind: 'play', id: 'play', play: 'raft-logs' }, 9, /steps\[0\]\.given: /],
])('a faulty given state is refused with its place: %#', (step, format, expected) => {
  expect(() => install(step, format)).toThrow(expected)
})
