/** A reference model for the invariants: the state that a set of updates must produce, in any delivery order. */
import type { Json } from '../../base/json.ts'
import { dotOf, isCovered, type Dot } from '../../model/crdt/dot-store.ts'
import { compareStamps } from '../../model/crdt/lww-register.ts'
import { counterValue } from '../../model/crdt/pn-counter.ts'
import { countOf, mergeVectors, type VersionVector } from '../../model/algorithms/version-vector.ts'
import { dotOfLwwValue, type ReplicaData } from './merge.ts'
import type { Intent } from './messages.ts'
import type { ReplicaTracker, TrackedUpdate } from './replica-tracker.ts'

export function entriesOf(data: ReplicaData): { readonly [dot: Dot]: Json } | null {
  if (data.kind === 'versions') return data.versions.entries
  return data.kind === 'set' ? data.set.entries : null
}

/** The updates of a key that `after` includes and `before` does not. */
export function freshUpdates(
  { updates }: ReplicaTracker,
  key: string,
  before: VersionVector,
  after: VersionVector,
): TrackedUpdate[] {
  return Object.entries(after).flatMap(([actor, last]) => {
    const fresh: TrackedUpdate[] = []
    for (let counter = countOf(before, actor) + 1; counter <= last; counter++) {
      const update = updates.get(dotOf(actor, counter))
      if (update?.key === key) fresh.push(update)
    }
    return fresh
  })
}

/** A key's state as determined by its updates alone. */
export interface ExpectedState {
  seen: VersionVector
  winner: TrackedUpdate | null
  sum: number
  readonly alive: Map<Dot, Json>
  covered: VersionVector
  readonly removed: Set<Dot>
}

export function applyToExpected(expected: ExpectedState, update: TrackedUpdate): void {
  const { intent, dot } = update
  switch (intent.kind) {
    case 'write':
      if (expected.winner === null || compareStamps(stampOf(update), stampOf(expected.winner)) > 0)
        expected.winner = update
      return
    case 'count':
      expected.sum += intent.by
      return
    case 'version':
      expected.covered = mergeVectors(expected.covered, intent.covers)
      expected.alive.set(dot, intent.value)
      for (const other of expected.alive.keys())
        if (isCovered(expected.covered, other)) expected.alive.delete(other)
      return
    case 'add':
      if (!expected.removed.has(dot)) expected.alive.set(dot, intent.element)
      return
    case 'remove':
      for (const other of intent.dots) {
        expected.removed.add(other)
        expected.alive.delete(other)
      }
  }
}

function stampOf({ intent }: TrackedUpdate): Extract<Intent, { kind: 'write' }>['stamp'] {
  return (intent as Extract<Intent, { kind: 'write' }>).stamp
}

const relativeRoundingMax = 1e-12

/** The difference from the expected state, or null. */
export function difference(data: ReplicaData, { winner, sum, alive }: ExpectedState): string | null {
  if (data.kind === 'register') {
    const actual = data.written === null ? '' : dotOfLwwValue(data.written)
    return actual === (winner?.dot ?? '') ? null : `${actual}, ${winner?.dot ?? ''}`
  }
  if (data.kind === 'counter') {
    const actual = counterValue(data.counter)
    // Fractions are rounded differently in each order of addition.
    const totals = [...Object.values(data.counter.plus), ...Object.values(data.counter.minus)]
    return Math.abs(actual - sum) <= relativeRoundingMax * Math.max(0, ...totals) ? null : `${actual}, ${sum}`
  }
  const actual = Object.keys(entriesOf(data)!).sort().join(' ')
  const expected = [...alive.keys()].sort().join(' ')
  return actual === expected ? null : `[${actual}], [${expected}]`
}

/** One write can apply several updates, so a value that any of them knowingly replaced is not lost. */
export function wasReplacedByReader(
  update: TrackedUpdate,
  { winner }: ExpectedState,
  fresh: readonly TrackedUpdate[],
  tracker: ReplicaTracker,
): boolean {
  const later = [...(winner === null ? [] : [winner]), ...fresh]
  return later.some(
    (other) => other !== update && other.intent.kind === 'write' && isOverwrittenBy(update, other, tracker),
  )
}

/** Whether the later write overwrote the earlier one, directly or through a chain of writes. */
function isOverwrittenBy(earlier: TrackedUpdate, later: TrackedUpdate, { updates }: ReplicaTracker): boolean {
  let current: TrackedUpdate | undefined = later
  while (current !== undefined && current.dot !== earlier.dot) {
    const overwrittenDot: Dot | null = (current.intent as Extract<Intent, { kind: 'write' }>).over
    current = overwrittenDot === null ? undefined : updates.get(overwrittenDot)
    // Timestamps only increase along such a chain.
    if (current !== undefined && compareStamps(stampOf(current), stampOf(earlier)) < 0) return false
  }
  return current !== undefined
}
