/** The conditions of an event goal besides its event, which students read after its label. */
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { isEventGoal, type EventGoal } from './event-goal.ts'
import { nodesOfGoal } from './node-letters.ts'

type Goal = { readonly kind: string; readonly hidden?: boolean }

/** `node A; stays down for the next goal`. Null if there is nothing to say. */
export function termsOfGoal(goal: Goal, goals: readonly Goal[]): CatalogueText | null {
  return joined([nodesOfGoal(goal, goals), limitsOfGoal(goal, goals)])
}

/** The same without the nodes. */
export function limitsOfGoal(goal: Goal, goals: readonly Goal[]): CatalogueText | null {
  if (!isEventGoal(goal)) return null
  const following = goals.slice(goals.indexOf(goal) + 1).filter(isEventGoal)
  const lastsFor = Math.min(goal.lastsFor ?? 0, following.length)
  return joined([
    lastsFor > 0 ? lastingText(goal, lastsFor) : null,
    goal.countMax === undefined ? null : countText(goal.countMax, following.length === 0),
  ])
}

export function lastingText({ event }: EventGoal, count: number): CatalogueText {
  return textFor('eventGoal.lasts', {
    kind: event.kind === 'fault' ? event.fault.replaceAll('-', '') : '',
    count,
  })
}

export function countText(count: number, isLast: boolean): CatalogueText {
  return textFor(isLast ? 'eventGoal.countInAll' : 'eventGoal.countUntilNext', { count })
}

/** The goals that are not hidden, without their conditions on those that are. The whole list still has those. */
export function shownGoals<G extends Goal>(goals: readonly G[]): G[] {
  return goals.flatMap((goal, index): G[] => {
    if (goal.hidden === true) return []
    if (!isEventGoal(goal)) return [goal]
    const following = goals.slice(index + 1).filter(isEventGoal)
    const { lastsFor = 0, countMax, ...plain } = goal
    const shownCount = following.slice(0, lastsFor).filter(({ hidden }) => hidden !== true).length
    const keepsCount = countMax !== undefined && following[0]?.hidden !== true
    return [
      {
        ...plain,
        ...(shownCount > 0 && { lastsFor: shownCount }),
        ...(keepsCount && { countMax }),
      } as unknown as G,
    ]
  })
}

function joined(texts: readonly (CatalogueText | null)[]): CatalogueText | null {
  const [first = null, second] = texts.filter((text) => text !== null)
  return first === null || second === undefined ? first : textFor('eventGoal.terms', { first, second })
}
