import {
  problemText,
  type HistoryProblem,
} from '../../../../../src/tools/histories/core/history/history-problem.ts'
import {
  HistoryReader,
  type HistoryReaderOptions,
  type HistoryReadResult,
} from '../../../../../src/tools/histories/core/history/history-reader.ts'
import { formatText } from '../../../../../src/core/text/format.ts'
import { textParsers } from '../../../../../src/tools/histories/host/text-parsers.ts'

export const defaultReaderOptions: HistoryReaderOptions = {
  format: 'auto',
  keyed: 'auto',
  lenient: false,
  order: 'auto',
  map: {},
  parsers: textParsers,
}

/** Parses a text in chunks of `chunkLength` characters and returns the history or the parse error. */
export function readText(
  text: string,
  options: Partial<HistoryReaderOptions> = {},
  chunkLength = 1 << 16,
): HistoryReadResult | HistoryProblem {
  const reader = new HistoryReader({ ...defaultReaderOptions, ...options })
  for (let at = 0; at < text.length; at += chunkLength) reader.push(text.slice(at, at + chunkLength))
  const result = reader.end()
  return reader.departsFromDefinition
    ? readText(text, { ...options, hasOwnFormat: true }, chunkLength)
    : result
}

/** Parses a valid history. Throws on a parse error. */
export function parseHistory(text: string, options?: Partial<HistoryReaderOptions>): HistoryReadResult {
  const result = readText(text, options)
  if ('history' in result) return result
  throw new Error(formatText(problemText(result), 'en'))
}

/** Parses a text and formats its operations as `process f key input -> output [call, return] outcome`. */
export function operationLines(text: string, options?: Partial<HistoryReaderOptions>): string[] {
  return parseHistory(text, options).history.operations.map(
    ({ process, f, key, input, output, outputKnown, call, return: end, outcome }) =>
      `${process} ${f} ${JSON.stringify(key)} ${JSON.stringify(input)} -> ${outputKnown ? JSON.stringify(output) : '?'} [${call}, ${end}] ${outcome}`,
  )
}

/** Returns the parse error of an invalid text as `line:column found, expected`. */
export function parseErrorOf(text: string, options?: Partial<HistoryReaderOptions>): string {
  const result = readText(text, options)
  if ('history' in result) return `no problem in ${result.history.operations.length} operations`
  return formatParseError(result)
}

export function formatParseError(error: HistoryProblem): string {
  return formatText(problemText(error), 'en').replace(/^line (\d+), column (\d+): found (.*)\.$/s, '$1:$2 $3')
}
