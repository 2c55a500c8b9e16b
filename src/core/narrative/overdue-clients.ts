/** Finds the clients that have gone too long without an answer. It needs only the operations' events, and no messages. */
import { isAnswer } from '../measure/availability/answer.ts'
import type { ClientId } from '../model/identity.ts'
import type { Operation } from '../model/operation.ts'
import { failureShownUs } from '../model/results/wait-chain.ts'
import type { TraceEvent } from '../trace/event.ts'

/** A client's requests since its last answer. */
export interface OverdueClient {
  readonly client: ClientId
  /** When the first of them began. */
  readonly sinceUs: number
  /** Null if there are several, or if the only one has failed. */
  readonly operation: Operation | null
}

/** Those that have had no answer for longer than `overdueUs`, the longest first. `events` are in order of time. */
export function overdueClients(
  events: readonly TraceEvent[],
  clients: readonly ClientId[],
  { nowUs, overdueUs }: { readonly nowUs: number; readonly overdueUs: number },
): OverdueClient[] {
  // The events are read backwards. A client's wait reaches back through its failed requests, up to its last answer or a
  // long pause between two requests. The client is `unsettled` until that point is found. For example, after "answered at
  // 1 s, invoked at 2 s, failed at 3 s, invoked at 3.1 s", it has been waiting since 2 s.
  const unsettled = new Set(clients)
  const found = new Map<ClientId, OverdueClient>()
  const haveFailed = new Set<ClientId>()
  for (let i = events.length - 1; i >= 0 && unsettled.size > 0; i--) {
    const event = events[i]!
    if (event.kind !== 'invoked' && event.kind !== 'completed') continue
    const { client, timeUs } = event
    if (timeUs > nowUs || !unsettled.has(client)) continue
    if (event.kind === 'invoked') {
      found.set(client, {
        client,
        sinceUs: timeUs,
        operation: haveFailed.has(client) ? null : event.operation,
      })
      continue
    }
    // The event ends a request. The client was idle from then until its next one, or until now.
    const idleUntilUs = found.get(client)?.sinceUs ?? nowUs
    const isLongPause = idleUntilUs - timeUs > failureShownUs
    const precedesWait = isAnswer(event) || isLongPause
    if (precedesWait) unsettled.delete(client)
    else haveFailed.add(client)
  }
  return [...found.values()]
    .filter(({ sinceUs }) => nowUs - sinceUs > overdueUs)
    .sort((a, b) => a.sinceUs - b.sinceUs)
}
