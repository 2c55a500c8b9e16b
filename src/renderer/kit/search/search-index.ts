/** Full-text search, ranked by BM25: an item need not have every word of the query, and rare words count most. */
import MiniSearch from 'minisearch'
import { stemmer } from 'stemmer'
import type { SearchTexts } from './search.ts'
import { chineseCharacter, subjectWordsOf, wordsOf } from './words.ts'

export interface IndexedTexts extends SearchTexts {
  readonly id: string
  /** Multiplies its score. The default is 1. */
  readonly weight?: number
}

interface Entry {
  readonly id: string
  readonly names: string
  readonly details: string
  readonly weight: number
}

/** Nearly every item has some word of a question, so results below this share of the best score are left out. */
const scoreShareMin = 0.2
const sliceLength = 10_000

export class SearchIndex {
  readonly #entries = new Map<string, Entry>()
  readonly #index = new MiniSearch<Entry>({
    fields: ['names', 'details'],
    tokenize: wordsOf,
    // A half-typed word can be longer than its stem, so the word is indexed too.
    processTerm: (word) => [stemOf(word), asWritten(word)],
    searchOptions: {
      tokenize: (term) => [term],
      processTerm: (term) => term,
      boostDocument: (id: string) => this.#entries.get(id)!.weight,
    },
  });

  /** Makes these the searched items, pausing after each slice of text. Only those that have changed are indexed again. */
  *update(items: readonly IndexedTexts[]): Generator<void> {
    const wanted = new Map(
      items.map(({ id, names, details, weight = 1 }) => [
        id,
        { id, names: names.join('\n'), details: details.join('\n'), weight },
      ]),
    )
    for (const [id, entry] of this.#entries) {
      const next = wanted.get(id)
      if (next?.names === entry.names && next.details === entry.details) continue
      this.#index.remove(entry)
      this.#entries.delete(id)
    }
    let length = 0
    for (const [id, entry] of wanted) {
      if (this.#entries.has(id)) continue
      this.#index.add(entry)
      this.#entries.set(id, entry)
      length += entry.names.length + entry.details.length
      if (length < sliceLength) continue
      length = 0
      yield
    }
  }

  /** The ids of the best matches, best first. */
  search(query: string): string[] {
    const words = subjectWordsOf(query)
    const last = words.pop()
    if (last === undefined) return []
    // The last word may still be being typed.
    const isWhole = this.#index.search(asWritten(last)).length > 0
    const endings = isWhole ? [stemOf(last)] : [stemOf(last), asWritten(last)]
    const results = this.#index.search({
      queries: [...words.map(stemOf), { queries: endings, prefix: true }],
    })
    return results
      .filter(({ score }) => score >= scoreShareMin * results[0]!.score)
      .map(({ id }) => id as string)
  }
}

/** The mark keeps a word apart from the stems, so that a match does not count twice. */
function asWritten(word: string): string {
  return termOf(`=${word}`)
}

const stems = new Map<string, string>()

function stemOf(word: string): string {
  return stems.getOrInsertComputed(word, () => termOf(stemmer(word)))
}

/**
 * MiniSearch's prefix tree tries a node's children one by one, so thousands of Chinese first characters would slow every
 * word down. Their codes branch in sixteen at most. All codes have one length, which keeps the weight of a prefix.
 */
function termOf(word: string): string {
  if (!chineseCharacter.test(word)) return word
  return word.replace(/./g, (character) => `%${character.charCodeAt(0).toString(16).padStart(4, '0')}`)
}
