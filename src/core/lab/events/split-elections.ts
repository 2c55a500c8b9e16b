/** Finds the elections of a trace that had several candidates and no winner. */
import type { NodeId } from '../../model/identity.ts'
import { isRoleNote, type RoleNote } from '../../model/note.ts'
import { isReachedBy, type KeyMoment } from '../../protocol/_parts/key-moment.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'

interface Election {
  readonly candidates: Set<NodeId>
  isWon: boolean
  /** The first candidacy of a later epoch. */
  end?: EventOf<'noted'>
}

export class SplitElections {
  readonly #candidacies: readonly KeyMoment[]
  readonly #byEpoch = new Map<number, Election>()
  readonly #open = new Map<number, Election>()

  constructor(moments: readonly KeyMoment[]) {
    this.#candidacies = moments.filter(({ shared }) => shared === 'election')
  }

  /** A late vote can still win an election that has ended, which takes it off this list. */
  get ends(): EventOf<'noted'>[] {
    return [...this.#byEpoch.values()].flatMap(({ candidates, isWon, end }) =>
      candidates.size > 1 && !isWon && end !== undefined ? end : [],
    )
  }

  isCandidacy(note: RoleNote): boolean {
    return this.#candidacies.some((moment) => isReachedBy(moment, note))
  }

  observe(event: TraceEvent): void {
    if (event.kind !== 'noted' || !isRoleNote(event.note)) return
    const { node, note } = event
    if (note.leads) this.#electionOf(note.epoch).isWon = true
    else if (this.isCandidacy(note)) {
      this.#electionOf(note.epoch).candidates.add(node)
      for (const [epoch, election] of this.#open)
        if (epoch < note.epoch && this.#open.delete(epoch)) election.end = event
    }
  }

  #electionOf(epoch: number): Election {
    return this.#byEpoch.getOrInsertComputed(epoch, () =>
      this.#open.getOrInsert(epoch, { candidates: new Set(), isWon: false }),
    )
  }
}
