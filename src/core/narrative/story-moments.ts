import type { NodeId } from '../model/identity.ts'
import { isBlockedNote, isRoleNote } from '../model/note.ts'
import { sentence, type Sentence } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { Card } from '../protocol/contract.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { eventSentences } from './event-sentences.ts'
import type { KeyFigure } from './key-figures/key-figure.ts'
import type { Outage } from './story-outage.ts'
import { answeredSentence, endUs, type BrokenPromise, type Contradiction } from './story-proof.ts'
import { beginningUs, hasStableLeader, nextLeader, troubleSentence, type Trouble } from './story-troubles.ts'

/** A moment of a run that is worth a picture. */
export interface StoryMoment {
  readonly atUs: number
  readonly sentence: Sentence
  /** Where the protocol first broke a rule, by what a client noticed later (`cause`) or long before it (`first`); where a client could notice (`seen`). */
  readonly tag: 'cause' | 'first' | 'seen' | null
  /** Whom it is about. */
  readonly nodes: readonly NodeId[]
}

/** Of what happened, unless there is room for more; how the run began and ended only fills up to one less. */
const usualMax = 5

/** So many troubles are told beside the one that mattered most; the others are counted. */
const furtherMax = 2

/** What follows from something at once. */
const soonUs = 100_000

interface Known {
  readonly card: Card
  readonly nodes: readonly NodeId[]
  readonly story: readonly TraceEvent[]
  readonly endUs: number
  readonly troubles: readonly Trouble[]
  readonly trouble: Trouble | null
  readonly outage: Outage | null
  readonly broken: readonly BrokenPromise[]
  readonly contradiction: Contradiction | null
  readonly figures: readonly KeyFigure[]
  readonly momentsMax?: number
}

/** What tells most of the run, in order of time. */
export function momentsOf(known: Known): readonly StoryMoment[] {
  const chosen: StoryMoment[] = []
  const choose = (moments: readonly StoryMoment[], max: number): void => {
    for (const moment of moments)
      if (chosen.length < max && !chosen.some((one) => one.atUs === moment.atUs)) chosen.push(moment)
  }
  const { momentsMax = usualMax } = known
  const [began, ...course] = courseMoments(known)
  const key = keyMoments(known)
  const first = began === undefined ? [] : [key.find(({ atUs }) => atUs === began.atUs) ?? began]
  choose([...proofMoments(known), ...first], momentsMax)
  // A disk may be harmed and read in the same instant, and both are worth telling.
  chosen.push(...damageMoments(known).slice(0, momentsMax - chosen.length))
  choose(key, momentsMax)
  choose(course, momentsMax)
  if (momentsMax > usualMax) choose(furtherMoments(known), momentsMax)
  choose(frameMoments(known), usualMax - 1)
  return chosen.sort((a, b) => a.atUs - b.atUs || Number(a.tag !== null) - Number(b.tag !== null))
}

const plain = (atUs: number, said: Sentence, nodes: readonly NodeId[] = []): StoryMoment => ({
  atUs,
  sentence: said,
  tag: null,
  nodes,
})

/** Cause and symptom, and what the symptom contradicts. */
function proofMoments({ nodes, broken, contradiction }: Known): StoryMoment[] {
  const moments: StoryMoment[] = []
  const seen = contradiction?.seen ?? null
  const before = contradiction?.before ?? null
  const cause = broken.find(({ isRule }) => isRule)?.verdict
  if (cause?.atUs !== undefined && (seen === null || cause.atUs <= endUs(seen))) {
    const tag = before !== null && cause.atUs < before.callUs ? 'first' : 'cause'
    moments.push({ ...plain(cause.atUs, causeSentence(cause), namedIn(cause, nodes)), tag })
  }
  if (seen !== null) moments.push({ ...plain(endUs(seen), answeredSentence(seen)), tag: 'seen' })
  if (before !== null) moments.push(plain(endUs(before), answeredSentence(before)))
  return moments
}

function causeSentence({ check, sentence: said }: Verdict): Sentence {
  return check === 'durable-before-send' ? sentence('story.early', said.values) : said
}

