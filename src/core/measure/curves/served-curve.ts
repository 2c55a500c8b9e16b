/** The curve of availability: at each time, the share of the asking clients that are served on time. */
import { isOwnClient, type ClientId } from '../../model/identity.ts'
import type { Operation } from '../../model/operation.ts'
import type { EventOf } from '../../trace/event.ts'
import { isAbort, isAnswer } from '../availability/answer.ts'
import { unservedSpans } from '../availability/outages.ts'
import type { Request } from '../availability/request-log.ts'
import type { NotMeasurable, Service } from '../availability/service-log.ts'
import {
  common,
  countBefore,
  lengthUs,
  outside,
  overlapping,
  overlapUs,
  union,
  type Span,
} from '../availability/spans.ts'
import { couldServeIn, evidentStalls, outagesOn, timesOf, type OutageEvidence } from './curve-outages.ts'
import { openQuestionsUs, type PendingRequest } from './open-questions.ts'
import { appendStep, bounded, meanStep, type ClientStep, type Curves } from './steps.ts'
import { KeyLog } from './unserved-keys.ts'

/** If no request is in flight for longer than this, nobody is asking, whatever the workload's rate. */
const silenceUsMax = 3_000_000
/** A client may never ask again, so the curve waits no longer than this for its next request. */
const patienceUsMax = 10_000_000

/** A span in which a client asks or is unserved, or in which nobody is served. */
type Fact = Span &
  ({ readonly kind: 'asks' | 'unserved'; readonly client: ClientId } | { readonly kind: 'down' })

interface Evidence extends Omit<OutageEvidence, 'service' | 'successesUs' | 'aborted'> {
  readonly service: Service | NotMeasurable
  /** The periods without a quorum. */
  readonly lost: readonly Span[]
  /** Those, and the periods without the leader that every request needs. */
  readonly blocked: readonly Span[]
}

/**
 * `Service` says when a client is served, except that nobody is without a quorum or a leader, unless answers are on time.
 * A client of the workload asks from its first request on. In a quiet period, as with the traffic off, only the requests
 * in flight count, as they always do for own clients.
 *
 * An abort is an answer, so it counts as served, unless another request misses its deadline at the same time. Then the
 * client is unserved until any request succeeds. Only a success raises the curve.
 */
