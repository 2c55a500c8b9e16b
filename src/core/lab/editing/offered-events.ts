/** The list of what happened in an author's solution, from which she ticks events as goals. */
import { canonicalJson } from '../../base/canonical-json.ts'
import { isInstant } from '../../fault/kinds/index.ts'
import type { Address, NodeId } from '../../model/identity.ts'
import { isReadOnly, type Operation } from '../../model/operation.ts'
import { keyMomentsOf } from '../../protocol/_parts/key-moment.ts'
import type { ProtocolInfo } from '../../protocol/contract.ts'
import { formatText } from '../../text/format.ts'
import { inAllLanguages } from '../../text/language.ts'
import type { TraceEvent } from '../../trace/event.ts'
import { nodeMembers, type EventPattern, type NodeWords } from '../events/event-goal.ts'
import { matches } from '../events/event-match.ts'
import { eventText } from '../events/event-text.ts'
import { endSeqOf, type Happening } from '../events/happenings.ts'
import { letterAt } from '../events/node-letters.ts'
import type { LocalizedText } from '../lab.ts'
import { offeredCountMax, type OfferedEvent } from './event-choice.ts'
import { hasLastingLeader } from '../../protocol/_parts/move-roles.ts'

export interface Solution {
  readonly info: ProtocolInfo
  /** From the author's first move on. */
  readonly happenings: readonly Happening[]
  /** Those before, if a goal would count them too. */
  readonly earlier?: readonly Happening[]
  readonly trace: readonly TraceEvent[]
  /** Whether the author has chosen this client's requests. Those of the workload differ from run to run. */
  readonly isOwnClient: (client: Address) => boolean
  /** The nodes that goals tell apart by letters. Which others take part in an event is chance. */
  readonly lettered: readonly NodeId[]
  /** The most like events that are listed between two of her moves. */
  readonly repeatsMax: number
}

/** The second way to ask for an event does not count as a main one. */
const [listedMax, mainMax] = [120, 9]
/** The kinds of event, the most telling first. */
const ranks: readonly EventPattern['kind'][] = [
  'fault',
  'heal',
  'request',
  'decision',
  'overwrite',
  'split',
  'role',
  'sent',
  'lost',
  'moment',
]
/** A loss is less telling after so many others, and so is any event after one that differs only in its nodes. */
const [lossesMax, likeRank] = [3, 10]

/** Never listed at first: a repeated event, a sending that is no refusal, and a loss that only follows from a fault. */
const repeatRank = 100

interface Listed {
  readonly event: EventPattern
  readonly letters: NodeWords
  readonly happening: Happening
  readonly place: number
  readonly rank: number
}

/** In the order in which they happened. `place` is the position in `happenings`. */
export function offeredEvents(solution: Solution): OfferedEvent[] {
  const ranked = listedEvents(solution)
    .sort((a, b) => a.rank - b.rank)
    .slice(0, listedMax)
  const listed = ranked.toSorted((a, b) => a.place - b.place)
  const main = [...new Set(ranked.map(({ place }) => place))].slice(0, mainMax)
  const occurrences = new Map<string, number>()
  const concurrency = listed.map(({ happening }) => concurrentWith(happening, solution))
  return listed.map((one, index) => {
    const { event, letters, place, happening } = one
    const key = canonicalJson(event)
    const occurrence = (occurrences.get(key) ?? 0) + 1
    occurrences.set(key, occurrence)
    const label = labelOf(event, solution.info)
    return {
      goal: {
        kind: 'event',
        event,
        ...(Object.keys(letters).length > 0 && { letters }),
        ...(occurrence > 1 && { occurrence }),
        label,
      },
      place,
      nodes: nodesOf(letters, happening),
      isMain: main.includes(place) && one.rank < repeatRank,
      concurrent: listed
        .slice(0, index)
        .flatMap((earlier, other) => (concurrency[other]!(happening) ? earlier.place : [])),
      outlasted: listed
        .slice(index + 1)
        .flatMap((later) => (lastsAt(happening, later.happening) ? later.place : [])),
      likePlaces: placesOf(event, solution),
    }
  })
}

function lastsAt({ event, untilSeq = Infinity }: Happening, { seq }: Happening): boolean {
  return event.kind === 'fault' && !isInstant(event.fault) && seq < untilSeq
}

function placesOf(event: EventPattern, { earlier = [], happenings }: Solution): number[] {
  return [...earlier, ...happenings]
    .entries()
    .filter(([, one]) => matches(event, one))
    .map(([index]) => index - earlier.length)
    .take(offeredCountMax + 1)
    .toArray()
}

function listedEvents(solution: Solution): Listed[] {
  const counts = new Map<string, number>()
  const earlier: EventPattern[] = []
  return solution.happenings.flatMap((happening, place) => {
    const isMove =
      happening.at === null || (happening.event.kind === 'request' && solution.isOwnClient(happening.at))
    // What follows a failed election is no repetition of what led to it.
    if (happening.event.kind === 'split') earlier.length = 0
    if (isMove || happening.event.kind === 'split') counts.clear()
    return patternsOf(happening, solution).flatMap((event): Listed[] => {
      const letters = lettersOf(event, happening, solution)
      const key = canonicalJson([event, letters])
      const count = counts.get(key) ?? 0
      counts.set(key, count + 1)
      if (count >= solution.repeatsMax) return []
      const isMinor = count > 0 || happening.isRefusal === false || happening.isSideEffect === true
      const rank =
        rankOf(happening, isMove, solution) +
        Number(isMinor) * repeatRank +
        Number(!isMove && !isTakeover(happening, solution) && isLikeOthers(event, earlier)) * likeRank
      earlier.push(event)
      return [{ event, letters, happening, place, rank }]
    })
  })
}