/** The nodes that a verdict speaks of, in its order. */
function namedIn({ sentence: said }: Verdict, nodes: readonly NodeId[]): readonly NodeId[] {
  return Object.values(said.values).flatMap((value) => nodes.filter((node) => node === value))
}

/** What was broken, who noticed, who took over, who was served again, who came back. */
function courseMoments(known: Known): StoryMoment[] {
  const { card, nodes, outage } = known
  const trouble = toldTrouble(known)
  if (trouble === null) return []
  const isLed = hasStableLeader(card)
  const { next, noticed, released, back } = turnsOf(known, trouble)
  const moments = [plain(trouble.atUs, troubleSentence(trouble, nodes.length, isLed), trouble.nodes)]
  // Whoever comes back to lead is back first of all.
  if (back?.timeUs === next?.timeUs && back !== undefined) moments.push(told(back, card))
  if (next !== null) moments.push(told(next, card))
  if (outage !== null && !outage.longest.isOpen && outage.longest.untilUs > trouble.atUs)
    moments.push(plain(outage.longest.untilUs, sentence('story.served')))
  if (noticed !== undefined) moments.push(told(noticed, card))
  if (released !== undefined) moments.push(told(released, card))
  if (back !== undefined) moments.push(told(back, card))
  return moments.filter(({ atUs }) => atUs < seenUs(known))
}

/** The key events of the run's key figures. */
function keyMoments({ figures, card }: Known): StoryMoment[] {
  return figures.flatMap(({ events = [] }) => events.map((event) => told(event, card)))
}

/** The first damage that a node read, and how that ended for it. */
function damageMoments({ story, card }: Known): StoryMoment[] {
  const found = story.find((event) => event.kind === 'damaged')
  if (found === undefined) return []
  const end = story.find(
    (event) =>
      (event.kind === 'refused' || (event.kind === 'noted' && event.note.kind === 'whole')) &&
      event.node === found.node &&
      event.seq > found.seq,
  )
  return (end === undefined ? [found] : [found, end]).map((event) => told(event, card))
}

/** Who else was stuck; then of each other trouble how it began, and what ended it. */
function furtherMoments(known: Known): StoryMoment[] {
  const { card, nodes, troubles, story } = known
  const main = toldTrouble(known)
  const first = main === null ? undefined : turnsOf(known, main).noticed
  const doubt = first === undefined ? null : doubtOf(first)
  const alike = story.filter((event) => event.kind === 'noted' && doubt !== null && doubtOf(event) === doubt)
  const isLed = hasStableLeader(card)
  const others = troubles.filter((one) => one !== main && one.atUs > beginningUs && one.atUs < seenUs(known))
  // One more is as soon told as counted.
  const rest = others.length > furtherMax + 1 ? others.slice(furtherMax) : []
  const moments = others.slice(0, others.length - rest.length).flatMap((trouble) => {
    const { next, released, back } = turnsOf(known, trouble)
    const end = released ?? next ?? back
    const began = plain(trouble.atUs, troubleSentence(trouble, nodes.length, isLed), trouble.nodes)
    return end === undefined ? [began] : [began, told(end, card)]
  })
  const [next] = rest
  if (next !== undefined) moments.push(plain(next.atUs, sentence('story.more', { count: rest.length })))
  return [...alike.map((event) => told(event, card)), ...moments].filter(({ atUs }) => atUs < seenUs(known))
}

/** What counts until somebody sees what cannot be. */
function seenUs({ contradiction }: Known): number {
  const seen = contradiction?.seen ?? null
  return seen === null ? Infinity : endUs(seen)
}

/** The fault that led to the first key event or to the anomaly, whichever came first; else the main fault. */
function toldTrouble(known: Known): Trouble | null {
  const untilUs = Math.min(seenUs(known), keyMoments(known)[0]?.atUs ?? Infinity)
  if (untilUs === Infinity) return known.trouble
  const earlier = known.troubles.filter(({ atUs }) => atUs <= untilUs)
  return earlier.at(-1) ?? (seenUs(known) === Infinity ? known.trouble : null)
}

