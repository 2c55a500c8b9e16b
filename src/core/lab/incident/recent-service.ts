import { accountOf } from '../../measure/account/account.ts'
import { curveOf, meanOver } from '../../measure/account/curve.ts'
import { isLate, type Request } from '../../measure/account/request.ts'
import { isAbort, isAnswer } from '../../measure/availability/answer.ts'
import { lengthUs } from '../../measure/availability/spans.ts'
import type { ClientId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventOf } from '../../trace/event.ts'
import { earlierServedPercent } from '../grading/earlier-figures/earlier-figures.ts'
import { rulesOf, type RunRules } from '../run/run-rules.ts'
import type { AttemptFacts, GoalState } from './attempt.ts'

const windowSeconds = 4
const windowUs = windowSeconds * 1_000_000
/** Fewer answers prove nothing, so idle clients do not count as served. */
const answersMin = 5

/**
 * The account of service for the last seconds. Earlier ones do not count, so that thinking costs the student nothing.
 * It rests on the requests alone, because the cluster's state would give the hidden faults away.
 */
export class RecentService {
  readonly #deadlineUs: number
  readonly #rules: RunRules
  readonly #open = new Map<ClientId, Omit<Request, 'untilUs' | 'outcome'>>()
  /** Those of two windows, since a request before the window can leave its client unserved in it. */
  readonly #ended: Request[] = []
  #nowUs = 0
  #lastAnswerUs = 0
  #changedUs = 0
  #servedSinceUs: number | null = null

  constructor(deadlineMs: number, rules = rulesOf()) {
    this.#rules = rules
    this.#deadlineUs = deadlineMs * 1000
  }

  /** The time of the first answer on time to a request that followed the last change; null if there is none yet. */
  get servedSinceUs(): number | null {
    return this.#servedSinceUs
  }

  /** The cluster has changed, and must serve for a whole window again. */
  onChange(atUs: number): void {
    this.#changedUs = atUs
    this.#servedSinceUs = null
  }

  advance(nowUs: number): void {
    this.#nowUs = nowUs
    while ((this.#ended[0]?.untilUs ?? Infinity) <= nowUs - 2 * windowUs) this.#ended.shift()
  }

  observe(event: EventOf<'invoked' | 'completed'>): void {
    const { client, timeUs } = event
    if (event.kind === 'invoked')
      return void this.#open.set(client, { client, operation: event.operation, fromUs: timeUs })
    const outcome = isAbort(event) ? 'abort' : isAnswer(event) ? 'success' : 'failure'
    const request = { ...this.#open.get(client)!, untilUs: timeUs, outcome } as const
    this.#open.delete(client)
    this.#ended.push(request)
    if (outcome !== 'success') return
    this.#lastAnswerUs = timeUs
    if (!isLate(request, this.#deadlineUs) && request.fromUs >= this.#changedUs)
      this.#servedSinceUs ??= timeUs
  }

  get facts(): Pick<AttemptFacts, 'percent' | 'medianMs'> {
    const latenciesUs = this.#successes.map(lengthUs)
    const medianUs = latenciesUs.sort((a, b) => a - b)[latenciesUs.length >> 1]
    return { percent: this.#percent, medianMs: medianUs === undefined ? null : Math.round(medianUs / 1000) }
  }

  get symptom(): CatalogueText {
    const { percent, medianMs } = this.facts
    const seconds = Math.floor((this.#nowUs - this.#lastAnswerUs) / 1_000_000)
    if (seconds >= 2 || medianMs === null) return textFor('incident.symptom.silent', { seconds })
    if (medianMs * 1000 > this.#deadlineUs)
      return textFor('incident.symptom.slow', { ms: medianMs, deadline: this.#deadlineUs / 1000 })
    return textFor('incident.symptom.served', { percent: percent ?? 0 })
  }

  goal(needed: number): Omit<GoalState, 'kind'> {
    const percent = this.#percent
    if (percent === null)
      return { status: 'open', sentence: textFor('incident.served.idle', { seconds: windowSeconds }) }
    const onTimeCount = this.#successes.filter((success) => !isLate(success, this.#deadlineUs)).length
    const isSteady = onTimeCount >= answersMin && this.#nowUs - (this.#servedSinceUs ?? Infinity) >= windowUs
    const status = percent < needed ? 'unmet' : isSteady ? 'met' : 'open'
    return {
      status,
      sentence: textFor(`incident.served.${status}`, { percent, needed, seconds: windowSeconds }),
    }
  }

  get #successes(): Request[] {
    return this.#ended.filter((request) => request.outcome === 'success' && this.#isRecent(request))
  }

  #isRecent({ untilUs }: Request): boolean {
    return untilUs > this.#nowUs - windowUs
  }

  /** The availability in the window; null without a request in it. */
  get #percent(): number | null {
    const [deadlineUs, untilUs] = [this.#deadlineUs, this.#nowUs]
    const open = [...this.#open.values()].map((one): Request => ({ ...one, untilUs, outcome: 'open' }))
    const requests = [...this.#ended, ...open].sort((a, b) => a.fromUs - b.fromUs)
    const recent = requests.filter((request) => this.#isRecent(request))
    if (this.#rules.hasEarlierFigures) return earlierServedPercent(recent, deadlineUs)
    if (recent.length === 0) return null
    const period = { fromUs: requests[0]!.fromUs, untilUs }
    const account = accountOf({ deadlineUs, period, requests, lacking: new Map(), idle: new Map() })
    const mean = meanOver(curveOf(account), { fromUs: untilUs - windowUs, untilUs })
    return mean === null ? null : Math.floor(100 * mean + 1e-9)
  }
}
