/** Finds the members of an adapter that never succeed, and the nodes at which most requests fail. */
import type { Span } from '../../../../core/measure/availability/spans.ts'
import type { EventOf } from '../../../../core/trace/event.ts'
import { addProcessorWait, excuses } from '../../../../core/trace/processor-waits.ts'

/** The node and the reason are those of the last failure. */
export interface FailingMember<Node> {
  readonly member: string
  readonly count: number
  readonly node: Node
  readonly reason: string
  /** Whether too few failures remain without the timeouts that this computer's stalls excuse. */
  readonly isExcused: boolean
}

type Failures<Node> = Pick<FailingMember<Node>, 'count' | 'node' | 'reason'> & { readonly timeouts: Span[] }

/** An operation that failed this often, and never succeeded, is taken for a defect of the adapter. */
const failuresMin = 5

export class FailureLog<Node> {
  /** By member; null once it has succeeded. */
  readonly #failures = new Map<string, Failures<Node> | null>()
  readonly #stalls: Span[] = []

  succeeded(member: string): void {
    this.#failures.set(member, null)
  }

  /** `timeout` is the client's wait, or null if the adapter reported an error. */
  failed(member: string, node: Node, reason: string, timeout: Span | null): void {
    const before = this.#failures.get(member)
    if (before === null) return
    const { count = 0, timeouts = [] } = before ?? {}
    if (timeout !== null) timeouts.push(timeout)
    this.#failures.set(member, { count: count + 1, node, reason, timeouts })
  }

  stalled(event: EventOf<'starved'>): void {
    addProcessorWait(this.#stalls, event)
  }

  neverSucceeded(): FailingMember<Node>[] {
    return [...this.#failures].flatMap(([member, failures]) => {
      if (failures === null || failures.count < failuresMin) return []
      const { timeouts, ...last } = failures
      const excused = timeouts.filter((wait) => excuses(this.#stalls, wait, wait.untilUs - wait.fromUs))
      return { member, ...last, isExcused: last.count - excused.length < failuresMin }
    })
  }
}

/** Fewer errors than this may be those of one fault. */
const frequentErrorsMin = 10

/** Counts the errors that the adapter reports for each node. */
export class ErrorCounts<Node> {
  /** By node and reason; null counts the successes. */
  readonly #counts = new Map<Node, Map<string | null, number>>()

  add(node: Node, reason: string | null): void {
    const counts = this.#counts.get(node) ?? new Map<string | null, number>()
    this.#counts.set(node, counts.set(reason, (counts.get(reason) ?? 0) + 1))
  }

  /** The most frequent error of each node at which most requests failed. */
  frequent(): { node: Node; reason: string; errors: number; total: number }[] {
    return [...this.#counts].flatMap(([node, counts]) => {
      const total = [...counts.values()].reduce((sum, count) => sum + count, 0)
      const errors = total - (counts.get(null) ?? 0)
      if (errors < frequentErrorsMin || 2 * errors <= total) return []
      const [reason] = [...counts].filter(([text]) => text !== null).reduce((a, b) => (b[1] > a[1] ? b : a))
      return { node, reason: reason!, errors, total }
    })
  }
}
