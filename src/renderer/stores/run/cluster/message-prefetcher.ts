/** Prefetches the messages of a recorded run during playback. */
import type { MessageMark, MessageSample } from '../../../../contract/session.ts'
import { apiClient } from '../../../api/api-client.ts'
import { useNotices } from '../../ui/notices.ts'

/** Marks fetched per second of playback: eight per frame at 60 Hz. */
const marksPerSecond = 480

export class MessagePrefetcher {
  readonly #runId: string
  /** The span that has been requested. */
  #fromUs = 0
  #untilUs = 0
  #marks: readonly MessageMark[] = []
  /** The messages in flight when playback started. */
  #initiallyInFlight: readonly MessageMark[] = []
  /** The sampling ratio: the number of messages that one mark stands for. */
  #messagesPerMark = 1
  #isFetching = false
  #hasFailed = false

  constructor(runId: string) {
    this.#runId = runId
  }

  /**
   * The already loaded messages sent in (fromUs, untilUs], and on the first call also those in flight. One second of
   * playback covers `secondUs` of the run.
   */
  between(fromUs: number, untilUs: number, secondUs: number): MessageSample {
    if (fromUs < this.#fromUs || fromUs > this.#untilUs) {
      this.#fromUs = this.#untilUs = Math.floor(fromUs)
      this.#marks = []
      this.#initiallyInFlight = []
    }
    if (!this.#isFetching && this.#untilUs < untilUs + secondUs / 2) void this.#fetch(secondUs)
    const sent = this.#marks.filter(({ sentUs }) => sentUs > fromUs && sentUs <= untilUs)
    const before = this.#initiallyInFlight.filter(({ endUs }) => endUs === null || endUs > untilUs)
    this.#initiallyInFlight = []
    return { sample: [...before, ...sent], of: Math.round(sent.length * this.#messagesPerMark) }
  }

  async #fetch(lengthUs: number): Promise<void> {
    const [beginUs, fromUs] = [this.#fromUs, this.#untilUs]
    const untilUs = Math.ceil(fromUs + lengthUs)
    this.#untilUs = untilUs
    this.#isFetching = true
    try {
      const query = { fromUs: fromUs + 1, untilUs, node: null, countMax: marksPerSecond, words: true }
      const { sample, of: total } = await apiClient().request('runs.messages', this.#runId, query)
      // The user has moved the playhead meanwhile.
      if (this.#fromUs !== beginUs) return
      // For later spans, the previous request already returned these.
      if (fromUs === beginUs) this.#initiallyInFlight = sample.filter(({ sentUs }) => sentUs <= fromUs)
      const sent = sample.filter(({ sentUs }) => sentUs > fromUs)
      this.#marks = [...this.#marks.filter(({ sentUs }) => sentUs > fromUs - lengthUs), ...sent]
      if (sample.length > 0) this.#messagesPerMark = total / sample.length
    } catch (error) {
      // Playback goes on, and would otherwise repeat the notice every second.
      if (!this.#hasFailed) useNotices().showError(error)
      this.#hasFailed = true
    } finally {
      this.#isFetching = false
    }
  }
}
