/** The CSV and JSON parsers that the history readers of the core work with. */
import { printParseErrorCode, visit } from 'jsonc-parser'
import Papa from 'papaparse'
import type { Json } from '../../../core/base/json.ts'
import { parseInteger } from '../core/history/formats/edn-reader.ts'
import { nestingMax } from '../../../core/history/nesting.ts'
import type { TextParsers } from '../core/history/formats/text-parsers.ts'
import { HistoryParseError, locationIn, quoted, type TextRecord } from '../core/history/history-problem.ts'
import type { Members } from '../core/history/mapping/record-fields.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'

export const textParsers: TextParsers = { json: parseJsonRecord, csvRow: parseCsvRow }

function parseCsvRow(text: string, delimiter: string): ReturnType<TextParsers['csvRow']> {
  const parser = new Papa.Parser({ delimiter, newline: '\n' })
  const { data, errors } = parser.parse(text.replace(/" +$/, '"'), 0, false) as Papa.ParseResult<string[]>
  if (errors.length === 0) return data[0] ?? []
  return errors.some(({ code }) => code === 'InvalidQuotes') ? 'malformed' : 'unclosed'
}

/**
 * Uses `JSON.parse` where it is safe, because it is several times faster. It rounds long integers, hides duplicate
 * keys, rejects comments and reports no position, so other input goes to the slow parser.
 */
function parseJsonRecord(record: TextRecord): Json | undefined {
  const { text } = record
  if (text.length <= 2 * nestingMax || hasFewBrackets(text)) {
    try {
      const value = JSON.parse(text) as Json
      // Every key ends in a quote and a colon, so equal counts rule out a duplicate.
      const count = keyCountOf(value)
      if (count === colonCountOf(text) || count === (text.match(/"\s*:/g)?.length ?? 0)) return value
    } catch {
      // Parsed again below.
    }
  }
  return jsonWithComments(record)
}

/** NaN if the value has a number that `JSON.parse` may have rounded. */
function keyCountOf(value: Json): number {
  if (typeof value === 'number') return Math.abs(value) > Number.MAX_SAFE_INTEGER ? NaN : 0
  if (typeof value !== 'object' || value === null) return 0
  let count = 0
  if (Array.isArray(value)) for (const item of value as readonly Json[]) count += keyCountOf(item)
  else for (const name in value as Members) count += 1 + keyCountOf((value as Members)[name]!)
  return count
}

function colonCountOf(text: string): number {
  let count = 0
  for (let offset = text.indexOf(':'); offset >= 0; offset = text.indexOf(':', offset + 1)) count++
  return count
}

function hasFewBrackets(text: string): boolean {
  let count = 0
  for (let index = 0; index < text.length; index++) {
    const unit = text.charCodeAt(index)
    if ((unit === 91 || unit === 123) && ++count > nestingMax) return false
  }
  return true
}

function jsonWithComments(record: TextRecord): Json | undefined {
  /** The items of every open list; of an open object, names and values in turn. */
  const stack: Json[][] = [[]]
  /** The keys of every open object. */
  const keys: Set<string>[] = []
  const add = (value: Json): void => void stack.at(-1)!.push(value)
  const enter = (offset: number): void => {
    if (stack.push([]) > nestingMax + 1)
      throw new HistoryParseError(
        locationIn(record, offset),
        textFor('history.found.nestedTooDeeply', { nestingMax }),
        textFor('history.expected.fewer'),
      )
  }
  visit(
    record.text,
    {
      onObjectBegin(offset) {
        enter(offset)
        keys.push(new Set())
      },
      onArrayBegin: enter,
      onObjectProperty(key, offset) {
        if (keys.at(-1)!.has(key))
          throw new HistoryParseError(
            locationIn(record, offset),
            textFor('history.found.duplicateKey', { key: quoted(key) }),
            textFor('history.expected.distinctKeys'),
          )
        keys.at(-1)!.add(key)
        add(key)
      },
      onObjectEnd() {
        keys.pop()
        add(objectOf(stack.pop()!))
      },
      onArrayEnd: () => add(stack.pop()!),
      onLiteralValue(value: Json, offset, length) {
        const token = typeof value === 'number' ? record.text.slice(offset, offset + length) : null
        add(
          token === null
            ? value
            : /^-?\d+$/.test(token)
              ? parseInteger(token)
              : Number.isFinite(value)
                ? value
                : token,
        )
      },
      onError(code, offset) {
        const rest = record.text.slice(offset, offset + 20).split('\n')[0]!
        const found = rest.trim() === '' ? textFor('history.syntax.endOfText') : quoted(rest)
        throw new HistoryParseError(locationIn(record, offset), found, expectation(printParseErrorCode(code)))
      },
    },
    { allowTrailingComma: true, allowEmptyContent: true },
  )
  return stack[0]![0]
}

function objectOf(items: readonly Json[]): Json {
  const members: [string, Json][] = []
  for (let index = 0; index < items.length; index += 2)
    members.push([items[index] as string, items[index + 1]!])
  return Object.fromEntries(members)
}

function expectation(error: ReturnType<typeof printParseErrorCode>): CatalogueText {
  const expected: { readonly [name in typeof error]?: CatalogueText } = {
    PropertyNameExpected: textFor('history.expected.quotedName'),
    ColonExpected: textFor('input.colon'),
    CommaExpected: textFor('input.comma'),
    CloseBraceExpected: textFor('history.expected.closingBracket', { bracket: '}' }),
    CloseBracketExpected: textFor('history.expected.closingBracket', { bracket: ']' }),
    EndOfFileExpected: textFor('history.syntax.endOfRecord'),
    UnexpectedEndOfComment: textFor('history.expected.closingBracket', { bracket: '*/' }),
    UnexpectedEndOfString: textFor('history.expected.closingQuote'),
    ValueExpected: textFor('history.syntax.value'),
  }
  return expected[error] ?? textFor('history.expected.validJson')
}
