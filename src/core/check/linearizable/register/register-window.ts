import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import type { CheckBudget } from '../../check-budget.ts'
import type { Decision } from '../decide/decision.ts'
import { registerModel } from '../models/register.ts'
import { search } from '../search/search.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { isMutation } from './background-operations.ts'

/**
 * A suffix of a register's history, checked in isolation. Its initial value is unconstrained, and operations that
 * are pending at its start or indeterminate may take effect at any time in it, or never. A violation here is
 * therefore a violation of the whole history, and is found without checking the prefix.
 */
export class RegisterWindow {
  /**
   * The start time of the window. -Infinity if it covers the whole history; the register then starts with its initial
   * value.
   */
  readonly since: number
  /** The operations that began within the window and returned. */
  readonly completed: readonly TimedOperation[]
  readonly #pending: readonly TimedOperation[]
  readonly #initial: Json

  /** `history` is in call order. The window contains its last `count` completed operations, or a few more. */
  constructor(history: readonly TimedOperation[], count: number, initial: Json) {
    let remaining = count
    let startIndex = history.length
    while (startIndex > 0 && remaining > 0) if (history[--startIndex]!.certain) remaining--
    const since = startIndex === 0 ? -Infinity : history[startIndex]!.call
    this.since = since
    this.#initial = initial
    this.completed = history.filter((op) => op.certain && op.call >= since)
    this.#pending = history
      .filter((op) => isMutation(op) && !(op.certain && (op.call >= since || op.return < since)))
      .map((op) => asOptional(op, op.call < since ? -Infinity : op.call))
  }

  /**
   * Checks a subset (`core`) of the window's operations. The answer is `illegal` only if they are contradictory for
   * every initial value. Each other operation may take effect at any time after its call, or never. Each initial value
   * gets its own budget.
   */
  decide(core: readonly TimedOperation[], createBudget: () => CheckBudget): Decision['answer'] {
    const coreSet = new Set(core)
    const others = this.completed.filter((op) => !coreSet.has(op) && isMutation(op))
    const operations = [...core, ...this.#pending, ...others.map((op) => asOptional(op, op.call))]
    for (const start of this.since === -Infinity ? [this.#initial] : candidateInitialValues(operations)) {
      const { answer } = search(registerModel(start), operations, { budget: createBudget() })
      if (answer !== 'illegal') return answer
    }
    return 'illegal'
  }
}

function asOptional(op: TimedOperation, call: number): TimedOperation {
  return { ...op, call, return: Infinity, certain: false, outputKnown: false }
}

/** The initial values to distinguish: those that an operation reads or expects, and one other. */
function candidateInitialValues(operations: readonly TimedOperation[]): Json[] {
  const values = new Map<string, Json>([['', unobservedValue]])
  for (const { f, input, output, outputKnown } of operations) {
    const value = f === 'cas' ? (input as readonly Json[])[0]! : output
    if (f === 'cas' || (f === 'read' && outputKnown)) values.set(canonicalJson(value), value)
  }
  return [...values.values()]
}

const unobservedValue: Json = { 'a value that nobody saw': true }