export class ServedCurve {
  readonly #deadlineUs: number
  /** The start and the end of each request that was on time, in order of the ends. */
  readonly #onTime = { fromUs: [] as number[], untilUs: [] as number[] }
  /** The times of the answers, however slow, that were no aborts. */
  readonly #successesUs: number[] = []
  readonly #aborts: Request[] = []
  readonly #keys = new KeyLog()
  readonly #pendingKeys = new Map<ClientId, string>()
  readonly #workloadKeys = new Set<string>()
  readonly #firstRequestsUs = new Map<ClientId, number>()
  readonly #quiet: Span[] = []
  /** The requests that were on time and in flight during a quiet period. */
  readonly #quietRequests: Request[] = []
  /** A quiet period lasts until the first request after the traffic is on again. */
  #quietFromUs: number | null
  #isTrafficOff: boolean
  readonly #requests = {
    pending: new Map<ClientId, PendingRequest>(),
    missedUs: new Map<ClientId, number>(),
    lastAnswerUs: 0,
  }
  #inFlight = 0
  #lastCompletedUs = 0

  constructor(isTrafficOff: boolean, deadlineUs: number) {
    this.#deadlineUs = deadlineUs
    this.#isTrafficOff = isTrafficOff
    this.#quietFromUs = isTrafficOff ? 0 : null
  }

  trafficChanged(timeUs: number, isOff: boolean): void {
    this.#isTrafficOff = isOff
    if (isOff) this.#quietFromUs ??= timeUs
  }

  sent(client: ClientId, timeUs: number, operation: Operation): void {
    if ('key' in operation) {
      this.#pendingKeys.set(client, operation.key)
      if (!isOwnClient(client)) this.#workloadKeys.add(operation.key)
    }
    if (!this.#firstRequestsUs.has(client)) this.#firstRequestsUs.set(client, timeUs)
    if (this.#isSilentAt(timeUs)) this.#quiet.push({ fromUs: this.#lastCompletedUs, untilUs: timeUs })
    this.#inFlight++
    this.#requests.pending.set(client, { sentUs: timeUs, gapFromUs: this.#requests.lastAnswerUs })
    if (this.#quietFromUs === null || this.#isTrafficOff || isOwnClient(client)) return
    this.#quiet.push({ fromUs: this.#quietFromUs, untilUs: timeUs })
    this.#quietFromUs = null
  }

  completed(request: Request, ending: Pick<EventOf<'completed'>, 'outcome' | 'reason'>): void {
    const isAnswered = isAnswer(ending)
    const isOnTime = isAnswered && lengthUs(request) <= this.#deadlineUs
    const hasSucceeded = isAnswered && !isAbort(ending)
    if (hasSucceeded) this.#successesUs.push(request.untilUs)
    else if (isAnswered) this.#aborts.push(request)
    const key = this.#pendingKeys.get(request.client)
    this.#pendingKeys.delete(request.client)
    if (key !== undefined) this.#keys.completed(key, request, hasSucceeded, isOnTime)
    this.#requests.pending.delete(request.client)
    if (isOnTime) this.#requests.missedUs.delete(request.client)
    else this.#requests.missedUs.set(request.client, request.untilUs)
    if (isOnTime) {
      this.#onTime.fromUs.push(request.fromUs)
      this.#onTime.untilUs.push(request.untilUs)
    }
    if (isAnswered) this.#requests.lastAnswerUs = request.untilUs
    this.#inFlight--
    this.#lastCompletedUs = request.untilUs
    const isQuiet = this.#quietFromUs !== null || request.fromUs < (this.#quiet.at(-1)?.untilUs ?? 0)
    if (isOnTime && isQuiet) this.#quietRequests.push(request)
  }

  curve(evidence: Evidence, nowUs: number): Pick<Curves, 'served' | 'outages' | 'unservedKeys'> {
    const { service, misses, track } = evidence
    const quiet = this.#quietUntil(nowUs)
    const busy = outside(quiet, { fromUs: 0, untilUs: nowUs })
    const down = this.#down(evidence)
    const onsetsUs = evidence.blocked.map(({ fromUs }) => fromUs)
    const stalls = typeof service === 'string' ? [] : evidentStalls(service, track)
    const facts = down.map((span): Fact => ({ ...span, kind: 'down' }))
    const add = (kind: 'asks' | 'unserved', client: ClientId, span: Span, periods: readonly Span[]): void => {
      for (const period of overlapping(periods, span)) facts.push({ kind, client, ...common(span, period) })
    }
    for (const request of [...this.#quietRequests, ...misses]) add('asks', request.client, request, quiet)
    for (const miss of misses) add('unserved', miss.client, miss, quiet)
    for (const request of typeof service === 'string' ? [] : service.own) {
      add('asks', request.client, request, busy)
      if (request.isMissed) add('unserved', request.client, request, busy)
    }
    if (typeof service !== 'string')
      for (const [client, waits] of service.waits) {
        const asking = common(service.period, { fromUs: this.#firstRequestsUs.get(client)!, untilUs: nowUs })
        add('asks', client, asking, busy)
        // If a wait ends with an answer on time and the next begins at once, that answer must still show.
        const answers = waits.flatMap(({ idleFromUs, endsIdle, untilUs }) =>
          idleFromUs === null || endsIdle ? [] : { fromUs: untilUs, untilUs: untilUs + 1 },
        )
        // After a slow answer, a client is served again if only a new failure made its next request wait.
        const separate = waits.map((wait, i) =>
          wait.continues &&
          countBefore(onsetsUs, wait.fromUs + this.#deadlineUs) > countBefore(onsetsUs, waits[i - 1]!.untilUs)
            ? { ...wait, continues: false }
            : wait,
        )
        for (const span of unservedSpans(separate, stalls))
          for (const part of outside(answers, common(span, asking))) add('unserved', client, part, busy)
      }
    const aborted = this.#abortedBeside(misses, nowUs)
    for (const { client, ...span } of aborted) facts.push({ kind: 'unserved', client, ...span })
    const steps = risingAtSuccesses(stepsOf(facts, nowUs), this.#successesUs)
    // In a silent cluster, no later event would end the last request's step.
    if (this.#isTrafficOff && this.#inFlight === 0 && steps.length > 0)
      appendStep(steps, nowUs, null, new Set())
    const overdue = misses.flatMap((miss) => {
      const key = miss.isPending ? this.#pendingKeys.get(miss.client) : undefined
      return key === undefined ? [] : { ...miss, key }
    })
    const unservedKeys = this.#keys
      .unservedIn(timesOf(track, 'partial'), overdue, { nowUs, deadlineUs: this.#deadlineUs })
      .filter(({ keys }) => !this.#isWholeWorkload(keys))
    const successesUs = this.#successesUs
    const outages =
      typeof service === 'string'
        ? []
        : outagesOn(steps, down, { ...evidence, service, successesUs, aborted })
    // Clients that all wait for the unserved keys say nothing about the others.
    const isForSomeKeys = (outage: Span): boolean =>
      couldServeIn(outage, track) &&
      unservedKeys.some((span) => 2 * overlapUs(span, outage) > lengthUs(outage))
    return {
      served: bounded(steps, meanStep).map((step) => ({ ...step, isAfterFault: false })),
      outages: outages.filter((outage) => !isForSomeKeys(outage)),
      ...(unservedKeys.length > 0 && { unservedKeys }),
    }
  }

  /** If these keys are unserved, the workload's clients have an outage. */
  #isWholeWorkload(keys: readonly string[]): boolean {
    const asked = [...this.#workloadKeys]
    return asked.length > 0 && keys.length >= asked.length && asked.every((key) => keys.includes(key))
  }

  /** For each abort that overlaps a miss, the time from then until the next success of any client. */
  #abortedBeside(misses: readonly Span[], nowUs: number): Request[] {
    if (this.#aborts.length === 0) return []
    const missed = union(misses)
    return this.#aborts.flatMap((abort) => {
      const [first] = overlapping(missed, abort)
      if (first === undefined) return []
      const untilUs = this.#successesUs[countBefore(this.#successesUs, abort.untilUs)] ?? nowUs
      return { ...abort, fromUs: Math.max(abort.fromUs, first.fromUs), untilUs }
    })
  }

  /** The time from which later events can still change the steps. `isStarting`: start-up may turn out to last longer. */
  settledUs({ service, misses, lost, blocked }: Evidence, nowUs: number, isStarting: boolean): number {
    const deadlineUs = this.#deadlineUs
    const measured = typeof service === 'string' ? null : service
    const startUs = measured?.period.fromUs ?? 0
    // Nobody may ask for a long time, so what came before a quiet period does not wait for the requests after it.
    const askedFromUs = this.#quietUntil(nowUs).at(-1)?.untilUs ?? 0
    const stall = measured?.stalls.at(-1)
    // Nobody is served in a stall that goes on, however the requests end.
    const isInStall = (atUs: number): boolean =>
      stall?.untilUs === nowUs && atUs >= Math.max(stall.fromUs, askedFromUs)
    const inFlight = [...this.#requests.pending.values()]
      .map(({ sentUs }) => sentUs)
      .filter((sentUs) => nowUs - Math.max(sentUs, startUs) <= deadlineUs && !isInStall(sentUs))
    // An answer may yet show that a cluster serves without a leader.
    const last = blocked.at(-1)
    const unservedUs = Math.max(last?.fromUs ?? 0, this.#onTime.untilUs.at(-1) ?? 0)
    const isInDoubt =
      last?.untilUs === nowUs &&
      (nowUs - unservedUs <= deadlineUs || !misses.some(({ untilUs }) => untilUs > unservedUs))
    const later = [
      ...(isInDoubt ? [unservedUs] : []),
      ...(measured === null ? [] : openQuestionsUs(measured, this.#requests, deadlineUs))
        .map((atUs) => Math.max(atUs, askedFromUs))
        .filter((atUs) => !isInStall(atUs)),
      ...(measured !== null && isStarting ? [startUs] : []),
      // The silence may become a gap.
      ...(this.#inFlight === 0 ? [this.#lastCompletedUs] : []),
    ]
      .map((atUs) => Math.max(atUs, askedFromUs))
      .filter((atUs) => nowUs - atUs <= patienceUsMax)
    // Without a quorum, only an answer on time can change the curve, or else the lack of one.
    const open = lost.at(-1)?.untilUs === nowUs ? lost.at(-1)! : null
    if (open === null) return Math.min(nowUs, ...inFlight, ...later)
    const silentUs = Math.max(open.fromUs, this.#onTime.untilUs.at(-1) ?? 0)
    const knownUs = Math.min(
      nowUs,
      ...inFlight,
      ...later.filter((atUs) => atUs < silentUs || this.#inFlight === 0),
    )
    return knownUs - silentUs > deadlineUs ? knownUs : Math.min(knownUs, silentUs)
  }

  /** The times in which nobody can be served. The first election is start-up, and one within the deadline need not delay anybody. */
  #down({ lost, blocked, misses }: Evidence): Span[] {
    const { fromUs, untilUs } = this.#onTime
    const leaderless = blocked
      .filter((period) => period.fromUs > 0 && lengthUs(period) > this.#deadlineUs)
      .flatMap((period) => {
        // A deposed leader may go on serving, and then a pause counts only if a request is missed in it.
        const serves = fromUs
          .slice(countBefore(untilUs, period.fromUs), countBefore(untilUs, period.untilUs))
          .some((sentUs) => sentUs > period.fromUs)
        return this.#unansweredIn(period).filter(
          (pause) => !serves || misses.some((miss) => overlapUs(miss, pause) > 0),
        )
      })
    return union([...lost.flatMap((period) => this.#unansweredIn(period)), ...leaderless])
  }

  /** The parts of a period without an answer on time. A lease can serve without a quorum, so pauses within the deadline do not count. */
  #unansweredIn(period: Span): Span[] {
    const { fromUs, untilUs } = this.#onTime
    const first = countBefore(untilUs, period.fromUs)
    const answered = untilUs
      .slice(first, countBefore(untilUs, period.untilUs))
      .map((endUs, i) => ({ fromUs: fromUs[first + i]!, untilUs: endUs + 1 }))
    if (answered.length === 0) return [period]
    return outside(union(answered), period).filter((span) => lengthUs(span) > this.#deadlineUs)
  }

  #quietUntil(nowUs: number): Span[] {
    const silentFromUs = this.#isSilentAt(nowUs) ? this.#lastCompletedUs : nowUs
    const open = { fromUs: Math.min(this.#quietFromUs ?? nowUs, silentFromUs), untilUs: nowUs }
    return union([...this.#quiet, open])
  }

  #isSilentAt(timeUs: number): boolean {
    return this.#inFlight === 0 && timeUs - this.#lastCompletedUs > silenceUsMax
  }
}

function stepsOf(facts: readonly Fact[], nowUs: number): ClientStep[] {
  const changes = facts
    .filter((fact) => lengthUs(fact) > 0)
    .flatMap((fact) => [
      { fact, atUs: fact.fromUs, begins: true },
      { fact, atUs: fact.untilUs, begins: false },
    ])
    .sort((a, b) => a.atUs - b.atUs || Number(a.begins) - Number(b.begins))
  // The number of facts in force, for each client that has any.
  const counts = { asks: new Map<ClientId, number>(), unserved: new Map<ClientId, number>() }
  const steps: ClientStep[] = []
  let isDown = false
  for (const [i, { fact, atUs, begins }] of changes.entries()) {
    if (atUs >= nowUs) break
    if (fact.kind === 'down') isDown = begins
    else {
      const count = (counts[fact.kind].get(fact.client) ?? 0) + (begins ? 1 : -1)
      if (count === 0) counts[fact.kind].delete(fact.client)
      else counts[fact.kind].set(fact.client, count)
    }
    if (changes[i + 1]?.atUs === atUs) continue
    const { asks } = counts
    const unserved = new Set([...counts.unserved.keys()].filter((client) => asks.has(client)))
    const servedCount = isDown ? 0 : asks.size - unserved.size
    appendStep(steps, atUs, asks.size === 0 ? null : servedCount / asks.size, unserved)
  }
  return steps
}

/** Puts off each rise until a request succeeds. A new request, a restart or a new leader has served nobody yet. */
function risingAtSuccesses(steps: readonly ClientStep[], successesUs: readonly number[]): ClientStep[] {
  const held: ClientStep[] = []
  for (const [i, { fromUs, value, clients }] of steps.entries()) {
    const rises = (value ?? 0) > (held.at(-1)?.value ?? 1)
    const atUs = rises ? (successesUs[countBefore(successesUs, fromUs)] ?? Infinity) : fromUs
    if (atUs < (steps[i + 1]?.fromUs ?? Infinity)) appendStep(held, atUs, value, new Set(clients))
  }
  return held
}
