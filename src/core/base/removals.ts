/**
 * The order in which a shrinker tries to remove the steps of a failing script, whatever their notation. The caller tries
 * each removal before it asks for the next, and `current` returns the steps that are left.
 */

/** The name of a set of steps that often plays no part as a whole, such as those of one node. Null if a step is in none. */
export type Grouping<T> = (step: T) => string | number | null

export function* groupsOf<T>(current: () => readonly T[], groupings: readonly Grouping<T>[]): Generator<T[]> {
  for (const groupOf of groupings)
    for (const group of new Set(current().map(groupOf)))
      if (group !== null) yield current().filter((step) => groupOf(step) === group)
}

/**
 * Halves, then quarters, and so on down to a `size` of 1. Removing an input also removes the messages that follow from
 * it, so inputs go before deliveries. Later steps go first, since fewer others depend on them.
 */
export function* chunksOf<T>(
  current: () => readonly T[],
  isDelivery: (step: T) => boolean,
): Generator<{ readonly chunk: T[]; readonly size: number }> {
  for (const isCandidate of [(step: T) => !isDelivery(step), isDelivery])
    for (let size = Infinity; size > 1;) {
      const candidates = current().filter(isCandidate)
      size = Math.ceil(Math.min(size, candidates.length) / 2)
      for (let end = candidates.length; end > 0; end -= size)
        yield { chunk: candidates.slice(Math.max(0, end - size), end), size }
    }
}

/** Two inputs can be needed only by each other, such as two elections that keep two nodes' terms equal. */
export function* pairsOf<T>(inputs: readonly T[], distanceMax: number): Generator<T[]> {
  for (const [i, first] of inputs.entries())
    for (const second of inputs.slice(i + 1, i + 1 + distanceMax)) yield [first, second]
}
