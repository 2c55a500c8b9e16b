/**
 * Counts a run's requests. Each is on time, slow (answered after the deadline) or unanswered. There are two ways to count:
 *
 * - `Requests`, which JSON output has, counts each request by how it finally ended, even if that was after the workload.
 * - The functions below give the counts that results show: how each request stood when the workload ended.
 *
 * For example, a request that is stuck behind a partition until the final healing is `slow` in the first, and `waiting` in
 * the second.
 *
 * A rejection is an answer that says no, such as an aborted transaction. It shows that the cluster is available, but it is
 * no success.
 */
import type { MissOutcome, RequestCounts } from './answer.ts'

/**
 * All requests of the workload, start-up included, by how they ended, even after the final healing. One that is pending
 * within the deadline is not counted yet. Results read them through `outcomesOf` and `countsAtEnd`.
 */
export interface Requests extends RequestCounts {
  readonly reads: RequestCounts
  readonly writes: RequestCounts
  /** The reason, if every request that failed by the end was refused with the same one. */
  readonly refusal: string | null
  /** Those of the slow and the unanswered requests that were sent before start-up ended. Omitted if there are none. */
  readonly atStartup?: Omit<RequestCounts, 'onTime'>
  /** Those that were in flight at the end, and not yet overdue. Results count them neither way. Omitted if there are none. */
  readonly inFlight?: { readonly reads: RequestCounts; readonly writes: RequestCounts }
  /** Omitted if there are none. */
  readonly rejected?: Rejections
  /** The requests that results do not count as on time. Omitted if `slow`, `unanswered` and `atStartup` say the same. */
  readonly outcomes?: Outcomes
}

/**
 * The requests that the application or concurrency control rejected by the end. They are answers, so availability counts
 * them as on time or slow. Results count them as refused or aborted.
 */
export interface Rejections extends Omit<RequestCounts, 'unanswered'> {
  /** Their codes, in alphabetical order. */
  readonly reasons: readonly string[]
}

/**
 * The requests that had not succeeded on time when the workload ended:
 *
 * - `slow`: succeeded after the deadline.
 * - `refused`: either rejected, which is an answer, or turned away without one, as by a node that knows no leader.
 * - `unanswered`: ended in any other way, such as a timeout or a lost connection.
 * - `waiting`: still pending, and overdue.
 */
type OutcomeCounts = Readonly<Record<MissOutcome, number>>
type Outcomes = OutcomeCounts & { readonly atStartup: OutcomeCounts }

export const noRequests: RequestCounts = { onTime: 0, slow: 0, unanswered: 0 }
export const noOutcomes: OutcomeCounts = { slow: 0, refused: 0, unanswered: 0, waiting: 0 }

/** How the requests stood when the workload ended. Each is in one count, so here `onTime` has only the successes. */
export function outcomesOf(requests: Requests): Outcomes & { readonly onTime: number } {
  const answeredOnTime = countsAtEnd(requests).onTime
  const rejectedOnTime = requests.rejected?.onTime ?? 0
  return { ...(requests.outcomes ?? impliedOutcomes(requests)), onTime: answeredOnTime - rejectedOnTime }
}

/** `outcomes` is omitted only if no request was refused or waiting, and both ways to count agree on the others. */
function impliedOutcomes({ slow, unanswered, atStartup }: Requests): Outcomes {
  return { ...noOutcomes, slow, unanswered, atStartup: { ...noOutcomes, ...atStartup } }
}

/** The requests that had been answered on time when the workload ended, and those that had missed the deadline. */
export function countsAtEnd(
  requests: Requests,
  kind?: 'reads' | 'writes',
): { readonly onTime: number; readonly missed: number } {
  const counts = kind === undefined ? requests : requests[kind]
  let onTime = counts.onTime
  let missed = counts.slow + counts.unanswered
  const countedKinds = kind === undefined ? (['reads', 'writes'] as const) : [kind]
  for (const each of countedKinds) {
    const inFlight = requests.inFlight?.[each] ?? noRequests
    onTime -= inFlight.onTime
    missed -= inFlight.slow + inFlight.unanswered
  }
  return { onTime, missed }
}

export function rejectedCount({ rejected }: Requests): number {
  return rejected === undefined ? 0 : rejected.onTime + rejected.slow
}

/** The share of the requests that had been refused or aborted when the workload ended. Null if none is counted. */
export function refusedShareOf(requests: Requests): number | null {
  const { onTime, missed } = countsAtEnd(requests)
  return onTime + missed === 0 ? null : outcomesOf(requests).refused / (onTime + missed)
}

/** The requests that had ended without an answer when the workload ended. */
export function failedCount(requests: Requests): number {
  const { refused, unanswered } = outcomesOf(requests)
  const refusedWithoutAnswer = refused - rejectedCount(requests)
  return refusedWithoutAnswer + unanswered
}

/** The requests that had succeeded when the workload ended, and the share that had an answer. Null if none was still waiting. */
export function answersAtEnd(requests: Requests): { readonly ok: number; readonly share: number } | null {
  const { onTime, slow, refused, unanswered, waiting } = outcomesOf(requests)
  if (waiting === 0) return null
  const ok = onTime + slow
  const answered = ok + rejectedCount(requests)
  const all = ok + refused + unanswered + waiting
  return { ok, share: answered / all }
}

/**
 * The counts for a chart, which has only three symbols. It draws a rejection as an answer, and a request that is still
 * waiting as unanswered.
 */
export function drawnCounts(requests: Requests): RequestCounts {
  const { onTime, missed } = countsAtEnd(requests)
  const succeededLate = outcomesOf(requests).slow
  const rejectedLate = requests.rejected?.slow ?? 0
  const answeredLate = succeededLate + rejectedLate
  // A request that missed the deadline had either a late answer or none.
  return { onTime, slow: answeredLate, unanswered: missed - answeredLate }
}
