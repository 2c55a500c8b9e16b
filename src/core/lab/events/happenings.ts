/** Reads from a trace the events that a goal can ask for, with the roles that their nodes had. */
import type { Json } from '../../base/json.ts'
import { jsonDifference } from '../../base/json-difference.ts'
import type { Experiment } from '../../experiment/experiment.ts'
import { isClient, type Address } from '../../model/identity.ts'
import { pauseGapUs } from '../../model/meaning.ts'
import { isRoleNote, isTransactionNote } from '../../model/note.ts'
import { keyMomentsOf } from '../../protocol/_parts/key-moment.ts'
import { protocolInfoOf } from '../../protocol/protocol-info-of.ts'
import { MomentWatch } from '../../simulator/moment-watch.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import { sidesOf } from '../../trace/injection.ts'
import type { EventPattern } from './event-goal.ts'
import { NodeParties, type Parties } from './node-parties.ts'
import { SplitElections } from './split-elections.ts'

export interface Happening {
  /** With every member but those that name nodes or a key moment. */
  readonly event: EventPattern
  readonly node?: Parties
  readonly from?: Parties
  readonly to?: Parties
  /** For a fault, the key moments of the latest instant that had any. */
  readonly after?: readonly string[]
  /** The node or client at which it happened; null for a fault. */
  readonly at: Address | null
  /** For a message, its sending. */
  readonly seq: number
  /** For a message, the time of its loss. */
  readonly timeUs: number
  /** For a request, its invocation. For a message, its loss. */
  readonly otherSeq?: number
  /** A fault has lost the message, and no move of its own. */
  readonly isSideEffect?: boolean
  /** For a fault and its end, the fault's id. */
  readonly id?: string
  /** For a fault that has ended, its end. */
  readonly untilSeq?: number
  /** For a new role: the node stands for election, or has won one. */
  readonly election?: 'stands' | 'wins'
  /** The message turns a request down. */
  readonly isRefusal?: boolean
}

const tellingNames = ['value', 'vote', 'decision', 'outcome', 'state']

const refusalTypes = ['Nack', 'Refused']

/** Unlike a crash, these faults do nothing unless they last. */
const lastingFaults = ['partition', 'pause']

interface Sending {
  readonly sent: EventOf<'sent'>
  readonly from: Parties
  readonly to: Parties
}

export class HappeningFold {
  readonly #happenings: Happening[] = []
  readonly #parties: NodeParties
  readonly #moments = new MomentWatch()
  readonly #elections: SplitElections
  readonly #inFlight = new Map<number, Sending>()
  readonly #requests = new Map<Address, { readonly invoked: EventOf<'invoked'>; node?: Parties }>()
  readonly #faultTargets = new Map<string, Parties>()
  #latest = { moments: [] as readonly string[], timeUs: -1 }

  /** The decisions that nodes have noted, which they note again when they recover. */
  readonly #decisions = new Set<string>()
  /** The latest start of each node. */
  readonly #starts = new Map<Address, Pick<TraceEvent, 'seq' | 'timeUs'>>()
  readonly #listsSendings: boolean

  /** A run has too many sendings to keep them. */
  constructor(experiment: Experiment, { listsSendings = false } = {}) {
    this.#listsSendings = listsSendings
    this.#parties = new NodeParties(experiment)
    this.#moments.moments = keyMomentsOf(protocolInfoOf(experiment))
    this.#elections = new SplitElections(this.#moments.moments, experiment.nodes)
  }

