import type { Sentence } from '../model/sentence.ts'

type Wording = (count: number, firstLine: number) => Sentence

/** Collects what a reader skipped, renamed or assumed: one note for each kind, in order of first occurrence. */
export class ReadingNotes {
  readonly #notes = new Map<string, { count: number; readonly line: number; readonly wording: Wording }>()

  add(kind: string, line: number, wording: Wording): void {
    const note = this.#notes.get(kind)
    if (note === undefined) this.#notes.set(kind, { count: 1, line, wording })
    else note.count++
  }

  get sentences(): Sentence[] {
    return [...this.#notes.values()].map(({ count, line, wording }) => wording(count, line))
  }
}
