import type { RecordedHistory } from '../../history/recorded-history.ts'
import type { Verdict } from '../../model/verdict.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { HistoryCheckInput } from '../history/history-check.ts'
import { isolationChecks, type OrderConstraint } from '../isolation/isolation-checks.ts'
import {
  impliedLevels,
  isolationLevels,
  strongestOf,
  weakestOf,
  type IsolationLevel,
} from './isolation-level.ts'

/** For each level that a search decides: the check, and the order constraint besides reads-from. */
type Searches = { readonly [level in IsolationLevel]?: readonly [check: string, constraint: OrderConstraint] }

/** Repeatable read differs from serializability in predicates only (Adya 1999, section 3.2), and a register has none. */
const timedHistorySearches: Searches = {
  'read-atomic': ['read-atomic', 'nothing'],
  causal: ['causal', 'nothing'],
  prefix: ['prefix', 'nothing'],
  'snapshot-isolation': ['snapshot-isolation', 'nothing'],
  'repeatable-read': ['serializable', 'nothing'],
  serializable: ['serializable', 'nothing'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'sessions'],
  'strong-session-serializable': ['serializable', 'sessions'],
  'strong-snapshot-isolation': ['snapshot-isolation', 'time'],
  'strict-serializable': ['serializable', 'time'],
}

/**
 * In session histories, every level is taken to respect session order (Biswas and Enea 2019; Cobra, OSDI 2020; PolySI,
 * VLDB 2023).
 */
const sessionHistorySearches: Searches = {
  ...Object.fromEntries(
    Object.entries(timedHistorySearches).map(([level, [check]]) => [level, [check, 'sessions']]),
  ),
  'read-committed': ['read-committed', 'sessions'],
}

/**
 * Whether the level's definition includes the order of each session (Biswas and Enea 2019). Snapshot isolation and
 * serializability do not (Adya 1999), so they imply only the rest of such a level; they have `strong-session` variants.
 */
export function keepsSessionOrder(level: IsolationLevel): boolean {
  return level === 'read-atomic' || level === 'causal' || level === 'prefix'
}

/** The search that decides a level, under whichever option it was requested; undefined if there is none. */
export function searchFor(level: IsolationLevel, order: RecordedHistory['order']): Searches[IsolationLevel] {
  return (order === 'session' || keepsSessionOrder(level) ? sessionHistorySearches : timedHistorySearches)[
    level
  ]
}

/**
 * Decides isolation levels over registers by search, because cycle detection covers only the versions that could be
 * ordered. A result that implies weaker or stronger levels is reused for them.
 */
export class LevelSearch {
  readonly #input: HistoryCheckInput
  readonly #searches: Searches
  readonly #verdicts = new Map<IsolationLevel, Verdict>()

  constructor(input: HistoryCheckInput) {
    this.#input = input
    this.#searches = input.history.order === 'session' ? sessionHistorySearches : timedHistorySearches
  }

  /**
   * Returns the verdict that decides the level: its own, that of a stronger level that holds, or that of a weaker level
   * that is violated. The answer is `unknown` if the budget ran out; null if no search decides the level.
   */
  decide(level: IsolationLevel, budget: CheckBudget = this.#input.budget): Verdict | null {
    const searchable = isolationLevels.filter((candidate) => this.#searches[candidate] !== undefined)
    const candidates = searchable.includes(level)
      ? [level]
      : [
          ...weakestOf(searchable.filter((candidate) => impliedLevels(candidate).has(level))),
          ...strongestOf(searchable.filter((candidate) => impliedLevels(level).has(candidate))),
        ]
    for (const candidate of candidates) {
      if (this.#impliedVerdict(level) !== null) break
      if (!this.#verdicts.has(candidate)) this.#verdicts.set(candidate, this.#search(candidate, budget))
    }
    return this.#impliedVerdict(level) ?? this.#verdicts.get(level) ?? null
  }

  /** Like `decide`, and with the order of the sessions if the level's definition includes it. */
  decideRequested(level: IsolationLevel): Verdict | null {
    return this.#withSessions(level, this.#input.budget) ?? this.decide(level)
  }

  /**
   * Returns `ok` for read committed or a weaker level, or null. Biswas and Enea's read committed forbids more than
   * Adya's, so it can prove that level but not refute it. It is of use where repeated values leave the cycles open.
   */
  proveReadCommitted(level: IsolationLevel): Verdict | null {
    if (!impliedLevels('read-committed').has(level) || this.#input.history.order === 'session') return null
    const verdict = isolationChecks['read-committed']!({ ...this.#input, constraint: 'nothing' })
    return verdict.answer === 'ok' ? verdict : null
  }

  /** Whether the searches so far have shown that the level holds. */
  holds(level: IsolationLevel): boolean {
    return this.#impliedVerdict(level)?.answer === 'ok' && !this.violatesSessions(level)
  }

  violatesSessions(level: IsolationLevel): boolean {
    return this.#withSessions(level, this.#otherLevelsBudget())?.answer === 'illegal'
  }

  #withSessions(level: IsolationLevel, budget: CheckBudget): Verdict | null {
    if (!keepsSessionOrder(level) || this.#input.history.order === 'session') return null
    return isolationChecks[level]!({ ...this.#input, budget, constraint: 'sessions' })
  }

  #otherLevelsBudget(): CheckBudget {
    return this.#input.budget.child(otherLevelsSteps + this.#input.history.operations.length)
  }

  /** Returns the violated levels, searching only as far as needed to find the strongest ones that may hold. */
  findViolated(levels: readonly IsolationLevel[]): IsolationLevel[] {
    const decided = new Set<IsolationLevel>()
    const budget = this.#otherLevelsBudget()
    let possible = levels
    for (;;) {
      const next = strongestOf(possible).find((candidate) => !decided.has(candidate))
      if (next === undefined) return levels.filter((candidate) => !possible.includes(candidate))
      decided.add(next)
      this.decide(next, budget)
      possible = possible.filter((candidate) => this.#impliedVerdict(candidate)?.answer !== 'illegal')
    }
  }

  #impliedVerdict(level: IsolationLevel): Verdict | null {
    for (const [candidate, verdict] of this.#verdicts) {
      if (verdict.answer === 'ok' && impliedLevels(candidate).has(level)) return verdict
      if (verdict.answer === 'illegal' && impliedLevels(level).has(candidate)) return verdict
    }
    return null
  }

  #search(level: IsolationLevel, budget: CheckBudget): Verdict {
    const [check, constraint] = this.#searches[level]!
    return isolationChecks[check]!({ ...this.#input, budget, constraint, displayName: level })
  }
}

/** The budget for levels other than the requested one: a second or two. */
const otherLevelsSteps = 300_000

/**
 * Whether cycle detection alone decides the level. Such a level only forbids circular information flow. If reads-from
 * is acyclic, any write order that respects the reads satisfies the level.
 */
export function isDecidedByCycles(level: IsolationLevel, order: RecordedHistory['order']): boolean {
  return /read-(un)?committed$/.test(level) && !(order === 'session' && level === 'read-committed')
}
