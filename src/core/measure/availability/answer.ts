import type { EventOf } from '../../trace/event.ts'
import { isDecision } from '../../model/rejection.ts'

/**
 * Whether the system answered a request. Every other failure (no leader, connection refused, an open circuit breaker,
 * a missing vote) and every unknown outcome is a failed request, however quickly it was reported.
 */
export function isAnswer({ outcome, reason }: Pick<EventOf<'completed'>, 'outcome' | 'reason'>): boolean {
  if (outcome !== 'fail') return outcome === 'ok'
  return reason !== null && isDecision(reason)
}
