import { parseError, recordLengthMax, type TextRecord } from '../history-problem.ts'

/** Splits a stream of text into lines, without their line breaks. Throws a HistoryParseError for an overlong line. */
export class LineSplitter {
  readonly #onLine: (line: TextRecord) => void
  #parts: string[] = []
  #length = 0
  #line = 1

  constructor(onLine: (line: TextRecord) => void) {
    this.#onLine = onLine
  }

  push(text: string): void {
    let from = 0
    for (let end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', from)) {
      const line = text.slice(from, end)
      this.#finish(this.#parts.length === 0 ? line : this.#joinParts(line))
      from = end + 1
    }
    if (from === text.length) return
    this.#parts.push(from === 0 ? text : text.slice(from))
    this.#length += text.length - from
    if (this.#length > recordLengthMax)
      throw parseError(
        { line: this.#line, column: 1 },
        'history.found.overlongLine',
        'history.expected.oneRecordPerLine',
      )
  }

  /** The text after the last line break, or null if there is none. */
  end(): TextRecord | null {
    return this.#length === 0 ? null : { text: this.#joinParts(''), line: this.#line, column: 1 }
  }

  #joinParts(last: string): string {
    const text = this.#parts.join('') + last
    this.#parts = []
    this.#length = 0
    return text
  }

  #finish(text: string): void {
    const line = text.endsWith('\r') ? text.slice(0, -1) : text
    this.#onLine({ text: line, line: this.#line, column: 1 })
    this.#line++
  }
}
