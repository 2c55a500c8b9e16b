import type { NodeId } from '../model/identity.ts'
import type { NodeView } from '../model/node-view.ts'
import { isRepairNote, isRoleNote } from '../model/note.ts'
import { sentence, type Sentence } from '../model/sentence.ts'
import type { Verdict } from '../model/verdict.ts'
import type { Card } from '../protocol/contract.ts'
import type { TraceEvent } from '../trace/event.ts'
import { wordsOf } from './catalogue.ts'
import { narrate } from './narration.ts'
import { cutOff } from './story-troubles.ts'

/** What stands over the picture of a run: what has just happened, and what to watch because of it. */
export interface Told {
  readonly happened: Sentence
  readonly watch: Sentence
  /** Who says what to watch of itself. */
  readonly node?: NodeId
}

/** A node as people see it at that moment. */
export interface SeenNode {
  readonly node: NodeId
  readonly up: boolean
  readonly paused: boolean
  readonly view: Pick<NodeView, 'leads' | 'shape' | 'trouble'> | null
}

type ToldCard = Pick<Card, 'id' | 'explain' | 'faultModel' | 'leaderless' | 'leadsBriefly'>

/** `story`: what people need to see, oldest first, and `verdicts`: what is known of the run's promises, up to that moment. */
export function toldOf(
  card: ToldCard,
  story: readonly TraceEvent[],
  nodes: readonly SeenNode[],
  verdicts: readonly Verdict[] = [],
): Told {
  const news = story.findLast(isNews)
  const broken = verdicts.find(isBroken)
  if (broken !== undefined && broken.atUs >= (news?.timeUs ?? 0)) return brokenTold(broken)
  return { happened: happenedOf(card, news, nodes), ...watchOf(card, story, nodes) }
}

function happenedOf(card: ToldCard, news: TraceEvent | undefined, nodes: readonly SeenNode[]): Sentence {
  if (news === undefined) return sentence('told.began', { count: nodes.length })
  if (news.kind === 'crashed' && nodes.every(({ up }) => !up))
    return sentence('told.allDown', { count: nodes.length })
  return narrate(news, (note, node) => card.explain(note, node))[0]!
}

function isBroken(verdict: Verdict): verdict is Verdict & { readonly atUs: number } {
  return verdict.answer === 'illegal' && verdict.promised !== false && verdict.atUs !== undefined
}

/** A node that speaks before its disk has it is what most lost writes begin with: that is said without any term. */
function brokenTold({ check, sentence: proof }: Verdict): Told {
  const isEarly = check === 'durable-before-send'
  return {
    happened: isEarly ? sentence('told.early', proof.values) : sentence('told.broken'),
    watch: isEarly ? sentence('told.early.watch') : proof,
  }
}

/** Whatever changes who lives, who leads and who hears whom. */
function isNews(event: TraceEvent): boolean {
  switch (event.kind) {
    case 'started':
      return event.incarnation > 1
    case 'noted':
      return isRoleNote(event.note)
        ? event.note.leads
        : event.note.kind === 'blocked' || isRepairNote(event.note)
    case 'crashed':
    case 'paused':
    case 'resumed':
    case 'wiped':
    case 'damaged':
    case 'refused':
    case 'injected':
    case 'intervened':
      return true
    case 'healed':
      // The end of a crash is no news yet: the node is, once it has started.
      return event.faultKind !== 'crash'
    default:
      return false
  }
}

/** The most pressing thing first: who is missing, who is damaged, who is cut off, who is to lead, who cannot go on. */
function watchOf(
  card: ToldCard,
  story: readonly TraceEvent[],
  nodes: readonly SeenNode[],
): Pick<Told, 'watch' | 'node'> {
  const gone = nodes.filter(({ up, paused }) => !up || paused)
  const there = nodes.filter((one) => !gone.includes(one))
  const counts = { up: there.length, count: nodes.length }
  if (gone.length > Math.max(0, card.faultModel.toleratedFailures(nodes.length))) {
    const key = `${card.id}.tooFew`
    return { watch: sentence(key in wordsOf('en') ? key : 'told.tooFew', { ...counts, nodes: named(gone) }) }
  }
  const damaged = there.filter(({ node }) => isRepairing(node, story))
  if (damaged.length > 0) return { watch: sentence('told.repairing', { nodes: named(damaged) }) }
  const apart = apartIn(story)
  if (apart.length > 0) return { watch: sentence('told.apart', { nodes: apart.join(' ') }) }
  const isMissed = card.leaderless !== true && card.leadsBriefly !== true
  if (isMissed && !there.some(({ view }) => view?.leads === true)) return { watch: waitedFor(there) }
  const stuck = there.find(({ view }) => (view?.trouble ?? null) !== null)
  if (stuck !== undefined) return { watch: stuck.view!.trouble!, node: stuck.node }
  return {
    watch:
      gone.length > 0 ? sentence('told.without', { nodes: named(gone), ...counts }) : sentence('told.calm'),
  }
}

function waitedFor(there: readonly SeenNode[]): Sentence {
  const asking = there.filter(({ view }) => view?.shape === 'candidate')
  return asking.length === 0
    ? sentence('told.nobodyLeads')
    : sentence('told.asksToLead', { nodes: named(asking) })
}

function isRepairing(node: NodeId, story: readonly TraceEvent[]): boolean {
  const last = story.findLast(
    (event) =>
      (event.kind === 'started' || (event.kind === 'noted' && isRepairNote(event.note))) &&
      event.node === node,
  )
  return last?.kind === 'noted' && last.note.kind === 'repairing'
}

/** The smaller side of a cut that has not healed. */
function apartIn(story: readonly TraceEvent[]): readonly NodeId[] {
  const healed = new Set(story.flatMap((event) => (event.kind === 'healed' ? [event.fault] : [])))
  const cut = story.findLast(
    (event) => event.kind === 'injected' && event.faultKind === 'partition' && !healed.has(event.fault),
  )
  return cut?.kind === 'injected' ? cutOff(cut) : []
}

function named(nodes: readonly SeenNode[]): string {
  return nodes.map(({ node }) => node).join(' ')
}
