import { isApplicationRule } from '../../model/clients/rejection.ts'
import type { ClientId } from '../../model/identity.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { EventOf } from '../../trace/event.ts'
import type { AttemptFacts, GoalState } from './attempt.ts'

const windowSeconds = 4
const windowUs = windowSeconds * 1_000_000
/** Fewer answers prove nothing, so idle clients do not count as served. */
const answersMin = 5

/** How the requests of the last seconds fared. Earlier ones do not count, so that thinking costs the student nothing. */
export class RecentService {
  readonly #deadlineUs: number
  readonly #invokedUs = new Map<ClientId, number>()
  /** The latency of an unanswered request is infinite. */
  readonly #ended: { readonly atUs: number; readonly latencyUs: number }[] = []
  #nowUs = 0
  #lastAnswerUs = 0
  #changedUs = 0
  #servedSinceUs: number | null = null

  constructor(deadlineMs: number) {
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
    while ((this.#ended[0]?.atUs ?? Infinity) <= nowUs - windowUs) this.#ended.shift()
  }

  observe(event: EventOf<'invoked' | 'completed'>): void {
    const { client, timeUs } = event
    if (event.kind === 'invoked') return void this.#invokedUs.set(client, timeUs)
    const invokedUs = this.#invokedUs.get(client) ?? 0
    this.#invokedUs.delete(client)
    const isAnswered = event.outcome === 'ok' || isApplicationRule(event.reason ?? '')
    const latencyUs = isAnswered ? timeUs - invokedUs : Infinity
    this.#ended.push({ atUs: timeUs, latencyUs })
    if (isAnswered) this.#lastAnswerUs = timeUs
    if (latencyUs <= this.#deadlineUs && invokedUs >= this.#changedUs) this.#servedSinceUs ??= timeUs
  }

  get facts(): Pick<AttemptFacts, 'percent' | 'medianMs'> {
    const latenciesUs = this.#ended.map(({ latencyUs }) => latencyUs).filter(Number.isFinite)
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
    const isSteady =
      this.#onTimeCount >= answersMin && this.#nowUs - (this.#servedSinceUs ?? Infinity) >= windowUs
    const status = percent < needed ? 'unmet' : isSteady ? 'met' : 'open'
    return {
      status,
      sentence: textFor(`incident.served.${status}`, { percent, needed, seconds: windowSeconds }),
    }
  }

  get #onTimeCount(): number {
    return this.#ended.filter(({ latencyUs }) => latencyUs <= this.#deadlineUs).length
  }

  /** A request that is still waiting counts once its deadline has passed. */
  get #percent(): number | null {
    const overdue = [...this.#invokedUs.values()].filter((atUs) => this.#nowUs - atUs > this.#deadlineUs)
    const count = this.#ended.length + overdue.length
    return count === 0 ? null : Math.floor((100 * this.#onTimeCount) / count)
  }
}