  /** In the order of the trace. */
  get happenings(): Happening[] {
    const splits = this.#elections.ends.map(({ node: at, seq, timeUs }): Happening => ({
      event: { kind: 'split' },
      at,
      seq,
      timeUs,
    }))
    return [...splits, ...this.#happenings].sort((a, b) => a.seq - b.seq)
  }

  /** The messages that have neither arrived nor been dropped, as if they were lost now. */
  get undelivered(): Happening[] {
    return [...this.#inFlight.values()].map((sending) => lossOf(sending, { seq: Infinity, timeUs: Infinity }))
  }

  observe(event: TraceEvent): void {
    this.#observeMessage(event)
    this.#observeStep(event)
    this.#parties.observe(event)
    this.#elections.observe(event)
    this.#moments.observe(event, event.timeUs)
    const { seq, timeUs } = event
    for (let one = this.#moments.takeDurable(); one !== null; one = this.#moments.takeDurable()) {
      const { moment, node: at } = one
      const earlier = this.#latest.timeUs === timeUs ? this.#latest.moments : []
      this.#latest = { moments: [...earlier, moment], timeUs }
      this.#happenings.push({
        event: { kind: 'moment', moment },
        node: this.#parties.of(at),
        at,
        seq,
        timeUs,
      })
    }
  }

  #observeMessage(event: TraceEvent): void {
    if (event.kind === 'sent') {
      const [from, to] = [this.#parties.of(event.from), this.#parties.of(event.to)]
      this.#inFlight.set(event.id, { sent: event, from, to })
      const request = isClient(event.from) ? this.#requests.get(event.from) : undefined
      if (request !== undefined) request.node ??= to
      if (this.#listsSendings && !isClient(event.from) && !isClient(event.to))
        this.#addSending({ sent: event, from, to })
    } else if (event.kind === 'delivered' || event.kind === 'dropped') {
      const sending = this.#inFlight.get(event.id)
      this.#inFlight.delete(event.id)
      const request = event.kind === 'delivered' ? this.#requests.get(event.to) : undefined
      if (request !== undefined && sending !== undefined) request.node = sending.from
      if (event.kind === 'dropped' && sending !== undefined)
        this.#happenings.push({ ...lossOf(sending, event), isSideEffect: event.reason !== 'hand' })
    }
  }

  /** A broadcast is one event. */
  #addSending({ sent: { from: at, message, seq, timeUs }, from, to }: Sending): void {
    const event = { kind: 'sent', type: message.type, fields: tellingFields(message) } as const
    const last = this.#happenings.at(-1)
    if (last?.at === at && last.timeUs === timeUs && jsonDifference(last.event, event) === null) {
      const roles = new Map([...last.to!.roles, ...to.roles])
      this.#happenings.splice(-1, 1, { ...last, to: { roles, telling: null } })
    } else this.#happenings.push({ event, from, to, at, seq, timeUs, isRefusal: isRefusal(message) })
  }

  #observeStep(event: TraceEvent): void {
    const add = (happening: Omit<Happening, 'seq' | 'timeUs'> | null): void => {
      if (happening !== null) this.#happenings.push({ ...happening, seq: event.seq, timeUs: event.timeUs })
    }
    if (event.kind === 'invoked') this.#requests.set(event.client, { invoked: event })
    else if (event.kind === 'completed') add(this.#ofRequest(event))
    else if (event.kind === 'noted') add(this.#ofNote(event))
    else if (event.kind === 'injected') add(this.#ofFault(event))
    else if (event.kind === 'started') this.#starts.set(event.node, event)
    else if (event.kind === 'healed') this.#observeHeal(event)
  }

  /** A partition or a pause that ends at the instant of its start has not happened. */
  #observeHeal(healed: EventOf<'healed'>): void {
    const place = this.#happenings.findLastIndex(({ id }) => id === healed.fault)
    const fault = this.#happenings[place]
    const lengthUs = healed.timeUs - (fault?.timeUs ?? -Infinity)
    if (lastingFaults.includes(healed.faultKind) && lengthUs <= pauseGapUs)
      return void this.#happenings.splice(place, 1)
    const end = this.#ofHeal(healed)
    if (fault !== undefined) this.#happenings[place] = { ...fault, untilSeq: end.seq }
    this.#happenings.push(end)
  }

  #ofRequest({ client, outcome, value }: EventOf<'completed'>): Omit<Happening, 'seq' | 'timeUs'> | null {
    const request = this.#requests.get(client)
    if (request === undefined) return null
    const { invoked, node } = request
    const operation = invoked.operation as unknown as { readonly [member: string]: Json }
    const event = { kind: 'request', operation, outcome, value } as const
    return { event, ...(node && { node }), at: client, otherSeq: invoked.seq }
  }

  #ofNote({ node: at, note }: EventOf<'noted'>): Omit<Happening, 'seq' | 'timeUs'> | null {
    const node = this.#parties.of(at)
    if (isTransactionNote(note) && note.kind === 'decided') {
      const key = [at, note.txid, note.decision].join()
      if (this.#decisions.has(key)) return null
      this.#decisions.add(key)
      return { event: { kind: 'decision', decision: note.decision }, node, at }
    }
    if (note.kind === 'truncated' && Reflect.get(note, 'damaged') !== true)
      return { event: { kind: 'overwrite' }, node, at }
    if (!isRoleNote(note)) return null
    const role = { event: { kind: 'role', role: note.role }, node, at } as const
    // A candidate that stands again keeps its role, but that is a new election.
    if (this.#elections.isCandidacy(note)) return { ...role, election: 'stands' }
    return this.#parties.isChange(at, note) ? { ...role, ...(note.leads && { election: 'wins' }) } : null
  }

  /** A partition hits the nodes on its smaller side. */
  #ofFault(event: EventOf<'injected'>): Omit<Happening, 'seq' | 'timeUs'> {
    const [small, large] = sidesOf(event).toSorted((a, b) => a.length - b.length)
    const hit = small !== undefined && small.length < large!.length ? small : event.targets
    const node = this.#parties.ofAll(hit.filter((address) => !isClient(address)))
    this.#faultTargets.set(event.fault, node)
    return {
      event: { kind: 'fault', fault: event.faultKind },
      node,
      after: this.#latest.moments,
      at: null,
      id: event.fault,
    }
  }

  /** The trace has the end of a crash only after the node's recovery, which follows from it. */
  #ofHeal(healed: EventOf<'healed'>): Happening {
    const { fault: id, faultKind, timeUs } = healed
    const node = this.#faultTargets.get(id)
    const starts = [...(node?.roles.keys() ?? [])].flatMap((one) => this.#starts.get(one) ?? [])
    const { seq } = starts.find((start) => start.timeUs === timeUs) ?? healed
    return { event: { kind: 'heal', fault: faultKind }, ...(node && { node }), at: null, id, seq, timeUs }
  }
}