function rankOf({ event: { kind }, election, node }: Happening, isMove: boolean, { info }: Solution): number {
  // Without a lasting leader, a role is only a phase of the protocol.
  const isOfLeadership = hasLastingLeader(info) && (election !== undefined || node?.telling === 'leader')
  const isRoutine = kind === 'role' ? !isOfLeadership : kind === 'request' && !isMove
  return isRoutine ? ranks.length : ranks.indexOf(kind)
}

export function isTakeover({ election }: Happening, { info }: Pick<Solution, 'info'>): boolean {
  return election === 'wins' && hasLastingLeader(info)
}

function isLikeOthers(event: EventPattern, earlier: readonly EventPattern[]): boolean {
  const ofKind = earlier.filter(({ kind }) => kind === event.kind)
  const isManyOfKind = event.kind === 'lost' && ofKind.length >= lossesMax
  return isManyOfKind || ofKind.some((one) => canonicalJson(one) === canonicalJson(event))
}

/** A loss is listed at its drop, and so after a fault that has caused it. */
export function inListedOrder(happenings: readonly Happening[]): Happening[] {
  return happenings.toSorted((a, b) => endSeqOf(a) - endSeqOf(b))
}

/** The nodes that the happenings do not name, in the order in which they first take part. */
export function unnamedNodes(happenings: readonly Happening[]): NodeId[] {
  return [
    ...new Set(happenings.flatMap((one) => nodeMembers.flatMap((member) => one[member]?.unnamed ?? []))),
  ]
}

function lettersOf(
  event: EventPattern,
  happening: Happening,
  { lettered, isOwnClient }: Solution,
): NodeWords {
  if (event.kind === 'request' && !isOwnClient(happening.at!)) return {}
  return Object.fromEntries(
    nodeMembers.flatMap((member) => {
      const letter = letterAt(lettered.findIndex((node) => node === happening[member]?.unnamed))
      return letter === undefined ? [] : [[member, letter]]
    }),
  )
}

function nodesOf(letters: NodeWords, happening: Happening): NodeWords {
  const members = nodeMembers.filter((member) => member in letters)
  return Object.fromEntries(members.map((member) => [member, happening[member]!.unnamed!]))
}

/** A fault is offered by itself and at its key moment, and a refusal by itself and with its rule. */
function patternsOf(happening: Happening, { info, isOwnClient }: Solution): EventPattern[] {
  const { event, at, after = [] } = happening
  const named = Object.fromEntries(
    nodeMembers.flatMap((name) => {
      const party = happening[name]?.telling
      return party ? [[name, party]] : []
    }),
  )
  if (event.kind === 'request') {
    const { value = null, ...request } = event
    if (!isOwnClient(at!)) return [{ ...request, operation: { f: event.operation['f']! } }]
    const hasResult = event.outcome === 'ok' && (value !== null || isReadOnly(event.operation as Operation))
    // A leader may answer just before or just after it is replaced, and a student cannot tell which.
    return [{ ...request, ...(named['node'] !== 'leader' && named), ...(hasResult && { value }) }]
  }
  const moment = keyMomentsOf(info).find(({ id }) => event.kind === 'moment' && id === event.moment)
  // A change of role says the same.
  if (moment?.when.kind === 'role') return []
  if (moment?.namesNode) return [event]
  if (event.kind === 'sent' && event.rule !== undefined) {
    const { rule, ...plain } = { ...event, ...named }
    return [plain, { ...plain, rule: rule! }]
  }
  // It is chance which follower gets a new role, and a phase names its role itself.
  if (event.kind === 'role' && (named['node'] === 'follower' || !hasLastingLeader(info))) return [event]
  const plain = { ...event, ...named }
  return plain.kind === 'fault' && after.length > 0 ? [plain, { ...plain, after: after.at(-1)! }] : [plain]
}

/**
 * Tells of a later event whether it could as well have come first: no chain of messages leads to it, and the author made no
 * move in between. Two requests are concurrent if they overlap.
 */
function concurrentWith(first: Happening, { trace, isOwnClient }: Solution): (later: Happening) => boolean {
  // The author could have dropped a message at any time since its sending.
  const isEarlyLoss = (later: Happening): boolean => later.isSideEffect === false && later.seq < first.seq
  if (first.at === null) return isEarlyLoss
  const reachedAt = new Map<Address, number>([[first.at, first.seq]])
  const messages = new Set<number>()
  let moveSeq = Infinity
  for (const event of trace) {
    if (event.seq < first.seq) continue
    const isMove =
      event.kind === 'invoked'
        ? isOwnClient(event.client)
        : event.kind === 'injected' || event.kind === 'healed'
    if (isMove) {
      moveSeq = event.seq
      break
    }
    if (event.kind === 'sent' && reachedAt.has(event.from)) messages.add(event.id)
    else if (event.kind === 'delivered' && messages.has(event.id)) reachedAt.getOrInsert(event.to, event.seq)
  }
  return (later) => {
    const { event, at, seq, otherSeq } = later
    if (isEarlyLoss(later)) return true
    if (event.kind === 'request' && first.event.kind === 'request') return otherSeq! < first.seq
    return at !== null && seq !== first.seq && seq < moveSeq && seq < (reachedAt.get(at) ?? Infinity)
  }
}

function labelOf(event: EventPattern, info: ProtocolInfo): LocalizedText {
  return inAllLanguages((language) => {
    const words = formatText(eventText(event, info), language)
    return words.charAt(0).toUpperCase() + words.slice(1)
  })
}
