/** Reads Raft's logs from text: for each node, the terms of its entries. */
import type { GivenRefusal } from '../../lab/board/given-state.ts'
import { textFor } from '../../text/catalogue-text.ts'
import type { Log } from './raft-history.ts'
import { invalid, nodeRows, quoted, typedRows, type TypedRow } from './typed-rows.ts'
import { blank, columnName, indexName } from './typed-words.ts'

export interface TypedLog extends Pick<TypedRow, 'label' | 'isDown'> {
  readonly log: Log
}

/** Each term up to the highest takes an election, and each entry a request. */
export const logLimits = { term: 99, entries: 40, differentTerms: 20 }

export interface TypedLogs {
  readonly logs: readonly TypedLog[]
  /** The index of the first entry, as a heading gives it. By default, 1. */
  readonly firstIndex: number
}

export function readLogs(text: string): TypedLogs | GivenRefusal {
  const all = typedRows(
    text,
    (word) => /^[[({]*(?:t?\d|$)/i.test(word) || wordsOf(word).every((w) => blank.test(w)),
  )
  if ('kind' in all) return all
  const headingCount = [...all.map((_, i) => isHeading(all, i)), false].indexOf(false)
  const indexes = all.slice(0, headingCount).flatMap(({ content }) => wordsOf(content))
  const firstIndex = Number(indexes.find((word) => /^\d{1,6}$/.test(word)) ?? 1)
  const rows = nodeRows(all.slice(headingCount))
  if ('kind' in rows) return rows
  const logs: TypedLog[] = []
  for (const row of rows) {
    const log = logOf(row, firstIndex)
    if ('kind' in log) return log
    logs.push({ label: row.label, isDown: row.isDown, log })
    if (new Set(logs.flatMap((typed) => typed.log)).size > logLimits.differentTerms)
      return invalid('tooManyTerms', { max: logLimits.differentTerms }, row.line)
  }
  return { logs, firstIndex }
}

function wordsOf(content: string): string[] {
  return content.split(/[\s,、;[\](){}`]+/).filter((word) => word !== '')
}

/** A heading names the columns or counts the indexes. Counting alone is not enough, since 1 2 3 is a log too. */
function isHeading(rows: readonly TypedRow[], index: number): boolean {
  const { label, content, isAboveRule } = rows[index]!
  const words = wordsOf(content)
  if (label !== null && indexName.test(label)) return true
  if (isAboveRule && !rows[index + 1]?.isAboveRule && index === 0) return true
  const isCounting = words.every((word, i) => Number(word) === Number(words[0]) + i)
  if (label !== null) return columnName.test(label) && (isCounting || !/\d/.test(content))
  const others = rows.slice(index + 1)
  return isCounting && words.length > 1 && others.length > 1 && others.every((row) => row.label !== null)
}

function logOf({ line, content }: TypedRow, firstIndex: number): Log | GivenRefusal {
  // In `(1,1) (2,1)`, half of the numbers are no terms.
  if ((content.match(/[([{<][^)\]}>]*[,\s][^)\]}>]*[)\]}>]/g) ?? []).length > 1)
    return invalid('pairs', {}, line)
  const written = wordsOf(content)
  const words = written.slice(0, written.findLastIndex((word) => !blank.test(word)) + 1)
  if (words.length > logLimits.entries)
    return invalid('tooManyEntries', { count: words.length, max: logLimits.entries }, line)
  const terms = words.map((word) => (/^t?\d+$/i.test(word) ? Number(word.replace(/t/i, '')) : null))
  for (const [i, word] of words.entries()) {
    const term = terms[i] ?? null
    if (term === null && !blank.test(word)) return invalid('notTerm', { word: quoted(word) }, line)
    if (term === 0) return invalid('termZero', {}, line)
    if (term !== null && term > logLimits.term)
      return invalid('termTooHigh', { word: quoted(word), max: logLimits.term }, line)
  }
  const gap = terms.indexOf(null)
  if (gap === -1) return terms.filter((term) => term !== null)
  return { kind: 'impossible', reason: textFor('given.logs.gap', { line, index: gap + firstIndex }) }
}