interface Turns {
  /** Who took over. */
  readonly next: EventOf<'noted'> | null
  readonly noticed: EventOf<'noted'> | undefined
  /** The end of the doubt that was noticed. */
  readonly released: TraceEvent | undefined
  /** Absent also where who comes back says itself with what. */
  readonly back: TraceEvent | undefined
}

/** The events on which a trouble turned. */
function turnsOf(known: Known, trouble: Trouble): Turns {
  const { card, story } = known
  const isLed = hasStableLeader(card)
  const leader = isLed ? nextLeader(story, trouble.atUs) : null
  const next = leader !== null && isSoon(leader.timeUs, trouble) ? leader : null
  const noticed = noticeOf(known, trouble, leader?.timeUs ?? Infinity)
  const back = story.find((event) => event.timeUs > trouble.atUs && isEnd(event, trouble))
  const isSaid =
    back?.kind === 'started' &&
    noticed !== undefined &&
    noticed.timeUs - back.timeUs < soonUs &&
    noticed.node === back.node
  const released = noticed === undefined ? undefined : releaseOf(story, noticed)
  return { next, noticed, released, back: isSaid ? undefined : back }
}

/** What a node is stuck with from then on; null: it says something else. */
function doubtOf({ note }: EventOf<'noted'>): string | null {
  return isBlockedNote(note) && note.kind === 'blocked' ? note.about : null
}

function releaseOf(story: readonly TraceEvent[], noticed: EventOf<'noted'>): TraceEvent | undefined {
  const about = doubtOf(noticed)
  return story.find(
    (event) =>
      event.kind === 'noted' &&
      event.node === noticed.node &&
      event.timeUs > noticed.timeUs &&
      event.note.kind === 'unblocked' &&
      isBlockedNote(event.note) &&
      event.note.about === about,
  )
}

/** How it began and ended, for runs in which nothing else happened. */
function frameMoments({ nodes, story, card, endUs: lastUs, contradiction }: Known): StoryMoment[] {
  const first = nextLeader(story, -1)
  const isLed = hasStableLeader(card)
  // Threads take a moment to start: before it all nodes would be drawn as dead.
  const up = story.findLast((event) => event.kind === 'started' && event.incarnation === 1)
  return [
    ...(first !== null && isLed ? [told(first, card)] : []),
    ...(contradiction === null ? [plain(lastUs, sentence('story.over'))] : []),
    plain(up?.timeUs ?? 0, sentence('told.began', { count: nodes.length })),
  ]
}

function told(event: TraceEvent, card: Card): StoryMoment {
  const [said] = eventSentences(event, (note, node) => card.explain(note, node), {})
  return plain(event.timeUs, said!, 'node' in event ? [event.node] : [])
}

/** A change of the lead long after a trouble has other reasons. */
function isSoon(atUs: number, { untilUs }: Trouble): boolean {
  return atUs < (untilUs ?? Infinity) + 1_000_000
}

/** The first reaction in the protocol's own words: who is stuck, else who asks to lead, else what was never said before. */
function noticeOf({ story }: Known, trouble: Trouble, untilUs: number): EventOf<'noted'> | undefined {
  const notes = story.filter((event) => event.kind === 'noted')
  const usual = new Set(notes.filter(({ timeUs }) => timeUs < trouble.atUs).map(({ note }) => note.kind))
  const during = notes.filter(({ timeUs }) => timeUs > trouble.atUs && timeUs < untilUs)
  return (
    during.find(({ note }) => note.kind === 'blocked') ??
    during.find(({ note }) => (isRoleNote(note) ? /candidate/i.test(note.role) : !usual.has(note.kind)))
  )
}

function isEnd(event: TraceEvent, { events, nodes }: Trouble): boolean {
  if (event.kind === 'started') return nodes.includes(event.node)
  return (
    event.kind === 'healed' &&
    event.faultKind !== 'crash' &&
    // What was done to a disk in one instant has no end to tell of.
    event.effect.disksHarmed === undefined &&
    events.some(({ fault }) => fault === event.fault)
  )
}
