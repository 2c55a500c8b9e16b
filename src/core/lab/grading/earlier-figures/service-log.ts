import type { ListedMiss } from '../../../measure/availability/request-log.ts'
import { shortestOutageUs } from '../../../measure/account/outages.ts'
import { isOwnClient, type ClientId } from '../../../model/identity.ts'
import type { ClientGroups } from './client-groups.ts'
import { ClientLog } from './client-log.ts'
import { outagesOf, stallsOf, unservedSpans, type ResponseGap, type Waiting } from './outages.ts'
import { lengthUs, common, type Span } from '../../../measure/availability/spans.ts'

/**
 * The reason why availability cannot be measured: no client sent a request (`no-requests`), or the run ended before two
 * requests were answered or any request was missed (`too-short`).
 */
type NotMeasurable = 'no-requests' | 'too-short'

/** For each client that sent such requests, the disjoint spans in which they were slow or unanswered. */
type Unserved = readonly (readonly Span[])[]

/**
 * The periods in which clients were and were not served. A client is unserved:
 *
 * 1. from the start of a slow or unanswered request until its next answer;
 * 2. between a slow answer and its next request, if that one is not on time either;
 * 3. during a stall (see `stallsOf`), even if it is idle. If it gave up during the stall and its next request is on time,
 *    it is served again when the stall ends;
 * 4. for the whole run, if it never meets the deadline and misses it even before the first fault.
 *
 * An own client counts only while its request is in flight. Its answer ends a stall, but its wait is no evidence of one,
 * because the user may have chosen a node that cannot serve.
 */
export interface Service {
  /** From the end of start-up to the end of the workload. */
  readonly period: Span
  readonly unserved: Unserved
  /** The requests of own clients, cut to the period. */
  readonly own: readonly OwnRequestSpan[]
  /** The stalls in which answers had stopped, and were not merely slow. */
  readonly outages: readonly Span[]
}

export interface OwnRequestSpan extends Span {
  readonly client: ClientId
  readonly isRead: boolean
  readonly isMissed: boolean
}

export interface ServiceLimits {
  readonly deadlineUs: number
  /** The time that startup may take without faults; null if the cluster is already running when the trace begins. */
  readonly startupUsMax: number | null
}

/** Returns the first time in the span at which the cluster lost its quorum or its working leader; null if it did not. */
type SetbackFinder = (span: Span) => number | null

/**
 * Folds the clients' requests into a `Service`. Memory grows with missed requests and response gaps, not with all
 * requests.
 */
export class ServiceLog {
  readonly #limits: ServiceLimits
  readonly #groups: ClientGroups
  readonly #setbackUs: SetbackFinder
  readonly #all = new RequestClass()
  readonly #reads = new RequestClass()
  readonly #writes = new RequestClass()
  readonly #own: { readonly client: ClientId; readonly isRead: boolean; fromUs: number; untilUs: number }[] =
    []
  #firstRequestUs = Infinity
  #firstFaultUs = Infinity
  #firstAnswerUs = Infinity
  #lastFailureUs = 0
  #answerCount = 0
  /** The end of start-up; null until the first answer. */
  #startUs: number | null = null

  constructor(limits: ServiceLimits, groups: ClientGroups, setbackUs: SetbackFinder) {
    this.#limits = limits
    this.#setbackUs = setbackUs
    this.#groups = groups
  }

  faultInjected(timeUs: number): void {
    this.#firstFaultUs = Math.min(this.#firstFaultUs, timeUs)
  }

