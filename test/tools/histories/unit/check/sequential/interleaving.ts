import type { Model, Move } from '../../../../../../src/core/check/linearizable/model.ts'
import type { TimedOperation } from '../../../../../../src/core/check/linearizable/timed-operation.ts'

interface Step<S> {
  readonly processName: string
  readonly key: string
  readonly index: number
  readonly certain: boolean
  readonly move: Move<S>
}

/** Brute-force oracle: tries every order of the operations on all keys that preserves process order. */
export function canInterleave<S>(
  model: Model<S>,
  keys: ReadonlyMap<string, readonly TimedOperation[]>,
): boolean {
  const steps = [...keys].flatMap(([key, list]) =>
    list.map((op): Step<S> => ({ ...op, key, move: model.move(op) })),
  )
  steps.sort((a, b) => a.index - b.index)
  return canFinish(steps, new Map([...keys.keys()].map((key) => [key, model.initial])))
}

function canFinish<S>(remaining: readonly Step<S>[], states: ReadonlyMap<string, S>): boolean {
  if (remaining.every((op) => !op.certain)) return true
  return remaining.some((op) => {
    // Earlier completed operations of the same process must come first; an indeterminate one may take effect later.
    if (
      remaining.some(
        (other) => other.certain && other.processName === op.processName && other.index < op.index,
      )
    )
      return false
    const next = op.move.apply(states.get(op.key)!)
    if (next === undefined) return false
    return canFinish(
      remaining.filter((other) => other !== op),
      new Map([...states, [op.key, next]]),
    )
  })
}
