/** The events of a play that a goal can ask for. Those of its opening do not count. */
import { isEventGoal, type EventGoal } from '../lab/events/event-goal.ts'
import { goalResults, isMet, missOf, type Miss } from '../lab/events/goal-results.ts'
import { endSeqOf, HappeningFold, type Happening } from '../lab/events/happenings.ts'
import type { GoalCondition, PuzzleRules } from '../lab/board/puzzle.ts'
import type { Play } from './play.ts'

const folds = new WeakMap<Play, { readonly fold: HappeningFold; length: number }>()

/** With `countsUndelivered`, a message in flight is listed as lost. */
export function happeningsInPlay(play: Play, countsUndelivered = false): Happening[] {
  const read = folds.getOrInsertComputed(play, () => ({
    fold: new HappeningFold(play.rules.experiment, { listsSendings: true }),
    length: 0,
  }))
  while (read.length < play.trace.length) read.fold.observe(play.trace[read.length++]!)
  const all = [...read.fold.happenings, ...(countsUndelivered ? read.fold.undelivered : [])]
  return all
    .filter((one) => endSeqOf(one) > play.openingSeq)
    .map((one) => withRule(one, play))
    .sort((a, b) => a.seq - b.seq)
}

export function hasHappened(goal: EventGoal, play: Play<PuzzleRules>): boolean {
  const { goals, happenings } = askedOf(play)
  return isMet(goalResults(goals, happenings, isAccepted)[goals.findIndex((one) => one === goal)])
}

/** For a goal that has not happened. */
export function missInPlay(goal: EventGoal, play: Play<PuzzleRules>): Miss {
  const { goals, happenings } = askedOf(play)
  return missOf(
    goals,
    goals.findIndex((one) => one === goal),
    happenings,
    isAccepted,
  )
}

function askedOf(play: Play<PuzzleRules>): { goals: (GoalCondition & EventGoal)[]; happenings: Happening[] } {
  const goals = play.rules.goal.filter(isEventGoal)
  return {
    goals,
    happenings: happeningsInPlay(
      play,
      goals.some(({ hidden }) => hidden),
    ),
  }
}

/** A student cannot know that a hidden goal wants a message dropped, so for such a goal it is enough that it has not arrived. */
function isAccepted({ hidden }: GoalCondition, { otherSeq }: Happening): boolean {
  return hidden === true || otherSeq !== Infinity
}

/** A refusal is the last decision of its sender in that move. */
function withRule(happening: Happening, play: Play): Happening {
  const { event, isRefusal, seq, at } = happening
  if (event.kind !== 'sent' || isRefusal !== true) return happening
  const move = play.moves.find(({ events }) => events.some((one) => one.seq === seq))
  const rule = move?.reasons.findLast(({ node }) => node === at)?.rules.at(-1)
  return rule === undefined ? happening : { ...happening, event: { ...event, rule } }
}
