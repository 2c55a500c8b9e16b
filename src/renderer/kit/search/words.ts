/** The terms under which a text is indexed, and those for which a query searches, in any language. */
import { stemmer } from 'stemmer'
import { formatKey } from '../../../core/text/format.ts'
import { languages } from '../../../core/text/language.ts'
import { normalize } from './search.ts'

/** One word of a query. A text has the word as far as it has these terms. */
export interface QueryWord {
  readonly terms: readonly string[]
  /** Two Chinese characters that the dictionary does not join. If no text has them, they were no word. */
  readonly isGuessed?: true
}

const segmenter = new Intl.Segmenter(undefined, { granularity: 'word' })
export const chineseCharacter = /\p{sc=Han}/u
/** A run of Chinese characters, or a run of other letters and digits. */
const letterRun = /\p{sc=Han}+|(?:(?!\p{sc=Han})[\p{L}\p{N}])+/gu
/** A negated verb, such as "doesn't", or the end of another contraction. */
const contraction = /\b[a-z]+n['’]t\b|['’](?:s|re|ve|ll|d|m)\b/g

/** Within a name such as `DistributedLock`. A variable such as `votedFor` stays one word. */
const wordBoundary = /(?<=\b[A-Z][a-z]{2,})(?=[A-Z][a-z])/g

const listed = (key: string, separator: string): string[] =>
  languages.flatMap((language) => formatKey(key, language).split(separator))

/**
 * The words that any question has. Many titles are questions, so these would outweigh a query's subject. The usual lists
 * also drop "same", "many" and "before", which matter in this field.
 */
const stopWords = new Set(listed('command.stopWords', ' '))
/** The single characters that are words of the field. Any other is a fragment. */
const shortWords = new Set(listed('command.shortWords', ' '))

/** Each other name of a thing, with the English word that stands for it. A list reads `word: name, name; word: name`. */
const synonyms = new Map(
  listed('command.synonyms', '; ').flatMap((group) => {
    const [word, names] = group.split(': ') as [string, string]
    return names.split(', ').map((name) => [name, word] as const)
  }),
)
const synonymPattern = new RegExp(
  [...synonyms.keys()]
    .sort((a, b) => b.length - a.length)
    .map((name) => (chineseCharacter.test(name) ? name : `\\b${RegExp.escape(name)}\\b`))
    .join('|'),
  'g',
)

/** Chinese has no spaces, and a dictionary splits one word differently by its context, so every pair of characters is a term. */
export function termsOf(text: string): string[] {
  const plain = plainText(text)
  const named = (plain.match(synonymPattern) ?? []).map((name) => synonyms.get(name)!)
  return [...runsOf(plain), ...named].flatMap((run) => {
    if (chineseCharacter.test(run))
      return [...pairsOf(run), ...Array.from(run).filter((one) => shortWords.has(one))]
    // A half-typed word can be longer than its stem, so the word is indexed too.
    return isSubject(run) ? [stemOf(run), asWritten(run)] : []
  })
}

/** The words that say what a query is about, each once. */
export function queryWordsOf(query: string): QueryWord[] {
  const words = runsOf(withSynonyms(query)).flatMap((run) => {
    if (chineseCharacter.test(run)) return chineseWordsOf(run)
    return isSubject(run) ? { terms: [stemOf(run)] } : []
  })
  return [...new Map(words.map((word) => [word.terms.join(), word])).values()]
}

/** Each two words that follow each other, as one term. Chinese text has its pairs of characters instead. */
export function phrasesOf(text: string): string[] {
  const words = runsOf(withSynonyms(text)).filter(isSubject).map(stemOf)
  const pairs = words.slice(1).map((word, i) => `${words[i]} ${word}`)
  return pairs.filter((pair) => !chineseCharacter.test(pair))
}

/** The query's last word, which may still be being typed, and the beginning of the terms that would complete it. */
export function unfinishedWordOf(query: string): { readonly term: string; readonly prefix: string } | null {
  const runs = runsOf(plainText(query))
  const last = runs.at(-1)
  if (last === undefined || (runs.length > 1 && !isSubject(last))) return null
  if (!chineseCharacter.test(last)) return { term: stemOf(last), prefix: asWritten(last) }
  return runs.length === 1 && last.length === 1 ? { term: last, prefix: last } : null
}

function chineseWordsOf(run: string): QueryWord[] {
  const segments = Array.from(segmenter.segment(run), ({ segment }) => segment)
  return segments.flatMap((segment, i): QueryWord[] => {
    if (isChineseStopWord(segment)) return []
    const words = isSubject(segment) ? [{ terms: segment.length === 1 ? [segment] : pairsOf(segment) }] : []
    const next = segments[i + 1]
    if (next === undefined || isChineseStopWord(next) || (segment.length > 1 && next.length > 1)) return words
    return [...words, { terms: [segment.at(-1)! + next[0]!], isGuessed: true }]
  })
}

/** The dictionary joins some stop words into one. Two single characters may well be a term. */
function isChineseStopWord(word: string): boolean {
  const joinsTwo = (_: string, i: number): boolean =>
    stopWords.has(word.slice(0, i)) && stopWords.has(word.slice(i))
  return stopWords.has(word) || (word.length > 2 && Array.from(word).some(joinsTwo))
}

function withSynonyms(text: string): string {
  return plainText(text).replace(synonymPattern, (name) => ` ${synonyms.get(name)} `)
}

function plainText(text: string): string {
  return normalize(text.replace(wordBoundary, ' '))
    .replace(contraction, '')
    .replace(/[\s\p{Pd}]+/gu, ' ')
}

function runsOf(text: string): string[] {
  return text.match(letterRun) ?? []
}

function isSubject(word: string): boolean {
  return shortWords.has(word) || (word.length > 1 && !stopWords.has(word))
}

function pairsOf(run: string): string[] {
  return Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2))
}

/** The mark keeps a word apart from the stems, so that a match does not count twice. */
function asWritten(word: string): string {
  return `=${word}`
}

const stems = new Map<string, string>()

function stemOf(word: string): string {
  return stems.getOrInsertComputed(word, stemmer)
}
