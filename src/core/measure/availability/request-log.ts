/** Classifies the requests of the workload as on time, slow or unanswered. */
import type { ClientId } from '../../model/identity.ts'
import { isReadOnly } from '../../model/operation.ts'
import type { EventOf } from '../../trace/event.ts'
import {
  isAnswer,
  isRefusal,
  requestState,
  type MissOutcome,
  type RequestCounts,
  type RequestState,
} from './answer.ts'
import type { Span } from './spans.ts'

/** All requests of the workload, start-up included. One that is pending within the deadline is not counted yet. */
export interface Requests extends RequestCounts {
  readonly reads: RequestCounts
  readonly writes: RequestCounts
  /** The reason, if every unanswered request was refused with the same one. */
  readonly refusal: string | null
  /** Those of the slow and the unanswered requests that were sent before start-up ended. Omitted if there are none. */
  readonly atStartup?: Omit<RequestCounts, 'onTime'>
  /** The slow and the unanswered requests as results count them. Omitted unless one was refused, still waited, or outlasted start-up. */
  readonly outcomes?: Outcomes
}

type OutcomeCounts = Record<MissOutcome, number>
type Outcomes = Readonly<OutcomeCounts & { atStartup: Readonly<OutcomeCounts> }>

const noOutcomes: Readonly<OutcomeCounts> = { slow: 0, refused: 0, unanswered: 0, waiting: 0 }

export function outcomesOf({ outcomes, slow, unanswered, atStartup }: Requests): Outcomes {
  return outcomes ?? { ...noOutcomes, slow, unanswered, atStartup: { ...noOutcomes, ...atStartup } }
}

/** A chart has three marks, and draws a request that only the final healing answers like an unanswered one. */
export function drawnCounts(requests: Requests): RequestCounts {
  const { slow, refused, unanswered, waiting } = outcomesOf(requests)
  return { onTime: requests.onTime, slow, unanswered: refused + unanswered + waiting }
}

/** The misses are in order of their ends, so such requests are the last slow ones. */
export function drawnMisses(requests: Requests, { misses }: RequestSeries): ListedMiss[] | undefined {
  let slowLeft = requests.outcomes?.slow ?? Infinity
  return misses?.map((miss) =>
    miss.state === 'slow' && --slowLeft < 0 ? { ...miss, state: 'unanswered' } : miss,
  )
}

/** For each window, the on-time requests that were sent in it, and the others that were waiting in it. */
export type RequestSeries = { readonly [state in RequestState]: readonly number[] } & {
  /** Every request that was not on time. Omitted if there are more than `listedMissesMax`. */
  readonly misses?: readonly ListedMiss[]
  /** With `misses`: the times of each client's first answer on time, and of its first after each miss. */
  readonly onTimeFrom?: readonly { readonly client: ClientId; readonly atUs: number }[]
  /** In place of `misses`: for each window, those that were sent in it. */
  readonly sent?: { readonly [state in Miss['state']]: readonly number[] }
}

/** `isPending`: it had not ended at `untilUs`. */
export type ListedMiss = Omit<Miss, 'isRead' | 'refusal'> & { readonly isPending: boolean }

/** A chart has no room to draw more one by one. */
const listedMissesMax = 600

export interface Request extends Span {
  readonly client: ClientId
  readonly isRead: boolean
}

/** A request that was not on time. */
export interface Miss extends Request {
  readonly state: Exclude<RequestState, 'onTime'>
  readonly refusal: string | null
}

export class RequestLog {
  readonly #deadlineUs: number
  readonly #windowUs: number
  readonly #pending = new Map<string, Omit<Request, 'untilUs'>>()
  readonly #misses: Miss[] = []
  readonly #onTime = { reads: 0, writes: 0 }
  readonly #onTimeFrom: { client: ClientId; atUs: number }[] = []
  /** The clients whose last request was on time. */
  readonly #served = new Set<ClientId>()
  readonly #onTimeByWindow: number[] = []

  constructor(deadlineUs: number, windowUs: number) {
    this.#deadlineUs = deadlineUs
    this.#windowUs = windowUs
  }

  get pendingCount(): number {
    return this.#pending.size
  }

  /** Returns whether the request is a read. */
  invoked({ client, op, operation, timeUs }: EventOf<'invoked'>): boolean {
    const isRead = isReadOnly(operation)
    this.#pending.set(`${client}/${op}`, { client, isRead, fromUs: timeUs })
    return isRead
  }

