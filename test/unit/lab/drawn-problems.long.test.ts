import { describe, expect, test } from 'vitest'
import { hashOf } from '../../../src/core/base/hash.ts'
import { prng } from '../../../src/core/base/prng.ts'
import { givenProtocols } from '../../../src/core/board/given/given-play.ts'
import { Play } from '../../../src/core/board/play.ts'
import { selectedIn } from '../../../src/core/lab/grading/answers.ts'
import { isDrawn } from '../../../src/core/lab/display/illustration.ts'
import { forStudent } from '../../../src/host/labs/for-student.ts'
import { gradeSubmission } from '../../../src/host/labs/grading/submission-grading.ts'
import { readShippedLab } from '../../../src/host/labs/labs.ts'
import { boardOfPosition } from '../../../src/host/plays/lab-positions.ts'
import { readPresets } from '../../../src/host/presets/presets.ts'
import { breadth } from '../../soak.ts'
import { acceptorsOf, logsOf } from '../board/given/given-states.ts'
import { submissionText } from './small-lab.ts'

const presets = readPresets((problem) => expect.fail(problem))
const names = Array.from({ length: breadth(60, 200) }, (_, i) => `Student ${i + 1}`)

/** A candidate needs three of five logs that are not ahead of its own. */
function winnersOf(play: Play): string[] {
  const ranks = logsOf(play).map((log) => 100 * log.at(-1)! + log.length)
  return ranks.flatMap((rank, i) => (ranks.filter((other) => other <= rank).length >= 3 ? `n${i + 1}` : []))
}

/** The highest vote of three is any but the two lowest. */
function valuesOf(play: Play): string[] {
  const votes = acceptorsOf(play).map((line) => line.split(' '))
  const sorted = votes.sort((a, b) => (Number(a[1]) || 0) - (Number(b[1]) || 0))
  return [
    ...new Set(
      sorted.slice(2).map(([, , value]) => (value === '-' ? 'A value that no acceptor has' : `“${value}”`)),
    ),
  ].sort()
}

describe.each([
  ['leader-dies', logsOf, winnersOf],
  ['whose-value', acceptorsOf, valuesOf],
])('the drawn problem of %s', (id, stateOf, expectedOf) => {
  const lab = readShippedLab(id, presets)
  const stepOf = (name: string) => forStudent(lab, name).steps.find(isDrawn)!

  test('differs for three of four names, has the key of the definition, and no answer fits more than a third', () => {
    const states = new Set<string>()
    const counts = new Map<string, number>()
    for (const name of names) {
      const step = stepOf(name)
      const play = new Play(boardOfPosition(step.position, step.id))
      const key = step.options
        .filter((option) => selectedIn(step.correct).includes(option.id))
        .map(({ text }) => text.en)
      expect(key.toSorted(), name).toEqual(expectedOf(play))
      states.add(JSON.stringify(stateOf(play)))
      for (const answer of new Set([step.correct, key.join('; ')]))
        counts.set(answer, (counts.get(answer) ?? 0) + 1)
    }
    expect(states.size).toBeGreaterThanOrEqual(0.75 * names.length)
    expect(Math.max(...counts.values())).toBeLessThanOrEqual(names.length / 3)
  })

  test('is graded by the key of the name in the submission', async () => {
    const own = stepOf(names[0])
    const other = names.find((name) => stepOf(name).correct !== own.correct)!
    const passes = async (student: string) => {
      const answers = { [own.id]: { first: own.correct, last: own.correct } }
      const { steps } = await gradeSubmission('a.handin', submissionText(lab, { student, answers }), [lab])
      return steps.find(({ step }) => step === own.id)!.passed
    }
    expect([await passes(names[0].toUpperCase()), await passes(other)]).toEqual([true, false])
  })
})

test('the same seeds draw the same states as when students first submitted answers to them', () => {
  const hashes = Object.values(givenProtocols).map(({ randomState }) =>
    hashOf(Array.from({ length: 50 }, (_, seed) => randomState(prng(seed, 'pinned'))).join('\n\n')),
  )
  expect(hashes).toEqual(['17629cd3fed78de4', '0c9df7cddc99ff1e'])
})