  sent(client: ClientId, timeUs: number, isRead: boolean): void {
    // With the traffic off, the cluster may have started long before the user's first request.
    if (isOwnClient(client) && this.#firstRequestUs > timeUs && timeUs > (this.#limits.startupUsMax ?? 0)) {
      this.#firstAnswerUs = timeUs
      this.#startAt(timeUs, 'keep')
    }
    this.#firstRequestUs = Math.min(this.#firstRequestUs, timeUs)
    if (isOwnClient(client)) this.#own.push({ client, isRead, fromUs: timeUs, untilUs: Infinity })
    for (const requests of this.#classesOf(isRead)) requests.logOf(client).pendingSinceUs = timeUs
  }

  completed(client: ClientId, { fromUs, untilUs: nowUs }: Span, isRead: boolean, isAnswered: boolean): void {
    const { deadlineUs } = this.#limits
    const classes = this.#classesOf(isRead)
    if (isOwnClient(client)) this.#own.findLast((request) => request.client === client)!.untilUs = nowUs
    if (isAnswered) this.#answerCount++
    else this.#lastFailureUs = nowUs
    const isTimely = isAnswered && nowUs - fromUs <= deadlineUs
    for (const requests of classes) {
      const log = requests.logOf(client)
      log.pendingSinceUs = null
      log.hasMetDeadline ||= isTimely
    }
    if (isAnswered && this.#startUs === null) this.#onFirstAnswer(nowUs, isTimely ? fromUs : nowUs)
    else if (!isTimely && this.#isPartOfStartup(fromUs, nowUs)) return this.#startAt(nowUs, 'discard')
    const sentUs = Math.max(fromUs, this.#startUs ?? 0)
    const isLate = nowUs - sentUs > deadlineUs
    for (const requests of classes)
      if (isAnswered) requests.answered(client, sentUs, nowUs, isLate)
      else requests.logOf(client).failed(sentUs, nowUs, isLate)
  }

  /**
   * Returns the periods of service so far. `isOver` is true if the workload has ended, so that a cluster that has not
   * served yet never will. `misses` are those by `nowUs`.
   */
  service(nowUs: number, isOver: boolean, misses: readonly ListedMiss[]): Service | NotMeasurable {
    if (this.#all.clients.size === 0) return 'no-requests'
    const { deadlineUs, startupUsMax } = this.#limits
    const period = { fromUs: this.#startUs ?? this.#firstRequestUs, untilUs: nowUs }
    const waitingOf = (requests: RequestClass): Waiting => requests.waiting(period, this.#groups, deadlineUs)
    const all = waitingOf(this.#all)
    const { waits } = all
    const own = this.#ownRequestsIn(period, misses)
    const hasMisses =
      own.some(({ isMissed }) => isMissed) || [...waits.values()].some(({ length }) => length > 0)
    if (lengthUs(period) <= 0 || (!hasMisses && this.#answerCount < 2)) return 'too-short'
    if (this.#startUs === null) {
      if (!isOver && nowUs <= (startupUsMax ?? 0)) return 'too-short'
      return { period, own, unserved: this.#all.workload.map(() => [period]), outages: [period] }
    }
    const outages = outagesOf(all, [waitingOf(this.#reads), waitingOf(this.#writes)], deadlineUs)
    return { period, own, unserved: this.#unserved(this.#all, all, period), outages }
  }

  #ownRequestsIn(period: Span, misses: readonly ListedMiss[]): OwnRequestSpan[] {
    const keyOf = ({ client, fromUs }: Pick<ListedMiss, 'client' | 'fromUs'>): string => `${client} ${fromUs}`
    const missed = new Set(misses.filter(({ client }) => isOwnClient(client)).map(keyOf))
    return this.#own
      .map((request) => ({ ...request, ...common(request, period), isMissed: missed.has(keyOf(request)) }))
      .filter((request) => lengthUs(request) > 0)
  }

  #classesOf(isRead: boolean): readonly RequestClass[] {
    return [this.#all, isRead ? this.#reads : this.#writes]
  }

  #unserved(requests: RequestClass, { waits, stalls }: Waiting, period: Span): Unserved {
    return [...waits].map(([client, clientWaits]) => {
      // A client that missed the deadline even before the first fault, and never met it, was not served while idle either.
      const { hasMetDeadline } = requests.logOf(client)
      const { fromUs = Infinity, idleFromUs = null } = clientWaits[0] ?? {}
      const missedUs = Math.min(fromUs + this.#limits.deadlineUs, idleFromUs ?? Infinity)
      const isNeverServed = !hasMetDeadline && missedUs < this.#firstFaultUs
      return isNeverServed ? [period] : unservedSpans(clientWaits, stalls)
    })
  }

  #onFirstAnswer(nowUs: number, servedFromUs: number): void {
    const { startupUsMax } = this.#limits
    this.#firstAnswerUs = nowUs
    if (startupUsMax === null) return this.#startAt(this.#firstRequestUs, 'keep')
    const delayedFromUs = this.#delayedFromUs(servedFromUs, startupUsMax)
    if (delayedFromUs === null) this.#startAt(Math.max(servedFromUs, this.#lastFailureUs), 'discard')
    else this.#startAt(Math.max(this.#firstRequestUs, delayedFromUs), 'keep')
  }

  /** The time from which a fault kept the cluster from starting; null if none did. */
  #delayedFromUs(servedFromUs: number, startupUsMax: number): number | null {
    if (servedFromUs <= this.#firstFaultUs) return null
    if (servedFromUs > startupUsMax) return this.#firstFaultUs
    return this.#setbackUs({ fromUs: this.#firstFaultUs, untilUs: servedFromUs })
  }

  /** Clients find the first leader one by one, and shards elect theirs at different times. */
  #isPartOfStartup(sentUs: number, nowUs: number): boolean {
    const { startupUsMax } = this.#limits
    if (this.#startUs === null || startupUsMax === null || nowUs >= this.#firstFaultUs) return false
    return sentUs < this.#firstAnswerUs || nowUs <= startupUsMax
  }

  #startAt(timeUs: number, earlierWaits: 'keep' | 'discard'): void {
    this.#startUs = timeUs
    for (const requests of [this.#all, this.#reads, this.#writes]) {
      requests.lastAnswerUs = timeUs
      if (earlierWaits === 'discard') requests.clear()
    }
  }
}

/** The waits and the response gaps of all requests, of the reads or of the writes. */
class RequestClass {
  readonly clients = new Map<ClientId, ClientLog>()
  lastAnswerUs = 0
  #gaps: ResponseGap[] = []

  get workload(): [ClientId, ClientLog][] {
    return [...this.clients].filter(([client]) => !isOwnClient(client))
  }

  logOf(client: ClientId): ClientLog {
    return this.clients.getOrInsertComputed(client, () => new ClientLog())
  }

  answered(client: ClientId, sentUs: number, nowUs: number, isLate: boolean): void {
    this.logOf(client).answered(sentUs, nowUs, isLate)
    if (nowUs - this.lastAnswerUs > shortestOutageUs)
      this.#gaps.push({ fromUs: this.lastAnswerUs, untilUs: nowUs, endsLate: isLate })
    this.lastAnswerUs = nowUs
  }

  clear(): void {
    this.#gaps = []
    for (const log of this.clients.values()) log.clear()
  }

  waiting(period: Span, groups: ClientGroups, deadlineUs: number): Waiting {
    const waits = new Map(this.workload.map(([client, log]) => [client, log.waits(period, deadlineUs)]))
    const current = { fromUs: this.lastAnswerUs, untilUs: period.untilUs, endsLate: false }
    return {
      waits,
      stalls: waits.size === 0 ? [] : stallsOf([...this.#gaps, current], waits, groups, deadlineUs),
    }
  }
}
