/** Finds the clients that have gone too long without an answer. It needs only the operations' events, and no messages. */
import { isAnswer } from '../measure/availability/answer.ts'
import type { ClientId } from '../model/identity.ts'
import type { Operation } from '../model/operation.ts'
import { failureShownUs } from '../model/results/wait-chain.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

type RequestEvent = EventOf<'invoked' | 'completed'>

/** A client that is waiting for an answer, perhaps through several requests that have failed in a row. */
export interface OverdueClient {
  readonly client: ClientId
  /** The start of the first of those requests. */
  readonly sinceUs: number
  /** The operation of its open request. Null once any of those requests has failed. */
  readonly operation: Operation | null
}

/** The clients that have waited for longer than `overdueUs`, the longest wait first. `events` are in order of time. */
export function overdueClients(
  events: readonly TraceEvent[],
  clients: readonly ClientId[],
  { nowUs, overdueUs }: { readonly nowUs: number; readonly overdueUs: number },
): OverdueClient[] {
  return [...eventsSinceAnswer(events, clients, nowUs)]
    .flatMap(([client, latestFirst]) => currentWait(client, latestFirst, nowUs) ?? [])
    .filter(({ sinceUs }) => nowUs - sinceUs > overdueUs)
    .sort((a, b) => a.sinceUs - b.sinceUs)
}

/** Each client's invocations and failures since its last answer, the latest first. It reads the trace backwards. */
function eventsSinceAnswer(
  events: readonly TraceEvent[],
  clients: readonly ClientId[],
  nowUs: number,
): Map<ClientId, RequestEvent[]> {
  const found = new Map<ClientId, RequestEvent[]>()
  const searching = new Set(clients)
  for (let i = events.length - 1; i >= 0 && searching.size > 0; i--) {
    const event = events[i]!
    if (event.kind !== 'invoked' && event.kind !== 'completed') continue
    if (event.timeUs > nowUs || !searching.has(event.client)) continue
    if (event.kind === 'completed' && isAnswer(event)) searching.delete(event.client)
    else if (found.has(event.client)) found.get(event.client)!.push(event)
    else found.set(event.client, [event])
  }
  return found
}

/**
 * A wait continues across a failed request if the client tries again within `failureShownUs`. After "invoked at 2 s,
 * failed at 3 s, invoked at 3.1 s", it has been waiting since 2 s. Null if the client has been idle for longer than that.
 */
function currentWait(
  client: ClientId,
  latestFirst: readonly RequestEvent[],
  nowUs: number,
): OverdueClient | null {
  let wait: OverdueClient | null = null
  for (const event of latestFirst) {
    if (event.kind === 'completed') {
      const idleUs = (wait?.sinceUs ?? nowUs) - event.timeUs
      if (idleUs > failureShownUs) break
    } else {
      const isOpen = event === latestFirst[0]
      wait = { client, sinceUs: event.timeUs, operation: isOpen ? event.operation : null }
    }
  }
  return wait
}