/** A message's answer or value. Terms and ballots are left out, since they depend on the way there. */
function tellingFields(message: object): { [name: string]: Json } {
  const isTelling = ([name, value]: [string, unknown]): boolean =>
    typeof value === 'boolean' || (tellingNames.includes(name) && ['string', 'number'].includes(typeof value))
  return Object.fromEntries(Object.entries(message).filter(isTelling))
}

function isRefusal(message: Sending['sent']['message']): boolean {
  const [isGranted, vote] = [Reflect.get(message, 'granted'), Reflect.get(message, 'vote')] as unknown[]
  return isGranted === false || vote === 'no' || refusalTypes.includes(message.type)
}

function lossOf({ sent, from, to }: Sending, loss: Pick<TraceEvent, 'seq' | 'timeUs'>): Happening {
  const [{ seq, message }, { seq: otherSeq, timeUs }] = [sent, loss]
  return { event: { kind: 'lost', type: message.type }, from, to, at: sent.from, seq, timeUs, otherSeq }
}

/** The event of the trace with which it is complete. */
export function endSeqOf({ seq, otherSeq = seq }: Happening): number {
  return Math.max(seq, otherSeq)
}

export function happeningsOf(experiment: Experiment, events: Iterable<TraceEvent>): Happening[] {
  const fold = new HappeningFold(experiment)
  for (const event of events) fold.observe(event)
  return fold.happenings
}
