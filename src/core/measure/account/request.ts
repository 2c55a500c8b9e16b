import type { ClientId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import { lengthUs, type Span } from '../availability/spans.ts'

/**
 * A request as it stood when the workload ended. A `success` includes an answer such as "insufficient funds". An `abort`
 * is one by concurrency control. An `open` request is in flight, and lasts until the end.
 */
export interface Request extends Span {
  readonly client: ClientId
  readonly operation: Operation
  readonly outcome: 'success' | 'abort' | 'failure' | 'open'
}

export function isLate(request: Span, deadlineUs: number): boolean {
  return lengthUs(request) > deadlineUs
}

export function isMiss(request: Request, deadlineUs: number): boolean {
  return request.outcome === 'failure' || isLate(request, deadlineUs)
}

/** The time from which a success serves its client. */
export function servesFromUs(success: Request, deadlineUs: number): number {
  return isLate(success, deadlineUs) ? success.untilUs : success.fromUs
}
