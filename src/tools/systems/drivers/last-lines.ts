import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'

const lineLengthMax = 200
const errorWords = /panic|fatal|error|exception/i
/** A frame of Java, JavaScript or Go, whose function may have one of those words in its name. */
const stackFrame = /^(?:\s+at |\t|created by |\S+\(.*\)$)/
/** The first error may be a harmless one, so the latest are kept too. */
const laterErrorsMax = 2

/** The end of a log, for error messages. A stack dump can fill it, so the lines that report errors are kept before it. */
export class LastLines {
  /** Oldest first. */
  readonly lines: string[] = []
  readonly #linesMax: number
  #lineCount = 0
  #errors: { readonly index: number; readonly line: string }[] = []

  constructor(linesMax = 10) {
    this.#linesMax = linesMax
  }

  /** Each line follows a line break, and is indented. `…` stands for lines that are left out. */
  get text(): string {
    const endIndex = this.#lineCount - this.lines.length
    const earlier = this.#errors.filter(({ index }) => index < endIndex)
    const shown = earlier.flatMap(({ index, line }, at) =>
      (earlier[at + 1]?.index ?? endIndex) === index + 1 ? [line] : [line, '…'],
    )
    return [...shown, ...this.lines].map((line) => `\n  ${line}`).join('')
  }

  add(written: string): void {
    const line = written.length > lineLengthMax ? `${written.slice(0, lineLengthMax)}…` : written
    const index = this.#lineCount++
    if (this.lines.push(line) > this.#linesMax) this.lines.shift()
    if (!errorWords.test(line) || stackFrame.test(written)) return
    if (this.#errors.push({ index, line }) > 1 + laterErrorsMax) this.#errors.splice(1, 1)
  }

  /** The errors before a restart do not explain a later exit. */
  forgetErrors(): void {
    this.#errors = []
  }

  /** Appends the lines, if there are any, to a complete sentence. */
  appendTo(problem: CatalogueText): CatalogueText {
    const lines = this.text
    return lines === '' ? problem : textFor('process.withLastLines', { problem, lines })
  }
}
