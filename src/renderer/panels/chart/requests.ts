/** Pairs invocations with completions for the chart's row of clients. */
import { isAnswer } from '../../../core/measure/availability/answer.ts'
import type { ClientRequest } from '../../../core/report/result/chart-rows.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'

/** The requests invoked in these events, in invocation order. */
export function requestsOf(events: readonly TraceEvent[]): ClientRequest[] {
  const requests: ClientRequest[] = []
  const indexByOp = new Map<string, number>()
  for (const event of events) {
    if (event.kind === 'invoked') {
      indexByOp.set(`${event.client} ${event.op}`, requests.length)
      requests.push({ client: event.client, fromUs: event.timeUs, untilUs: null, isAnswered: false })
    } else if (event.kind === 'completed') {
      const index = indexByOp.get(`${event.client} ${event.op}`)
      if (index !== undefined)
        requests[index] = { ...requests[index]!, untilUs: event.timeUs, isAnswered: isAnswer(event) }
    }
  }
  return requests
}
