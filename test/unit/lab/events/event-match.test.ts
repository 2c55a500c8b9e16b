/** The search for the events of a task's goals, against a trial of every assignment. */
import { expect, test } from 'vitest'
import { prng } from '../../../../src/core/base/prng.ts'
import type { EventGoal, EventPattern } from '../../../../src/core/lab/events/event-goal.ts'
import { goalResults, isMet as hasEvent } from '../../../../src/core/lab/events/goal-results.ts'
import { shownGoals } from '../../../../src/core/lab/events/goal-terms.ts'
import type { Happening } from '../../../../src/core/lab/events/happenings.ts'
import { bindingLetters } from '../../../../src/core/lab/events/node-letters.ts'

const events: EventPattern[] = [
  { kind: 'fault', fault: 'crash' },
  { kind: 'moment', moment: 'a' },
  { kind: 'moment', moment: 'b' },
]

function randomCase(seed: number) {
  const random = prng(seed, 'events')
  const below = (count: number) => Math.floor(random.unit() * count)
  const happenings = Array.from({ length: 8 }, (_, place): Happening => {
    const [event, seq] = [events[below(3)]!, 2 * place + 2]
    const ends = event.kind === 'fault' && below(4) > 0
    return {
      event,
      at: null,
      seq,
      timeUs: seq,
      id: `f${seq}`,
      ...(ends && { untilSeq: seq + 1 + 2 * below(4) }),
    }
  })
  const goals = Array.from({ length: 1 + below(3) }, (): EventGoal & { hidden: boolean } => {
    const event = events[below(3)]!
    return {
      kind: 'event',
      event,
      hidden: below(3) === 0,
      ...(event.kind === 'fault' && { lastsFor: below(3) }),
      ...(below(3) === 0 && { countMax: 1 + below(2) }),
    }
  })
  return { happenings, goals }
}

function isMet(
  goals: readonly EventGoal[],
  happenings: readonly Happening[],
  chosen: Happening[] = [],
): boolean {
  if (chosen.length < goals.length)
    return happenings
      .filter(({ event, seq }) => event === goals[chosen.length]!.event && seq > (chosen.at(-1)?.seq ?? 0))
      .some((one) => isMet(goals, happenings, [...chosen, one]))
  return goals.every(({ event, lastsFor = 0, countMax = Infinity }, index) => {
    const counted = happenings.filter(
      (one) => one.event === event && one.seq <= (chosen[index + 1]?.seq ?? Infinity),
    )
    const during = chosen.slice(index + 1, index + 1 + lastsFor)
    return (
      counted.length <= countMax && during.every(({ seq }) => seq < (chosen[index]!.untilSeq ?? Infinity))
    )
  })
}

test('goals are met exactly if some events keep their order, their counts and the length of their faults', () => {
  const cases = Array.from({ length: 2_000 }, (_, seed) => randomCase(seed))
  const expected = cases.map(({ goals, happenings }) => isMet(goals, happenings))
  expect(cases.map(({ goals, happenings }) => goalResults(goals, happenings).every(hasEvent))).toEqual(
    expected,
  )
  expect(
    Math.min(
      ...Map.groupBy(expected, Boolean)
        .values()
        .map(({ length }) => length),
    ),
  ).toBeGreaterThan(500)
})

test('whatever meets all goals also meets those that homework shows', () => {
  const solved = Array.from({ length: 2_000 }, (_, seed) => randomCase(seed)).filter(
    ({ goals, happenings }) => isMet(goals, happenings),
  )
  expect(solved.filter(({ goals, happenings }) => !isMet(shownGoals(goals), happenings))).toEqual([])
  expect(
    solved.filter(({ goals }) => shownGoals(goals).some((goal) => goal.lastsFor && goal.countMax)),
  ).not.toEqual([])
})

test('letters are shown from A on, without a gap', () => {
  const goals = ['C', 'E', 'C'].map((node) => ({ kind: 'event', event: events[0]!, letters: { node } }))
  expect(bindingLetters(goals)).toEqual([{ node: 'A' }, { node: 'B' }, { node: 'A' }])
})
