/** Ticks and unticks the events of a solution as a task's goals. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { isEventGoal, type EventGoal, type NodeWords } from '../events/event-goal.ts'
import type { LocalizedText } from '../lab.ts'
import { withMembers } from './edited-lab.ts'

export interface OfferedEvent {
  readonly goal: EventGoal & { readonly label: LocalizedText }
  /** Its position in the solution. Two ways to ask for one event have the same. */
  readonly place: number
  /** The author's nodes that the letters stand for. */
  readonly nodes: NodeWords
  /** It is listed without a click on More. */
  readonly isMain: boolean
  /** The places of the earlier events that could as well have come after it. */
  readonly concurrent: readonly number[]
  /** For a fault, the places of the later events at which it still lasts. */
  readonly outlasted: readonly number[]
  /** The places of the first events that its goal would accept at any node. Those before the solution are negative. */
  readonly likePlaces: readonly number[]
}

/** The conditions that the solution meets at one of the ticked events, as `EventGoal` defines them. */
export interface Limits {
  readonly lastsFor: number
  /** Null if it happens too often to be counted. */
  readonly countMax: number | null
}

export const offeredCountMax = 5

export function eventKey({ event, occurrence = 1 }: EventGoal): string {
  return canonicalJson([event, occurrence])
}

/**
 * Adds the event, or removes it if it is a goal. Events come first, in the order of the solution. One that has a new
 * predecessor must follow it, unless the two are concurrent. A fault must last for as many goals as it did, unless the
 * author has chosen otherwise.
 */
export function withToggledEvent<G extends { readonly kind: string }>(
  goals: readonly G[],
  toggled: G & EventGoal,
  offered: readonly OfferedEvent[],
): G[] {
  const offerOf = (goal: EventGoal): OfferedEvent | undefined => offerFor(goal, offered)
  const placeOf = (goal: EventGoal): number => offerOf(goal)?.place ?? -1
  const before = goals.filter(isEventGoal)
  const after = before.includes(toggled)
    ? before.filter((goal) => goal !== toggled)
    : [...before.filter((goal) => placeOf(goal) !== placeOf(toggled)), toggled].sort(
        (a, b) => placeOf(a) - placeOf(b),
      )
  const events: (G & EventGoal)[] = []
  for (const [index, goal] of after.entries()) {
    const isUnmoved = before.includes(goal) && before[before.indexOf(goal) - 1] === after[index - 1]
    const group = events.slice(
      Math.max(
        0,
        events.findLastIndex(({ anyOrder }) => anyOrder !== true),
      ),
    )
    const isConcurrent = group.some((earlier) => offerOf(goal)?.concurrent.includes(placeOf(earlier)))
    const anyOrder = isUnmoved ? goal.anyOrder : isConcurrent || undefined
    // The letters of the list change with the start of the solution.
    const letters = goal.letters && (offerOf(goal)?.goal ?? goal).letters
    const limits = limitsFollowing(goal, limitsIn(after.slice(index), offered))
    events.push(withMembers<EventGoal>(goal, { anyOrder, letters, ...limits }) as G & EventGoal)
  }
  return [...events, ...goals.filter((goal) => !isEventGoal(goal))]
}

/** Of the first of these goals. Null if the solution does not have its event. */
export function limitsIn(
  [goal, ...following]: readonly EventGoal[],
  offered: readonly OfferedEvent[],
): Limits | null {
  const offer = offerFor(goal!, offered)
  if (offer === undefined) return null
  const places = following.map((one) => offerFor(one, offered)?.place ?? -1)
  const ended = places.findIndex((place) => !offer.outlasted.includes(place))
  const count = offer.likePlaces.filter((place) => place <= Math.max(offer.place, places[0] ?? -1)).length
  return { lastsFor: ended === -1 ? places.length : ended, countMax: count > offeredCountMax ? null : count }
}

/** The goal's own limits, with the numbers that the solution has now. */
function limitsFollowing(
  { lastsFor, countMax }: EventGoal,
  met: Limits | null,
): { lastsFor: number | undefined; countMax: number | undefined } {
  if (met === null) return { lastsFor, countMax }
  return {
    lastsFor: lastsFor === 0 ? 0 : met.lastsFor || undefined,
    countMax: countMax === undefined ? undefined : (met.countMax ?? undefined),
  }
}

function offerFor(goal: EventGoal, offered: readonly OfferedEvent[]): OfferedEvent | undefined {
  const key = eventKey(goal)
  return offered.find((one) => eventKey(one.goal) === key)
}
