/** Tells which of a task's event goals are met, and why another is not. */
import type { EventGoal, EventPattern } from './event-goal.ts'
import { matchedEvents, matches } from './event-match.ts'
import type { Happening } from './happenings.ts'

/** The event has happened, but its fault has ended too soon, or it has happened too often. */
type BrokenLimit = 'ended' | 'often'

/** Why a goal is not met: its event did not happen at all, or which of the conditions on it was not kept. */
export type Miss = 'no' | 'moment' | 'otherNode' | 'early' | BrokenLimit

type Accepts<G> = (goal: G, happening: Happening) => boolean

/** The event of each goal that is met. A limit holds up the goals after it, but it is its own goal that has failed. */
export function goalResults<G extends EventGoal>(
  goals: readonly G[],
  happenings: readonly Happening[],
  accepts: Accepts<G> = () => true,
): readonly (Happening | BrokenLimit | null)[] {
  const found = matchedEvents(goals, happenings, accepts)
  const hasLimits = goals.some(({ lastsFor = 0, countMax }) => lastsFor > 0 || countMax !== undefined)
  if (!hasLimits || found.every(Boolean)) return found
  const unlimited = goals.map((goal) => ({ ...goal, lastsFor: 0, countMax: Infinity }))
  const eased = matchedEvents(unlimited, happenings, accepts)
  const chosen = eased.filter(Boolean).length > found.filter(Boolean).length ? eased : found
  const results = goals.map((goal, index) => {
    const [own, ...following] = chosen.slice(index)
    if (!own) return null
    const { event, lastsFor = 0, countMax = Infinity } = goal
    if (following.slice(0, lastsFor).some((one) => one && one.seq >= (own.untilSeq ?? Infinity)))
      return 'ended'
    const end = following[0] ? Math.max(happenings.indexOf(own), happenings.indexOf(following[0])) : Infinity
    const counted = happenings.filter(
      (one, place) => place <= end && matches(event, one) && accepts(goal, one),
    )
    return counted.length > countMax ? 'often' : own
  })
  return results.every(isMet) ? found : results
}

export function isMet(result: Happening | BrokenLimit | null | undefined): result is Happening {
  return typeof result === 'object' && result !== null
}

/** For the goal at `index`, which is not met. */
export function missOf<G extends EventGoal>(
  goals: readonly G[],
  index: number,
  happenings: readonly Happening[],
  accepts: Accepts<G> = () => true,
): Miss {
  const [goal, result] = [goals[index]!, goalResults(goals, happenings, accepts)[index]]
  if (typeof result === 'string') return result
  const happens = (event: EventPattern): boolean =>
    happenings.some((one) => matches(event, one) && accepts(goal, one))
  if (!happens(goal.event)) {
    const { after: _, ...anytime } = { after: '', ...goal.event }
    return happens(anytime) ? 'moment' : 'no'
  }
  const anywhere = goals.with(index, { ...goal, letters: {}, nodes: {} })
  return goalResults(anywhere, happenings, accepts)[index] === null ? 'early' : 'otherNode'
}
