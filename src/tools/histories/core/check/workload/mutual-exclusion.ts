import { countWhile } from '../../../../../core/base/count-while.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { FindingCollector, type CheckFinding } from '../../../../../core/check/finding-collector.ts'
import { workloadCheck, type WorkloadInput } from '../../../../../core/check/workload/workload-check.ts'
import { workloadObjects } from '../../../../../core/check/workload/workload-object.ts'

/** An interval in which a process definitely held a lock: from the grant until a release was first invoked. */
interface Hold {
  readonly acquire: RecordedOperation
  readonly release: RecordedOperation | null
  readonly from: number
  readonly until: number
}

/**
 * Checks that no two processes hold a lock at once. A hold lasts from an acquire's return to the call of the same
 * process's release, or of an external release (by a process that holds nothing), which may have ended it. An
 * indeterminate acquire is not a hold; an indeterminate release ends one.
 */
export const mutualExclusion = workloadCheck(
  'mutual-exclusion',
  true,
  ({ operations, formatTime, budget }) => {
    const findings = new FindingCollector<'overlap'>(['overlap'])
    let holds = 0
    for (const { name, operations: lockOperations } of workloadObjects(operations, 'workload.the-lock')) {
      if (!budget.spend(lockOperations.length)) return null
      const held = holdsOf(lockOperations)
      holds += held.length
      for (const { first, other } of findOverlaps(held))
        findings.add('overlap', () => overlapFinding(name, first, other, formatTime))
    }
    const ok = { answer: 'ok', sentence: textFor('mutual-exclusion.ok', { holds }) } as const
    return findings.toResult(ok, { holds, overlaps: findings.count('overlap') })
  },
)

/** Returns the holds of one lock, sorted by start. `operations` must be in call order. */
export function holdsOf(operations: readonly RecordedOperation[]): Hold[] {
  const held = new Map<string, RecordedOperation>()
  const holds: Hold[] = []
  const externalReleases: RecordedOperation[] = []
  for (const op of operations) {
    if (op.outcome === 'fail') continue
    const acquire = held.get(op.process)
    if (op.f === 'acquire') {
      // A process that acquires a lock it already holds keeps holding it.
      if (op.outcome === 'ok' && acquire === undefined) held.set(op.process, op)
    } else if (op.f === 'release' && acquire !== undefined) {
      held.delete(op.process)
      holds.push({ acquire, release: op, from: acquire.return, until: op.call })
    } else if (op.f === 'release' || op.f === 'expire') externalReleases.push(op)
  }
  for (const acquire of held.values())
    holds.push({ acquire, release: null, from: acquire.return, until: Infinity })
  return truncateHolds(holds, propagateExternalReleases(holds, externalReleases)).sort(
    (a, b) => a.from - b.from,
  )
}

/** After this many rounds, every release counts as external, which can only hide overlaps. */
const propagationRoundsMax = 16

/**
 * Adds the releases of holds that an external release may have ended, since each of those may in turn end another
 * process's hold.
 */
function propagateExternalReleases(
  holds: readonly Hold[],
  externalReleases: readonly RecordedOperation[],
): RecordedOperation[] {
  const releases = new Set(externalReleases.filter(({ f }) => f === 'release'))
  const byCall = (operations: Iterable<RecordedOperation>): RecordedOperation[] =>
    [...operations].sort((a, b) => a.call - b.call)
  for (let round = 1, size = 0; releases.size > size; round++) {
    size = releases.size
    const truncated = truncateHolds(holds, byCall(releases))
    for (const [index, hold] of holds.entries())
      if (hold.release !== null && (truncated[index] !== hold || round === propagationRoundsMax))
        releases.add(hold.release)
  }
  return byCall(new Set([...externalReleases, ...releases]))
}

/** Ends each hold as early as a release by another process may have ended it. */
function truncateHolds(holds: readonly Hold[], externalReleases: readonly RecordedOperation[]): Hold[] {
  let last = -Infinity
  const lastReturn = externalReleases.map((op) => (last = Math.max(last, op.return)))
  return holds.map((hold) => {
    const calledCount = countWhile(externalReleases, (op) => op.call <= hold.from)
    // The acquire may have taken effect, and been undone, before it returned.
    if (calledCount > 0 && lastReturn[calledCount - 1]! >= hold.acquire.call)
      return { ...hold, until: hold.from }
    const next = externalReleases[calledCount]
    return next === undefined || next.call >= hold.until ? hold : { ...hold, release: next, until: next.call }
  })
}

/**
 * Yields every hold (`other`) that began during another process's hold, paired with the overlapping hold that ends last
 * (`first`).
 */
function* findOverlaps(holds: readonly Hold[]): Generator<{ first: Hold; other: Hold }> {
  /** The two holds, by different processes, that end last so far. */
  let [longest, second]: (Hold | null)[] = [null, null]
  for (const other of holds) {
    const isSameProcess = longest?.acquire.process === other.acquire.process
    const first = isSameProcess ? second : longest
    if (first !== null && first !== undefined && first.until > other.from && other.until > other.from)
      yield { first, other }
    if (longest === null || longest === undefined || other.until > longest.until) {
      if (!isSameProcess) second = longest
      longest = other
    } else if (!isSameProcess && (second === null || second === undefined || other.until > second.until))
      second = other
  }
}

function overlapFinding(
  key: string,
  first: Hold,
  other: Hold,
  formatTime: WorkloadInput['formatTime'],
): CheckFinding {
  const values = {
    key,
    other: other.acquire.process,
    time: formatTime(other.from),
    first: first.acquire.process,
    time2: formatTime(first.from),
  }
  const messageName = first.release === null ? 'kept' : 'overlap'
  return {
    kind: 'mutual-exclusion',
    sentence: textFor(`mutual-exclusion.${messageName}`, {
      ...values,
      ...(first.release === null ? {} : { time3: formatTime(first.until) }),
    }),
    operations: [first.acquire, other.acquire, first.release, other.release].filter((op) => op !== null),
  }
}
