import type { MessageMark, MessageSample } from '../../../contract/session.ts'
import { lab } from '../../api/lab.ts'

/** Marks that are fetched for a second of playback: eight in each picture of a quick screen. */
const marksPerSecond = 480

/** What travelled in a recorded run, fetched ahead of its playback and given out picture by picture. */
export class PlayedMessages {
  readonly #runId: string
  /** What was asked for reaches from here to there. */
  #fromUs = 0
  #untilUs = 0
  #marks: readonly MessageMark[] = []
  /** What was on its way where the playback began. */
  #before: readonly MessageMark[] = []
  /** Messages that one mark stands for. */
  #each = 1
  #isFetching = false

  constructor(runId: string) {
    this.#runId = runId
  }

  /**
   * Messages sent in (fromUs, untilUs], as far as they are here already; at first also those that are on their way. A second of playback shows `secondUs` of the run.
   */
  between(fromUs: number, untilUs: number, secondUs: number): MessageSample {
    if (fromUs < this.#fromUs || fromUs > this.#untilUs) {
      this.#fromUs = this.#untilUs = Math.floor(fromUs)
      this.#marks = []
      this.#before = []
    }
    if (!this.#isFetching && this.#untilUs < untilUs + secondUs / 2) void this.#fetch(secondUs)
    const sent = this.#marks.filter(({ sentUs }) => sentUs > fromUs && sentUs <= untilUs)
    const before = this.#before.filter(({ endUs }) => endUs === null || endUs > untilUs)
    this.#before = []
    return { sample: [...before, ...sent], of: Math.round(sent.length * this.#each) }
  }

  async #fetch(lengthUs: number): Promise<void> {
    const [beginUs, fromUs] = [this.#fromUs, this.#untilUs]
    const untilUs = Math.ceil(fromUs + lengthUs)
    this.#untilUs = untilUs
    this.#isFetching = true
    try {
      const question = { fromUs: fromUs + 1, untilUs, node: null, countMax: marksPerSecond }
      const { sample, of } = await lab().request('runs.messages', this.#runId, question)
      // Somebody went elsewhere in the run meanwhile.
      if (this.#fromUs !== beginUs) return
      // Later on that is known from the question before.
      if (fromUs === beginUs) this.#before = sample.filter(({ sentUs }) => sentUs <= fromUs)
      const sent = sample.filter(({ sentUs }) => sentUs > fromUs)
      this.#marks = [...this.#marks.filter(({ sentUs }) => sentUs > fromUs - lengthUs), ...sent]
      if (sample.length > 0) this.#each = of / sample.length
    } finally {
      this.#isFetching = false
    }
  }
}
