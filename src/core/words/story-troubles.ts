import { kindNamed } from '../fault/kinds/index.ts'
import type { NodeId } from '../model/identity.ts'
import { isRoleNote } from '../model/note.ts'
import { sentence, type Sentence } from '../model/sentence.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { shapeOf, sidesOf } from '../trace/injection.ts'
import { clusterAt, leaderOf } from '../trace/playback.ts'
import { narrate } from './narration.ts'

/** Faults of one kind that begin together: what people remember of a run. */
export interface Trouble {
  readonly kind: string
  /** When it had struck: on real threads a node dies some time after the order. */
  readonly atUs: number
  /** Null: it lasted to the end. */
  readonly untilUs: number | null
  /** Who was struck; of a partition who was cut off from most others. */
  readonly nodes: readonly NodeId[]
  /** Who led until then, if anybody did. */
  readonly leader: Leader | null
  readonly events: readonly EventOf<'injected'>[]
}

export interface Leader {
  readonly node: NodeId
  readonly role: string
}

/** What began within this time was there from the beginning: it is how this cluster is, and no event of its run. */
export const beginningUs = 100_000
/** Faults that begin within this time are one trouble. */
const togetherUs = 50_000
/** Whoever a fault struck feels it within this time. */
const soonUs = 200_000

/** Everything that was broken, in order. `story`: what people need to see. */
export function troublesOf(story: readonly TraceEvent[], nodes: readonly NodeId[]): readonly Trouble[] {
  const groups: EventOf<'injected'>[][] = []
  for (const event of story) {
    if (event.kind !== 'injected') continue
    const last = groups.at(-1)?.at(-1)
    if (last?.faultKind === event.faultKind && event.timeUs - last.timeUs < togetherUs)
      groups.at(-1)!.push(event)
    else groups.push([event])
  }
  return groups.map((events) => troubleOf(events, story, nodes))
}

function troubleOf(
  events: readonly EventOf<'injected'>[],
  story: readonly TraceEvent[],
  nodes: readonly NodeId[],
): Trouble {
  const { faultKind, timeUs } = events[0]!
  const ends = events.map(({ fault }) => story.find((one) => one.kind === 'healed' && one.fault === fault))
  const struck = events.flatMap((event) => (faultKind === 'partition' ? cutOff(event) : event.targets))
  const felt = story.filter(
    (event) => isFelt(event, struck) && event.timeUs >= timeUs && event.timeUs < timeUs + soonUs,
  )
  return {
    kind: faultKind,
    atUs: felt.at(-1)?.timeUs ?? timeUs,
    untilUs: ends.includes(undefined) ? null : Math.max(...ends.map((one) => one!.timeUs)),
    nodes: nodes.filter((node) => struck.includes(node)),
    leader: leaderOf(clusterAt(story, nodes, timeUs - 1)),
    events,
  }
}

function isFelt(event: TraceEvent, struck: readonly NodeId[]): boolean {
  return (event.kind === 'crashed' || event.kind === 'paused') && struck.includes(event.node)
}

/** The smaller side of a network in two parts. */
export function cutOff(event: EventOf<'injected'>): readonly NodeId[] {
  if (shapeOf(event) === 'one-way') return event.targets
  const sides = [...sidesOf(event)].sort((a, b) => a.length - b.length)
  return sides.length === 2 && sides[0]!.length < sides[1]!.length ? sides[0]! : []
}

/** The next time that a node takes the lead. */
export function nextLeader(story: readonly TraceEvent[], afterUs: number): EventOf<'noted'> | null {
  const isNext = (event: TraceEvent): event is EventOf<'noted'> =>
    event.timeUs > afterUs && event.kind === 'noted' && leads(event)
  return story.find(isNext) ?? null
}

function leads({ note }: EventOf<'noted'>): boolean {
  return isRoleNote(note) && note.leads
}

/** Everybody who took the lead in that time, in order. */
export function leadersBetween(
  story: readonly TraceEvent[],
  fromUs: number,
  untilUs: number,
): readonly NodeId[] {
  return story.flatMap((event) =>
    event.timeUs > fromUs && event.timeUs <= untilUs && event.kind === 'noted' && leads(event)
      ? [event.node]
      : [],
  )
}

/** As a clause of the headline: `n5 died`. `count`: of all nodes. */
export function troubleClause({ kind, nodes }: Trouble, count: number): Sentence {
  if (kind === 'crash' && nodes.length === count) return sentence('story.had.crash.all')
  if (!kindNamed(kind)?.words.en.had.includes('{nodes}')) return sentence(`story.had.${kind}`)
  if (nodes.length === 0) return sentence(`story.had.${kind === 'partition' ? 'split' : 'nobody'}`)
  return sentence(`story.had.${kind}`, { nodes: nodes.join(', '), count: nodes.length })
}

/** As the sentence of its moment. `count`: of all nodes. */
export function troubleSentence(trouble: Trouble, count: number, leads: boolean): Sentence {
  const { kind, nodes, leader, events } = trouble
  const values = { nodes: nodes.join(', '), count: nodes.length }
  if (kind === 'crash' && nodes.length === count) return sentence('story.crash.all')
  if (kind === 'crash' || kind === 'pause' || kind === 'partition') {
    if (leader !== null && leads && nodes.length === 1 && nodes[0] === leader.node)
      return sentence(`story.${kind}.leader`, { ...leader })
    if (nodes.length > 0) return sentence(`story.${kind}`, values)
  }
  const first = events[0]!
  return narrate(kindNamed(kind)?.group === 'disk' ? { ...first, targets: nodes } : first, () => null)[0]!
}
