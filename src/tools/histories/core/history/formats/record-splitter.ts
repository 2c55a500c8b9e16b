import type { Json } from '../../../../../core/base/json.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import {
  HistoryParseError,
  parseError,
  locationIn,
  recordLengthMax,
  type TextLocation,
  type TextRecord,
} from '../history-problem.ts'
import { nestingMax } from '../../../../../core/history/nesting.ts'
import { PlainEdnMap } from './plain-edn-map.ts'

const charCodes = {
  lineBreak: 10,
  quote: 34,
  hash: 35,
  comma: 44,
  semicolon: 59,
  backslash: 92,
  caret: 94,
  star: 42,
  slash: 47,
  brace: 123,
} as const

/** 1 for each code unit that is significant outside strings: brackets, quotes, blanks, comments and escapes. */
const isSignificant = new Uint8Array(128)
for (const char of '()[]{}";/\\, \t\n\v\f\r') isSignificant[char.charCodeAt(0)] = 1

/**
 * Splits a text stream into its top-level EDN or JSON values, whether consecutive or inside one list. It tracks
 * strings, comments, characters and depth, and leaves parsing a record to its reader. Throws a HistoryParseError if
 * brackets are unbalanced or too deep.
 */
export class RecordSplitter {
  readonly #isEdn: boolean
  readonly #onRecord: (record: TextRecord) => void
  readonly #onMap: (map: Json, location: TextLocation) => void
  readonly #fastPath = new PlainEdnMap()
  /** The state of the list that holds the records. While it is open, this holds its closing bracket and its start. */
  #list: 'undecided' | 'none' | 'ended' | { readonly closing: number; readonly location: TextLocation } =
    'undecided'
  /** Depth at which a record begins. */
  #recordDepth = 0
  #depth = 0
  #inString = false
  /** A JSON comment begins with `slash`; `star` is a block comment that may be about to end. */
  #comment: 'line' | 'slash' | 'block' | 'star' | null = null
  /** Whether the previous code unit was a backslash. */
  #escaped = false
  /** The start of the current record, and its text from earlier chunks. */
  #recordStart: TextLocation | null = null
  /** Whether the record began with a tag, so that whitespace does not end it. */
  #tagged = false
  #parts: string[] = []
  #length = 0
  #line = 1
  /** The offset of the current line's start relative to the current chunk, for computing columns. */
  #lineStart = 0

  /** `onMap` receives the EDN records that the fast path has already parsed. */
  constructor(
    dialect: 'edn' | 'json',
    onRecord: (record: TextRecord) => void,
    onMap: (map: Json, location: TextLocation) => void,
  ) {
    this.#onMap = onMap
    this.#isEdn = dialect === 'edn'
    this.#onRecord = onRecord
  }

