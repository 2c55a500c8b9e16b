/** The facts about a system that the disruption analysis needs besides its trace. */
import { keysOf, type MemberChange, type Need, type NeedsOf } from '../../model/results/need.ts'
import type { Operation } from '../../model/operation.ts'
import type { Topology } from '../../model/settings/sites.ts'

export interface SystemModel extends Topology {
  /** Null for a user's protocol or program. */
  readonly needs: NeedsOf | null
  /** Whether the protocol has a long-lived leader. */
  readonly hasLeader: boolean
  /** A real system, whose disruptions get no cause. */
  readonly isOpaque?: boolean
  /** Each client asks only its home node. */
  readonly isPinned: boolean
  /** See `idlesClients`. */
  readonly idlesClients?: boolean
  /** The time that the protocol may take to serve again after a fault. */
  readonly recoveryUs: number
  /** The shortest timeout between nodes; Infinity if there is none. */
  readonly timeoutUs: number
}

/** For a trace without its experiment. */
export const unknownSystem: SystemModel = {
  nodes: [],
  homes: new Map(),
  sites: [],
  needs: null,
  hasLeader: true,
  isPinned: false,
  recoveryUs: 2_000_000,
  timeoutUs: Infinity,
}

/** Gives equal needs the same array, so that results can be cached by identity. */
export class NeedsTable {
  readonly #needs: NeedsOf | null
  readonly #byOperation = new Map<string, readonly Need[]>()
  readonly #distinct = new Map<string, readonly Need[]>()
  #last: { operation: Operation; changes: readonly MemberChange[]; needs: readonly Need[] } | null = null

  constructor(needs: NeedsOf | null) {
    this.#needs = needs
  }

  /**
   * Returns an operation's needs; empty if they are unknown. Within a run, the length of `changes` identifies the
   * membership.
   */
  needsOf(operation: Operation, changes: readonly MemberChange[]): readonly Need[] {
    // A request is looked up once for each state that it spans.
    if (this.#last?.operation !== operation || this.#last.changes !== changes)
      this.#last = { operation, changes, needs: this.#lookUp(operation, changes) }
    return this.#last.needs
  }

  #lookUp(operation: Operation, changes: readonly MemberChange[]): readonly Need[] {
    const steps = operation.f === 'txn' ? operation.steps.map(([f]) => f).join() : ''
    const name = `${changes.length} ${operation.f} ${steps} ${keysOf(operation).join(' ')}`
    const cachedNeeds = this.#byOperation.get(name)
    if (cachedNeeds !== undefined) return cachedNeeds
    const found = this.#needs?.(operation, changes) ?? []
    const text = JSON.stringify(found)
    const needs = this.#distinct.getOrInsert(text, found)
    this.#byOperation.set(name, needs)
    return needs
  }
}
