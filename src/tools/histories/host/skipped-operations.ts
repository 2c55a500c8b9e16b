/** Finds skipped lines that a verdict may depend on, by the words that they share with the operations that were read. */
import { clientOf } from '../core/history/ambiguity/ambiguity.ts'
import { isKnownOperation } from '../core/history/mapping/standard-names.ts'
import { valueText } from '../../../core/history/value-text.ts'
import type { Verdict } from '../../../core/model/verdict.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Interpretation } from './interpretation.ts'

const textLengthMax = 120

/**
 * A line may be an operation if it names two of these: an operation, a process, a key and a value. A violation also
 * depends on any line that names a value which it takes for unwritten. Returns the first such line and their number.
 */
export function findSkippedOperation(
  verdict: Verdict,
  { recorded: { operations }, skipped, files, lines, givenMapping }: Interpretation,
): { place: CatalogueText; text: string; count: number } | null {
  if (givenMapping.lenient || skipped.every(({ length }) => length === 0)) return null
  const [names, processes, keys, values] = [
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
    new Set<string>(),
  ]
  const add = (set: Set<string>, text: string): void => void set.add(wordsOf(text).at(-1) ?? '')
  for (const { f, process, key, input, output } of operations) {
    add(names, f)
    add(processes, clientOf({ process }).replace(/^p(?=\d+$)/, ''))
    add(keys, valueText(key))
    add(values, valueText(input ?? output))
  }
  const unwritten =
    verdict.answer === 'illegal' && verdict.kind === 'unwritten-value' ? verdict.witness.operations : []
  const wanted = unwritten.flatMap((index) => wordsOf(valueText(operations[index]!.output)))
  const [firstLine, lastLine] = [
    lines.reduce((a, b) => Math.min(a, b)),
    lines.reduce((a, b) => Math.max(a, b)),
  ]
  const mayBeOperation = ({ text, line }: { text: string; line: number }): boolean => {
    const words = wordsOf(text)
    const nouns = words.filter((word) => processes.has(word) || keys.has(word) || values.has(word))
    const hasName = words.some((word) => names.has(word) || isKnownOperation(word))
    const kindCount = [processes, keys, values].filter((set) => nouns.some((word) => set.has(word))).length
    // Two bare numbers are as likely a count or a port.
    const hasTwoKinds = hasName ? kindCount > 0 : kindCount > 1 && nouns.some((word) => !/^\d+$/.test(word))
    // A title or a summary may well name an operation and a number.
    const isOutside = files.length === 1 && (line < firstLine || line > lastLine)
    return (isOutside ? hasName && kindCount > 1 : hasTwoKinds) || words.some((word) => wanted.includes(word))
  }
  const found = skipped.flatMap((own, part) => own.filter(mayBeOperation).map((line) => ({ ...line, part })))
  if (found.length === 0) return null
  const { line, text, part } = found[0]!
  const at = textFor('history.atLine', { line })
  return {
    place: files.length > 1 ? problemAt(files[part]!, at) : at,
    text: text.length > textLengthMax ? `${text.slice(0, textLengthMax)}…` : text,
    count: found.length,
  }
}

/** Dates, times of day and addresses stay whole, so that their digits are not taken for values. */
function wordsOf(text: string): string[] {
  return text.toLowerCase().match(/\d+(?:[-:./t]\d+)+|[\p{L}\d_]+/gu) ?? []
}