  push(text: string): void {
    let from = 0
    for (let offset = 0; offset < text.length; offset++) {
      const unit = text.charCodeAt(offset)
      if (unit === charCodes.lineBreak) {
        this.#line++
        this.#lineStart = offset + 1
      }
      if (this.#comment !== null) {
        this.#followComment(unit, offset)
        continue
      }
      if (this.#escaped) {
        this.#escaped = false
        continue
      }
      if (this.#inString) {
        if (unit === charCodes.quote) this.#inString = false
        else if (unit === charCodes.backslash) this.#escaped = true
        continue
      }
      const wasInRecord = this.#recordStart !== null
      // The common case: an ordinary character inside a record.
      if (wasInRecord && (unit >= 128 || isSignificant[unit] === 0)) continue
      if (!wasInRecord && unit === charCodes.brace && this.#tryFastPath(text, offset)) {
        offset = this.#fastPath.end - 1
        continue
      }
      const ends = this.#scan(unit, offset)
      if (!wasInRecord && this.#recordStart !== null) from = offset
      if (ends === 'before') this.#finish(text.slice(from, offset))
      else if (ends === 'after') this.#finish(text.slice(from, offset + 1))
      // The bracket that ended a bare word may end the list, too.
      if (ends === 'before' && isClosing(unit)) this.#scan(unit, offset)
    }
    this.#buffer(from === 0 ? text : text.slice(from))
    this.#lineStart -= text.length
  }

  /** Ends the text, emitting a final bare word. Returns the start of an unfinished record or list, or null. */
  end(): TextLocation | null {
    if (this.#recordStart !== null && (this.#inString || this.#depth > this.#recordDepth || this.#tagged))
      return this.#recordStart
    if (this.#recordStart !== null) this.#finish('')
    if (this.#comment === 'block' || this.#comment === 'star') return this.#location(0)
    return typeof this.#list === 'object' ? this.#list.location : null
  }

  /** Examines one code unit outside strings and comments: whether the current record ends before or after it. */
  #scan(unit: number, offset: number): 'before' | 'after' | null {
    if (isBlank(unit))
      return this.#recordStart !== null && this.#depth === this.#recordDepth && !this.#tagged
        ? 'before'
        : null
    if (unit === (this.#isEdn ? charCodes.semicolon : charCodes.slash)) {
      this.#comment = this.#isEdn ? 'line' : 'slash'
      return null
    }
    if (isOpening(unit)) return this.#open(unit, offset)
    if (isClosing(unit)) return this.#close(unit, offset)
    this.#begin(unit, offset)
    if (unit === charCodes.quote) this.#inString = true
    else if (unit === charCodes.backslash && this.#isEdn) this.#escaped = true
    return null
  }

  #tryFastPath(text: string, offset: number): boolean {
    const map = this.#isEdn && this.#list !== 'ended' ? this.#fastPath.read(text, offset) : undefined
    if (map === undefined) return false
    if (this.#list === 'undecided') this.#list = 'none'
    this.#onMap(map, this.#location(offset))
    return true
  }

  #followComment(unit: number, offset: number): void {
    if (this.#comment === 'line') this.#comment = unit === charCodes.lineBreak ? null : 'line'
    else if (this.#comment === 'star' && unit === charCodes.slash) this.#comment = null
    else if (this.#comment !== 'slash') this.#comment = unit === charCodes.star ? 'star' : 'block'
    else if (unit === charCodes.slash || unit === charCodes.star)
      this.#comment = unit === charCodes.slash ? 'line' : 'block'
    else
      throw new HistoryParseError(
        { line: this.#line, column: Math.max(1, offset - this.#lineStart) },
        '/',
        textFor('history.syntax.value'),
      )
  }

  #open(unit: number, offset: number): null {
    // A leading `(` or `[` opens the list of records; a leading `{` opens a record.
    if (this.#list === 'undecided' && this.#recordStart === null && unit !== charCodes.brace) {
      this.#list = { closing: unit === 40 ? 41 : 93, location: this.#location(offset) }
      this.#recordDepth = 1
      this.#depth = 1
      return null
    }
    this.#begin(unit, offset)
    if (++this.#depth > this.#recordDepth + nestingMax)
      throw parseError(this.#location(offset), 'history.found.nestedTooDeeply', 'history.expected.fewer', {
        nestingMax,
      })
    return null
  }

  #close(unit: number, offset: number): 'before' | 'after' | null {
    if (this.#depth > this.#recordDepth) return --this.#depth === this.#recordDepth ? 'after' : null
    if (this.#recordStart !== null) return 'before'
    if (typeof this.#list !== 'object' || this.#list.closing !== unit)
      throw parseError(this.#location(offset), 'text.indefinite', 'history.syntax.record', {
        char: String.fromCharCode(unit),
      })
    this.#list = 'ended'
    this.#recordDepth = 0
    this.#depth = 0
    return null
  }

  #begin(unit: number, offset: number): void {
    if (this.#recordStart !== null) return
    if (this.#list === 'ended')
      throw parseError(
        this.#location(offset),
        'history.found.trailingText',
        'history.expected.endAfterRecords',
      )
    if (this.#list === 'undecided') this.#list = 'none'
    this.#recordStart = this.#location(offset)
    this.#tagged = this.#isEdn && (unit === charCodes.hash || unit === charCodes.caret)
  }

  #finish(last: string): void {
    const { line, column } = this.#recordStart!
    const record = { text: this.#parts.length === 0 ? last : this.#parts.join('') + last, line, column }
    this.#recordStart = null
    this.#tagged = false
    this.#parts = []
    this.#length = 0
    this.#onRecord(record)
  }

  #buffer(rest: string): void {
    if (this.#recordStart === null) return
    this.#parts.push(rest)
    this.#length += rest.length
    if (this.#length > recordLengthMax)
      throw parseError(this.#recordStart, 'history.found.overlongRecord', 'history.expected.shorterRecord', {
        recordLengthMax,
      })
  }

  #location(offset: number): TextLocation {
    return { line: this.#line, column: offset - this.#lineStart + 1 }
  }
}

/** Returns the start location of each item of the list `name` in a JSON document. */
export function itemLocations(document: TextRecord, name: string): TextLocation[] {
  const { text } = document
  const label = JSON.stringify(name)
  let offset = text.indexOf(label)
  while (offset >= 0 && !/^\s*:\s*\[/.test(text.slice(offset + label.length, offset + label.length + 200)))
    offset = text.indexOf(label, offset + 1)
  if (offset < 0) return []
  const from = text.indexOf('[', offset + label.length)
  const start = locationIn(document, from)
  const locations: TextLocation[] = []
  const onRecord = ({ line, column }: TextLocation): void =>
    void locations.push({
      line: start.line + line - 1,
      column: line === 1 ? start.column + column - 1 : column,
    })
  try {
    new RecordSplitter('json', onRecord, () => undefined).push(text.slice(from))
  } catch (error) {
    // A parse error is expected, because the rest of the document follows the list.
    if (!(error instanceof HistoryParseError)) throw error
  }
  return locations
}

function isBlank(unit: number): boolean {
  return unit === 32 || (unit >= 9 && unit <= 13) || unit === charCodes.comma
}

function isOpening(unit: number): boolean {
  return unit === 40 || unit === 91 || unit === 123
}

function isClosing(unit: number): boolean {
  return unit === 41 || unit === 93 || unit === 125
}
