/** Finds the events that a task's goals ask for. */
import { jsonDifference } from '../../base/json-difference.ts'
import type { Address } from '../../model/identity.ts'
import { nodeMembers, partyOf, type EventGoal, type EventPattern, type NodeWords } from './event-goal.ts'
import type { Happening } from './happenings.ts'
import { bindingLetters } from './node-letters.ts'
import { nodesCalled } from './node-parties.ts'

type Binding = ReadonlyMap<string, Address>

/** The events for the goals so far. */
interface Progress {
  readonly found: readonly (Happening | null)[]
  readonly binding: Binding
  /** The limit for the latest goal, which also holds for one that may come before it. */
  readonly start: Limit
  /** The limit for a goal that must follow them all. */
  readonly end: Limit
}

/** An event must come after `seq`, and a request must begin after `answerSeq`. */
interface Limit {
  /** The position after that event, since several can have one `seq`. */
  readonly place: number
  readonly seq: number
  readonly answerSeq: number
}

export function matches(pattern: EventPattern, happening: Happening): boolean {
  const { event } = happening
  if (event.kind !== pattern.kind) return false
  return Object.entries(pattern).every(([name, wanted]: [string, unknown]) => {
    if (name === 'node' || name === 'from' || name === 'to')
      return nodesCalled(String(wanted), happening[name]).length > 0
    if (name === 'after') return happening.after?.includes(String(wanted))
    const found: unknown = Reflect.get(event, name)
    return name === 'operation' || name === 'fields'
      ? hasMembers(found as object, wanted as object)
      : isEqual(found, wanted)
  })
}

/**
 * The earliest event for each goal that keeps their order, with the nodes for their letters that meet the most goals. Null
 * for a goal that has none, and for those that must follow it. Only a loss holds up no later goal, since its message may
 * still be dropped. No event serves two goals.
 */
export function matchedEvents<G extends EventGoal>(
  goals: readonly G[],
  happenings: readonly Happening[],
  accepts: (goal: G, happening: Happening) => boolean = () => true,
): readonly (Happening | null)[] {
  const letters = bindingLetters(goals)
  const like = goals.map((goal) =>
    happenings.flatMap((one, place) => (matches(goal.event, one) && accepts(goal, one) ? place : [])),
  )
  const candidates = goals.map((goal, index) =>
    like[index]!.filter((place) => isAtNodes(goal, happenings[place]!)),
  )
  /** For each goal, the place of its first event beyond `countMax`. */
  const excess = goals.map(({ countMax = Infinity }, index) => like[index]![countMax] ?? Infinity)
  let best = { found: [] as Progress['found'], missedCount: Infinity }

  function search({ found, binding, start: groupStart, end }: Progress, missedCount: number): void {
    if (missedCount >= best.missedCount) return
    const goal = goals[found.length]
    if (goal === undefined) return void (best = { found, missedCount })
    const start = goal.anyOrder === true ? groupStart : end
    // A later event is worth a try only with other nodes, as another fault that ends later, or if it leaves this one to another goal.
    const tried = new Set<string>()
    const rivals = goals.slice(found.length + 1).filter(({ anyOrder }) => anyOrder === true)
    const begun = found.filter((_, index) => isEndOf(goal, goals[index]!))
    const hasEnd = (goal.lastsFor ?? 0) > 0 || goals.some((other) => isEndOf(other, goal))
    const lasting = found.filter((_, index) => index + (goals[index]!.lastsFor ?? 0) >= found.length)
    const untilSeq = Math.min(...lasting.map((fault) => fault?.untilSeq ?? Infinity))
    const isTooOften = found.length === goals.length - 1 && excess.at(-1)! < Infinity
    const untilPlace = isTooOften ? 0 : Math.min(excess[found.length]!, excess[found.length - 1] ?? Infinity)
    for (const place of candidates[found.length]!) {
      const happening = happenings[place]!
      if (place >= untilPlace || happening.seq >= untilSeq) break
      if (!isWithin(start, happening, place) || found.includes(happening)) continue
      if (begun.length > 0 && !begun.some((fault) => fault?.id === happening.id)) continue
      for (const bound of bindings(binding, goal.event, letters[found.length]!, happening)) {
        const choice = [
          hasEnd && happening.id,
          ...bound.values(),
          ...rivals.map(({ event }) => matches(event, happening)),
        ].join()
        if (tried.has(choice)) continue
        tried.add(choice)
        search(
          { found: [...found, happening], binding: bound, start, end: limitAfter(end, happening, place) },
          missedCount,
        )
      }
      if (best.missedCount <= missedCount) return
    }
    // To miss this goal can meet others only if that frees a letter.
    const isSettled = Object.values(letters[found.length]!).every((letter) => binding.has(letter))
    if (tried.size > 0 && isSettled) return
    const blocked = goal.event.kind === 'lost' ? end : never
    search({ found: [...found, null], binding, start, end: blocked }, missedCount + 1)
  }

  search({ found: [], binding: new Map(), start: always, end: always }, 0)
  return best.found
}

const always: Limit = { place: 0, seq: 0, answerSeq: 0 }
const never: Limit = { place: Infinity, seq: Infinity, answerSeq: Infinity }

/** Whether the first goal asks for the end of the fault that the second asks for. */
function isEndOf({ event: end, letters }: EventGoal, fault: EventGoal): boolean {
  const isSameKind = end.kind === 'heal' && fault.event.kind === 'fault' && end.fault === fault.event.fault
  return isSameKind && letters?.node !== undefined && letters.node === fault.letters?.node
}

function isAtNodes({ nodes = {} }: EventGoal, happening: Happening): boolean {
  return nodeMembers.every(
    (member) => nodes[member] === undefined || happening[member]?.roles.has(nodes[member]),
  )
}

/** A message counts as lost at any time from its sending to its drop. */
function isWithin(limit: Limit, { event, otherSeq }: Happening, place: number): boolean {
  if (event.kind === 'lost') return otherSeq! > limit.seq
  return place >= limit.place && (event.kind !== 'request' || otherSeq! > limit.answerSeq)
}

function limitAfter(limit: Limit, { event, seq }: Happening, place: number): Limit {
  return {
    place: Math.max(limit.place, place + 1),
    seq: Math.max(limit.seq, seq),
    answerSeq: Math.max(limit.answerSeq, event.kind === 'request' ? seq : 0),
  }
}

/** The ways to give the event's nodes these letters. A letter keeps its node, and no node gets two. */
function bindings(
  known: Binding,
  pattern: EventPattern,
  letters: NodeWords,
  happening: Happening,
): Binding[] {
  let all = [known]
  for (const member of nodeMembers) {
    const letter = letters[member]
    if (letter === undefined) continue
    const nodes = nodesCalled(partyOf(pattern, member), happening[member])
    all = all.flatMap((binding) =>
      nodes
        .filter((node) => [...binding].every(([other, its]) => (other === letter) === (its === node)))
        .map((node) => new Map(binding).set(letter, node)),
    )
  }
  return all
}

function hasMembers(value: object, members: object): boolean {
  return Object.entries(members).every(([name, member]) => isEqual(Reflect.get(value, name), member))
}

function isEqual(first: unknown, second: unknown): boolean {
  return first === second || jsonDifference(first, second) === null
}
