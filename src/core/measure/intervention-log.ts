/** Counts the targets that each intervention of a run found. */
import { jsonDifference } from '../base/json-difference.ts'
import { selectMessages, MessageRules } from '../fault/message-rules.ts'
import { link, type Link } from '../fault/partition.ts'
import { followAdmission, type Admission } from './admission.ts'
import type { Interference } from './disruption/interference.ts'
import {
  isOwnRequest,
  type Handling,
  type Intervention,
  type InterventionAction,
} from '../model/intervention.ts'
import type { NodeId } from '../model/identity.ts'
import { withoutMeaning } from '../model/meaning.ts'
import { isCommandRejectedNote } from '../model/note.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'
import { MessagesInFlight } from '../trace/messages-in-flight.ts'

export interface InterventionReport {
  readonly atUs: number
  readonly action: InterventionAction
  /**
   * The number of messages that it applied to; for other kinds 1, or 0 if it had no effect. Null if counting needs a
   * full recording. An added node counts if a leader was asked to admit it, and did not refuse.
   */
  readonly matches: number | null
  /** For a node added `beside` another: when enough voters had adopted it; null if they have not. By default `atUs`. */
  readonly memberFromUs?: number | null
}

/** The nodes that interventions have added as members, each with its time. */
export function admittedNodes(reports: readonly InterventionReport[]): { node: NodeId; atUs: number }[] {
  return reports.flatMap(({ atUs, action, matches, memberFromUs = atUs }) =>
    action.kind === 'addNode' && matches !== 0 && memberFromUs !== null
      ? [{ node: action.node, atUs: memberFromUs }]
      : [],
  )
}

interface Entry {
  readonly atUs: number
  readonly action: InterventionAction
  matches: number
  admission?: Admission
  /** The period and the links in which an interception rule has matched. */
  matched?: { readonly fromUs: number; untilUs: number; readonly links: Set<Link> }
  /** Whether the matches show only in events that a light recording omits. */
  readonly needsFullRecording: boolean
}

export class InterventionLog {
  readonly #scheduled: readonly Intervention[]
  readonly #entries: Entry[] = []
  /** Scheduled operator commands, whose only trace event is their delivery. */
  readonly #commands: readonly Entry[]
  /** The added nodes whose admission can still be refused. */
  readonly #additions = new Map<NodeId, Entry>()
  readonly #admissions: Admission[] = []
  readonly #rules = new MessageRules()
  readonly #entryOfRule = new Map<Handling, Entry>()
  /** The messages in flight, tracked only if an intervention may select several of them. */
  readonly #inFlight: MessagesInFlight | null
  /** The last event, if it sent a message that a fault may still drop before any rule sees it. */
  #sent: EventOf<'sent'> | null = null
  #isFullRecording = false

  constructor(scheduled: readonly Intervention[]) {
    this.#scheduled = scheduled.filter(({ missed }) => missed === undefined)
    this.#commands = this.#scheduled
      .filter(({ kind }) => kind === 'administer')
      .map((command) => ({ ...timedAction(command), matches: 0, needsFullRecording: true }))
    this.#inFlight = scheduled.some(selectsSeveral) ? new MessagesInFlight({ recordsEveryDrop: true }) : null
  }

