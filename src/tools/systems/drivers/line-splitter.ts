/** Splits a text stream into lines with bounded memory. */
export class LineSplitter {
  readonly #lengthMax: number
  readonly #onLine: (line: string, isTruncated: boolean) => void
  #partialLine = ''
  /** Whether the rest of a truncated line is being skipped. */
  #isSkipping = false

  /** A line of more than `lengthMax` characters is truncated, and reported as soon as it reaches that length. */
  constructor(lengthMax: number, onLine: (line: string, isTruncated: boolean) => void) {
    this.#lengthMax = lengthMax
    this.#onLine = onLine
  }

  add(text: string): void {
    let from = 0
    for (let end = text.indexOf('\n'); end !== -1; end = text.indexOf('\n', from)) {
      this.#extend(text.slice(from, end))
      from = end + 1
      this.#endLine()
    }
    this.#extend(text.slice(from))
  }

  /** Reports a last line that has no line break. */
  end(): void {
    if (this.#partialLine !== '') this.#endLine()
  }

  #extend(part: string): void {
    if (this.#isSkipping) return
    this.#partialLine += part
    if (this.#partialLine.length <= this.#lengthMax) return
    const start = this.#partialLine.slice(0, this.#lengthMax)
    this.#partialLine = ''
    this.#isSkipping = true
    this.#onLine(start, true)
  }

  #endLine(): void {
    const line = this.#partialLine
    this.#partialLine = ''
    if (this.#isSkipping) this.#isSkipping = false
    else this.#onLine(line.endsWith('\r') ? line.slice(0, -1) : line, false)
  }
}
