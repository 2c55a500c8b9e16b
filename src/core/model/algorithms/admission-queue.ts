/**
 * Overload control for client requests that wait for their turn at one node. A plain FIFO queue collapses under overload:
 * once its delay exceeds the clients' timeout, it serves only requests that nobody waits for. So a queue holds one request
 * per client, serves the newest first while it is congested (adaptive LIFO), and sheds requests at a deadline.
 */
import type { ClientId } from '../identity.ts'

export interface QueuedRequest {
  readonly client: ClientId
  readonly seq: number
  /** Arrival time on the node's monotonic clock. */
  readonly sinceUs: number
}

/** A queue is congested when a request has waited for this fraction of its deadline. */
const congestedFraction = 0.25

/** Appends a request. A client has one operation outstanding, so its earlier request is abandoned and is dropped. */
export function enqueue<R extends QueuedRequest>(queue: R[], request: R): void {
  const index = queue.findIndex(({ client }) => client === request.client)
  if (index >= 0) {
    if (queue[index]!.seq > request.seq) return
    queue.splice(index, 1)
  }
  queue.push(request)
}

export function isCongested(queue: readonly QueuedRequest[], nowUs: number, deadlineUs: number): boolean {
  return queue.some(({ sinceUs }) => nowUs - sinceUs > congestedFraction * deadlineUs)
}

/** Removes the request to serve next: the first, or the last while the queue is congested. */
export function dequeue<R extends QueuedRequest>(
  queue: R[],
  nowUs: number,
  deadlineUs: number,
): R | undefined {
  return isCongested(queue, nowUs, deadlineUs) ? queue.pop() : queue.shift()
}

/** Removes and returns the requests that have waited for `deadlineUs`. The caller notifies their clients. */
export function shedExpired<R extends QueuedRequest>(queue: R[], nowUs: number, deadlineUs: number): R[] {
  const expired = queue.filter(({ sinceUs }) => nowUs - sinceUs >= deadlineUs)
  for (const request of expired) queue.splice(queue.indexOf(request), 1)
  return expired
}
