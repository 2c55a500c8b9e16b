/** About a second of frames. */
const stride = 20

/**
 * Leaves out most frames of a paused run in which nothing changes. Frames also carry the checkers' results and prompt the
 * screen to read the files, so all are sent for a second after a change, and then one per second.
 */
export class PauseThrottle {
  #previous: string | null = null
  #repeatCount = 0

  /** `content` is what the frame shows, or null if the run is moving or has new events. */
  isDue(content: object | null): boolean {
    const text = content === null ? null : JSON.stringify(content)
    const isRepeated = text !== null && text === this.#previous
    this.#previous = text
    this.#repeatCount = isRepeated ? this.#repeatCount + 1 : 0
    return this.#repeatCount < stride || this.#repeatCount % stride === 0
  }
}
