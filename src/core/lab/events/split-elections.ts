/** Finds the split votes of a trace: the terms with several candidates, of which none could win when the next election began. */
import type { Address, NodeId } from '../../model/identity.ts'
import { isRoleNote, type RoleNote } from '../../model/note.ts'
import { isReachedBy, type KeyMoment } from '../../protocol/_parts/key-moment.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'

export class SplitElections {
  readonly #candidacies: readonly KeyMoment[]
  readonly #majority: number
  /** For each term that has not ended, the candidate of each node that has voted. */
  readonly #votes = new Map<number, Map<Address, NodeId>>()
  /** The requests for a vote that are in flight. */
  readonly #requests = new Map<number, EventOf<'sent'>>()
  readonly #down = new Set<Address>()
  /** For each split term, the first candidacy of a later one. */
  readonly #ends = new Map<number, EventOf<'noted'>>()

  constructor(moments: readonly KeyMoment[], nodeCount: number) {
    this.#candidacies = moments.filter(({ shared }) => shared === 'election')
    this.#majority = Math.floor(nodeCount / 2) + 1
  }

  get ends(): EventOf<'noted'>[] {
    return [...this.#ends.values()]
  }

  isCandidacy(note: RoleNote): boolean {
    return this.#candidacies.some((moment) => isReachedBy(moment, note))
  }

  observe(event: TraceEvent): void {
    if (event.kind === 'sent' && event.message.type === 'RequestVote') this.#requests.set(event.id, event)
    else if (event.kind === 'delivered' || event.kind === 'dropped') this.#requests.delete(event.id)
    else if (event.kind === 'crashed') this.#down.add(event.node)
    else if (event.kind === 'started') this.#down.delete(event.node)
    else if (event.kind === 'noted') this.#observeNote(event)
  }

  #observeNote(event: EventOf<'noted'>): void {
    const { node, note } = event
    const { term, candidate } = note as { term?: number; candidate?: NodeId }
    if (note.kind === 'voted' && term !== undefined && candidate !== undefined)
      this.#votes.getOrInsert(term, new Map()).set(node, candidate)
    else if (isRoleNote(note) && note.leads) {
      // A node that was down can still give the deciding vote.
      this.#ends.delete(note.epoch)
      this.#votes.delete(note.epoch)
    } else if (isRoleNote(note) && this.isCandidacy(note))
      for (const [earlier, votes] of this.#votes) {
        if (earlier >= note.epoch) continue
        this.#votes.delete(earlier)
        if (this.#isSplit(earlier, votes)) this.#ends.set(earlier, event)
      }
  }

  #isSplit(term: number, votes: ReadonlyMap<Address, NodeId>): boolean {
    const candidates = [...votes].flatMap(([voter, candidate]) => (voter === candidate ? candidate : []))
    const open = [...this.#requests.values()].filter(
      ({ to, message }) => Reflect.get(message, 'term') === term && !votes.has(to) && !this.#down.has(to),
    )
    const canWin = (candidate: NodeId): boolean => {
      const givenCount = [...votes.values()].filter((chosen) => chosen === candidate).length
      const undecided = new Set(open.flatMap(({ from, to }) => (from === candidate ? to : [])))
      return givenCount + undecided.size >= this.#majority
    }
    return candidates.length > 1 && !candidates.some(canWin)
  }
}
