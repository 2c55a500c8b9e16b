import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'

/** Collects what a reader skipped, renamed or assumed: one note for each kind, in order of first occurrence. */
export class ReadingNotes {
  readonly #notes = new Map<string, { key: string; values: { count?: number } }>()

  add(key: string, values: CatalogueText['values'] = {}, kind = key): void {
    if (!this.#notes.has(kind)) this.#notes.set(kind, { key, values })
  }

  /** Adds a note whose message has the `count` of its occurrences and the `line` of the first. */
  count(key: string, line: number, values: CatalogueText['values'] = {}, kind = key): void {
    if (!this.#notes.has(kind)) this.add(key, { ...values, line, count: 0 }, kind)
    this.#notes.get(kind)!.values.count!++
  }

  get texts(): CatalogueText[] {
    return [...this.#notes.values()].map(({ key, values }) => textFor(key, { ...values }))
  }
}