  /** Returns the request that ended; null if it is not one of the workload. */
  completed(event: EventOf<'completed'>): Request | null {
    const name = `${event.client}/${event.op}`
    const pending = this.#pending.get(name)
    if (pending === undefined) return null
    this.#pending.delete(name)
    const { client, isRead, fromUs } = pending
    const request = { client, isRead, fromUs, untilUs: event.timeUs }
    const state = requestState(isAnswer(event), event.timeUs - fromUs, this.#deadlineUs)
    if (state !== 'onTime') this.#served.delete(client)
    else if (!this.#served.has(client) && this.#misses.length <= listedMissesMax) {
      this.#served.add(client)
      this.#onTimeFrom.push({ client, atUs: event.timeUs })
    }
    if (state === 'onTime') {
      const window = Math.floor(fromUs / this.#windowUs)
      while (this.#onTimeByWindow.length <= window) this.#onTimeByWindow.push(0)
      this.#onTimeByWindow[window]!++
      this.#onTime[isRead ? 'reads' : 'writes']++
    } else this.#misses.push({ ...request, state, refusal: event.outcome === 'fail' ? event.reason : null })
    return request
  }

  /** The misses so far, with the requests that are overdue at `nowUs`. */
  misses(nowUs: number): Miss[] {
    const overdue = [...this.#pending.values()].filter(({ fromUs }) => nowUs - fromUs > this.#deadlineUs)
    return [
      ...this.#misses,
      ...overdue.map((item): Miss => ({ ...item, untilUs: nowUs, state: 'unanswered', refusal: null })),
    ]
  }

  totals(misses: readonly Miss[], startupUs: number, endUs: number): Requests {
    const reads = { onTime: this.#onTime.reads, slow: 0, unanswered: 0 }
    const writes = { onTime: this.#onTime.writes, slow: 0, unanswered: 0 }
    for (const { isRead, state } of misses) (isRead ? reads : writes)[state]++
    const atStartup = { slow: 0, unanswered: 0 }
    const outcomes = { ...noOutcomes, atStartup: { ...noOutcomes } }
    let outlastsStartup = false
    for (const [i, miss] of misses.entries()) {
      const isWaiting = i >= this.#misses.length || miss.untilUs > endUs
      const outcome = isWaiting
        ? 'waiting'
        : miss.state !== 'slow' && isRefusal(miss.refusal)
          ? 'refused'
          : miss.state
      outcomes[outcome]++
      if (miss.fromUs >= startupUs) continue
      atStartup[miss.state]++
      if (miss.untilUs > startupUs + this.#deadlineUs) outlastsStartup = true
      else outcomes.atStartup[outcome]++
    }
    const refusals = new Set(
      misses.flatMap(({ state, refusal }) => (state === 'unanswered' ? [refusal] : [])),
    )
    return {
      onTime: reads.onTime + writes.onTime,
      slow: reads.slow + writes.slow,
      unanswered: reads.unanswered + writes.unanswered,
      reads,
      writes,
      refusal: refusals.size === 1 ? [...refusals][0]! : null,
      ...(atStartup.slow + atStartup.unanswered > 0 && { atStartup }),
      ...((outcomes.refused + outcomes.waiting > 0 || outlastsStartup) && { outcomes }),
    }
  }

  series(misses: readonly Miss[], count: number): RequestSeries {
    const waiting = (state: Miss['state']): number[] => {
      const changes = new Int32Array(count + 1)
      for (const miss of misses) {
        if (miss.state !== state) continue
        const first = Math.min(count - 1, Math.floor(miss.fromUs / this.#windowUs))
        changes[first]!++
        changes[Math.min(count, Math.max(first + 1, Math.ceil(miss.untilUs / this.#windowUs)))]!--
      }
      let sum = 0
      return Array.from(changes.subarray(0, count), (change) => (sum += change))
    }
    const sent = (state: Miss['state']): number[] => {
      const counts = new Int32Array(count)
      for (const miss of misses)
        if (miss.state === state) counts[Math.min(count - 1, Math.floor(miss.fromUs / this.#windowUs))]!++
      return Array.from(counts)
    }
    const listed = ({ client, state, fromUs, untilUs }: Miss, i: number): ListedMiss => ({
      client,
      state,
      fromUs,
      untilUs,
      isPending: i >= this.#misses.length,
    })
    return {
      onTime: Array.from({ length: count }, (_, i) => this.#onTimeByWindow[i] ?? 0),
      slow: waiting('slow'),
      unanswered: waiting('unanswered'),
      ...(misses.length > listedMissesMax
        ? { sent: { slow: sent('slow'), unanswered: sent('unanswered') } }
        : { misses: misses.map(listed), onTimeFrom: [...this.#onTimeFrom] }),
    }
  }
}
