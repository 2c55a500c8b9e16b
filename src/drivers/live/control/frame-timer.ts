/**
 * Times the frames, or updates, that a live cluster sends to the screen. Once a paused run has produced the same frame for a
 * second, the timer rests: it drops to one frame per second.
 */

const framesPerSecond = 20
const intervalMs = { awake: 1000 / framesPerSecond, resting: 1000 }
/** One second of frames. The checkers' last results arrive within that, and only a frame takes them to the screen. */
const repeatsBeforeRest = framesPerSecond

export class FrameTimer {
  /** Makes a frame, and returns whether that only repeats the previous one of a pause. */
  readonly #onTick: (isResting: boolean) => boolean
  #timer: NodeJS.Timeout | null = null
  #repeatCount = 0

  constructor(onTick: (isResting: boolean) => boolean) {
    this.#onTick = onTick
  }

  start(): void {
    this.stop()
    this.#timer = setInterval(() => this.#tick(), this.#isResting ? intervalMs.resting : intervalMs.awake)
  }

  /** Returns to the full rate, for at least a second. */
  wake(): void {
    this.#setRepeatCount(0)
  }

  stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer)
    this.#timer = null
  }

  get #isResting(): boolean {
    return this.#repeatCount >= repeatsBeforeRest
  }

  #tick(): void {
    const isRepeated = this.#onTick(this.#isResting)
    this.#setRepeatCount(isRepeated ? this.#repeatCount + 1 : 0)
  }

  #setRepeatCount(count: number): void {
    const wasResting = this.#isResting
    this.#repeatCount = count
    const hasRateChanged = this.#isResting !== wasResting
    if (this.#timer !== null && hasRateChanged) this.start()
  }
}