  observe(event: TraceEvent, isWorkOver: boolean): void {
    if (this.#sent !== null) this.#applyRules(this.#sent, event)
    const { kind } = event
    if (kind === 'sent') {
      this.#isFullRecording = true
      if (this.#rules.pending.length > 0 && !isWorkOver) this.#sent = event
    } else if (kind === 'intervened') this.#onIntervened(event)
    else if (kind === 'administered') this.#onAdministered(event)
    else if (this.#additions.size > 0 && kind === 'noted' && isCommandRejectedNote(event.note))
      this.#onRefused(event.note.node)
    if (kind === 'noted') for (const admission of this.#admissions) followAdmission(admission, event)
    this.#inFlight?.observe(event)
  }

  /** In order of time. Those scheduled after `workUntilUs` never happen, and have no matches. */
  reports(workUntilUs: number): InterventionReport[] {
    const late = this.#scheduled
      .map(timedAction)
      .filter(({ atUs, action }) => atUs > workUntilUs && !isOwnRequest(action))
    const executed = [...this.#entries, ...this.#commands.filter(({ atUs }) => atUs <= workUntilUs)]
    return [
      ...executed.map(({ atUs, action, matches, needsFullRecording, admission }) => ({
        atUs,
        action,
        matches: needsFullRecording && !this.#isFullRecording ? null : matches,
        ...(admission?.memberFromUs !== undefined && { memberFromUs: admission.memberFromUs }),
      })),
      ...late.map((intervention) => ({ ...intervention, matches: 0 })),
    ].sort((a, b) => a.atUs - b.atUs)
  }

  /** The interception rules that matched and can hold up a request. */
  interferences(): Interference[] {
    return this.#entries.flatMap(({ atUs, action, matched }, i) => {
      if (action.kind !== 'intercept' || matched === undefined) return []
      const { next: pattern, how } = action
      if (how.kind === 'deliver' || how.kind === 'double') return []
      const lastUs = matched.untilUs + (how.kind === 'delay' ? Math.round(how.byMs * 1000) : 0)
      const untilUs = pattern.count === null || how.kind === 'hold' ? Infinity : lastUs
      const rule = { atUs, how: how.kind, ...(pattern.type !== undefined && { type: pattern.type }) }
      return { ...matched, id: `i${i + 1}`, untilUs, rule, pattern }
    })
  }

  #onIntervened({ deed: action, isVain, timeUs: atUs }: EventOf<'intervened'>): void {
    if (action.kind === 'administer' || isOwnRequest(action)) return
    const needsFullRecording =
      isVain !== true && (action.kind === 'intercept' || action.kind === 'addNode' || selectsSeveral(action))
    const entry: Entry = {
      atUs,
      action,
      matches: isVain === true ? 0 : this.#matchesNow(action),
      needsFullRecording,
    }
    this.#entries.push(entry)
    if (action.kind === 'addNode') this.#onAdded(action, entry)
    if (action.kind !== 'intercept' || isVain === true) return
    // The handling is copied, because its object identity shows which rule has matched.
    const how = { ...action.how }
    this.#entryOfRule.set(how, entry)
    this.#rules.add({ next: action.next, how })
  }

  #onAdded({ node, beside }: InterventionAction & { kind: 'addNode' }, entry: Entry): void {
    this.#additions.set(node, entry)
    if (beside === undefined) return
    entry.admission = { node, adopters: new Set() }
    this.#admissions.push(entry.admission)
  }

  #matchesNow(action: InterventionAction): number {
    if (action.kind === 'intercept' || action.kind === 'addNode') return 0
    if (action.kind !== 'handle' || this.#inFlight === null) return 1
    const selected = selectMessages(action.message, action.how, this.#inFlight.certain)
    return Math.max(1, selected.length)
  }

  #onAdministered({ node, command, timeUs }: EventOf<'administered'>): void {
    const addition = 'node' in command ? this.#additions.get(command.node) : undefined
    // Only the first command about an added node is its admission.
    if (addition?.matches === 0) addition.matches = 1
    else if ('node' in command) this.#additions.delete(command.node)
    const delivered = { kind: 'administer', node, command }
    const entry = this.#commands.findLast(
      ({ atUs, action, matches }) =>
        matches === 0 && atUs <= timeUs && jsonDifference(action, delivered) === null,
    )
    if (entry !== undefined) entry.matches = 1
  }

  #onRefused(node: NodeId): void {
    const addition = this.#additions.get(node)
    if (addition !== undefined) addition.matches = 0
    this.#additions.delete(node)
  }

  #applyRules(sent: EventOf<'sent'>, next: TraceEvent): void {
    this.#sent = null
    const isDroppedAtOnce = next.kind === 'dropped' && next.id === sent.id && next.timeUs === sent.timeUs
    if (isDroppedAtOnce && next.reason !== 'hand') return
    const how = this.#rules.handlingFor(sent)
    if (how === null) return
    const entry = this.#entryOfRule.get(how)!
    entry.matches++
    entry.matched ??= { fromUs: sent.timeUs, untilUs: 0, links: new Set() }
    entry.matched.untilUs = sent.timeUs + 1
    entry.matched.links.add(link(sent.from, sent.to))
  }
}

function timedAction(move: Intervention): Pick<Entry, 'atUs' | 'action'> {
  const { atMs, order: _, ...action } = withoutMeaning(move)
  return { atUs: Math.round(atMs * 1000), action }
}

function selectsSeveral(action: InterventionAction): boolean {
  if (action.kind !== 'handle' || typeof action.message === 'number') return false
  const { count = 1 } = action.message
  return count !== 1
}
