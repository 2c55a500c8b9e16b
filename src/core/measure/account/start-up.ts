/** Finds the end of start-up, before which no time counts. */
import { isOwnClient } from '../../model/identity.ts'
import type { Span } from '../availability/spans.ts'
import { isMiss, servesFromUs, type Request } from './request.ts'

export interface StartupFacts {
  readonly deadlineUs: number
  /** The time that start-up may take without faults; null if the cluster is already running when the trace begins. */
  readonly startupUsMax: number | null
  /** Infinity if there is none yet. */
  readonly firstFaultUs: number
  /** The first time in the span at which the cluster lost its quorum or its working leader; null if it did not. */
  readonly setbackUs: (span: Span) => number | null
  /** The time at which the first election ended; 0 if there was none. */
  readonly electedUs: number
  readonly endUs: number
}

export interface Start {
  readonly atUs: number
  /** False while later events can still move it. */
  readonly isSettled: boolean
}

/**
 * Start-up ends with the clients' first answers, or at a fault that delays them. Null while it lasts. `requests` are in
 * order of start, and at least one.
 */
export function startOf(requests: readonly Request[], facts: StartupFacts): Start | null {
  const { deadlineUs, startupUsMax, firstFaultUs, endUs } = facts
  const first = requests[0]!
  // With the traffic off, the cluster may have started long before the user's first request.
  if (startupUsMax === null || (isOwnClient(first.client) && first.fromUs > startupUsMax))
    return { atUs: first.fromUs, isSettled: true }
  const answer = firstAnswer(requests)
  const servedUs = answer === undefined ? endUs : servesFromUs(answer, deadlineUs)
  if (servedUs > firstFaultUs) {
    const delayedUs =
      servedUs > startupUsMax
        ? Math.min(firstFaultUs, startupUsMax)
        : facts.setbackUs({ fromUs: firstFaultUs, untilUs: servedUs })
    const isSettled = answer !== undefined || endUs > startupUsMax + deadlineUs
    if (delayedUs !== null) return { atUs: Math.max(first.fromUs, delayedUs), isSettled }
  }
  if (answer === undefined) return endUs <= startupUsMax ? null : { atUs: first.fromUs, isSettled: false }
  // Clients find the first leader one by one, and shards elect theirs at different times.
  let atUs = Math.max(servedUs, Math.min(facts.electedUs, answer.untilUs))
  let mayLast = endUs <= startupUsMax
  for (const request of requests) {
    const { fromUs, untilUs, outcome } = request
    if (fromUs > Math.max(answer.untilUs, startupUsMax)) break
    const isEarly = fromUs < answer.untilUs || untilUs <= startupUsMax
    if (outcome === 'open') mayLast ||= isEarly
    else if (isMiss(request, deadlineUs) && isEarly && (untilUs <= answer.untilUs || untilUs < firstFaultUs))
      atUs = Math.max(atUs, untilUs)
  }
  return { atUs, isSettled: !mayLast || firstFaultUs < Infinity }
}

function firstAnswer(requests: readonly Request[]): Request | undefined {
  let found: Request | undefined
  for (const request of requests) {
    if (found !== undefined && request.fromUs >= found.untilUs) break
    const isAnswered = request.outcome === 'success' || request.outcome === 'abort'
    if (isAnswered && request.untilUs < (found?.untilUs ?? Infinity)) found = request
  }
  return found
}
