/** Pairs invocations with completions for the request track. */
import { isAnswer, requestState, type RequestState } from '../../../core/measure/availability/answer.ts'
import type { ClientId } from '../../../core/model/identity.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'

/** A client operation, from invocation to completion. */
export interface Request {
  readonly client: ClientId
  readonly fromUs: number
  /** Null while it is pending. */
  readonly untilUs: number | null
  readonly isAnswered: boolean
}

/** The requests invoked in these events, in invocation order. */
export function requestsOf(events: readonly TraceEvent[]): Request[] {
  const requests: Request[] = []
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

/** A pending request is on time until the deadline has passed, and unanswered from then on. */
export function stateOf(
  { fromUs, untilUs, isAnswered }: Request,
  nowUs: number,
  deadlineUs: number,
): RequestState {
  if (untilUs !== null) return requestState(isAnswered, untilUs - fromUs, deadlineUs)
  return nowUs - fromUs > deadlineUs ? 'unanswered' : 'onTime'
}

/** The number of pending requests, at each time at which it changes. */
export function pendingCounts(
  requests: readonly Request[],
): readonly { readonly atUs: number; readonly count: number }[] {
  const changes = requests.flatMap(({ fromUs, untilUs }) => [
    { atUs: fromUs, delta: 1 },
    ...(untilUs === null ? [] : [{ atUs: untilUs, delta: -1 }]),
  ])
  let count = 0
  return changes.sort((a, b) => a.atUs - b.atUs).map(({ atUs, delta }) => ({ atUs, count: (count += delta) }))
}
