/**
 * Reads EDN into JSON values (https://github.com/edn-format/edn). Keywords and symbols become strings without the colon,
 * lists, vectors and sets become arrays, maps become objects whose keys are strings; a tag is dropped and its value kept.
 * Whole numbers beyond what JSON holds, ratios and the symbolic numbers (`##NaN`) become strings, so that two of them
 * never become one.
 */
import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../../core/base/json.ts'
import type { CatalogueText } from '../../../../../core/text/catalogue-text.ts'
import { locationIn, parseError, quoted, type TextRecord } from '../history-problem.ts'
import { nestingMax } from '../../../../../core/history/nesting.ts'

/** Returns all forms of the record, without the discarded ones. Throws a HistoryParseError. */
export function readEdn(record: TextRecord): Json[] {
  return new EdnReader(record).forms()
}

/** Returns the first form of a text and ignores the rest; undefined if there is none. Throws a HistoryParseError. */
export function readFirstEdn(record: TextRecord): Json | undefined {
  return new EdnReader(record).first()
}

const endOfForms = Symbol('closed')

/** From this length on, a substring keeps its whole source string alive in the JavaScript engine. */
const copyLengthMin = 13

const characters: { readonly [name: string]: string } = {
  newline: '\n',
  return: '\r',
  space: ' ',
  tab: '\t',
  formfeed: '\f',
  backspace: '\b',
}
const escapes: { readonly [char: string]: string } = {
  n: '\n',
  r: '\r',
  t: '\t',
  f: '\f',
  b: '\b',
  '"': '"',
  '\\': '\\',
}

/** 1 for each of the first 128 code units that ends a token. */
const isDelimiter = new Uint8Array(128)
for (const char of '()[]{}";, \t\n\v\f\r') isDelimiter[char.charCodeAt(0)] = 1

class EdnReader {
  readonly #record: TextRecord
  readonly #text: string
  #offset = 0
  #depth = 0

  constructor(record: TextRecord) {
    this.#record = record
    this.#text = record.text
  }

  forms(): Json[] {
    const forms: Json[] = []
    for (let form = this.#next(''); form !== endOfForms; form = this.#next('')) forms.push(form)
    return forms
  }

  first(): Json | undefined {
    const form = this.#next('')
    return form === endOfForms ? undefined : form
  }

  /** Returns the next form, or `endOfForms` at the closing bracket (at the end of the text if `closing` is ''). */
  #next(closing: string): Json | typeof endOfForms {
    const text = this.#text
    for (;;) {
      this.#skipBlanks()
      const start = this.#offset
      if (start >= text.length) {
        if (closing === '') return endOfForms
        throw this.#error(start, 'history.syntax.endOfText', 'history.expected.closingBracket', {
          bracket: closing,
        })
      }
      const char = text[start]!
      switch (char) {
        case '(':
          return this.#list(')')
        case '[':
          return this.#list(']')
        case '{':
          return this.#map()
        case '"':
          return this.#string()
        case '\\':
          return this.#character()
        case '^':
          // Skip the metadata and read the form that it annotates.
          this.#offset++
          this.#requiredForm('^')
          continue
        case '#': {
          const form = this.#dispatch()
          if (form === endOfForms) continue
          return form
        }
        case ')':
        case ']':
        case '}': {
          this.#offset++
          if (char === closing) return endOfForms
          const expected = closing === '' ? 'history.syntax.value' : 'history.expected.closingBracket'
          throw this.#error(start, 'text.indefinite', expected, { char, bracket: closing })
        }
        default:
          return this.#atom()
      }
    }
  }

  #list(closing: string): Json[] {
    this.#enter()
    const items: Json[] = []
    for (let item = this.#next(closing); item !== endOfForms; item = this.#next(closing)) items.push(item)
    this.#depth--
    // A copy has no spare capacity.
    return items.slice()
  }

  #map(): Json {
    this.#enter()
    const map: { [key: string]: Json } = {}
    for (;;) {
      const start = this.#offset
      const form = this.#next('}')
      if (form === endOfForms) break
      const key = typeof form === 'string' ? form : canonicalJson(form)
      if (map[key] !== undefined && Object.hasOwn(map, key))
        throw this.#error(start, 'history.found.duplicateKey', 'history.expected.distinctKeys', {
          key: quoted(key),
        })
      const value = this.#next('}')
      if (value === endOfForms)
        throw this.#error(start, 'history.found.keyWithoutValue', 'history.syntax.value', {
          key: quoted(key),
        })
      // Assigning to this name would change the object's prototype.
      if (key === '__proto__') Object.defineProperty(map, key, { value, enumerable: true })
      else map[key] = value
    }
    this.#depth--
    return map
  }

  /** Reads a form that begins with `#`. Returns `endOfForms` if it was a discarded form. */
  #dispatch(): Json | typeof endOfForms {
    const start = this.#offset
    const char = this.#text[start + 1]
    if (char === '{') {
      this.#offset++
      return this.#list('}')
    }
    if (char === '_') {
      this.#offset += 2
      this.#requiredForm('#_')
      return endOfForms
    }
    if (char === '"') {
      this.#offset++
      return this.#string()
    }
    this.#offset++
    const token = this.#takeToken()
    if (token.startsWith('#')) return `#${detachString(token)}`
    if (token === '') throw this.#error(start, 'history.found.loneHash', 'history.expected.ednDispatch')
    return this.#requiredForm(`#${token}`)
  }

  /**
   * Reads the form that must follow a prefix. Prefixes count as nesting, so that a long run of them cannot overflow the
   * stack.
   */
  #requiredForm(prefix: string): Json {
    const start = this.#offset - prefix.length
    if (++this.#depth > nestingMax) throw this.#nestingError()
    this.#skipBlanks()
    const char = this.#text[this.#offset]
    if (char === undefined || char === ')' || char === ']' || char === '}')
      throw this.#error(start, 'history.found.nothingAfter', 'history.syntax.value', {
        prefix: quoted(prefix),
      })
    const form = this.#next('')
    this.#depth--
    if (form === endOfForms)
      throw this.#error(start, 'history.found.nothingAfter', 'history.syntax.value', {
        prefix: quoted(prefix),
      })
    return form
  }

  #string(): string {
    const text = this.#text
    const start = ++this.#offset
    let parts = ''
    let from = start
    for (let offset = start; offset < text.length; offset++) {
      const code = text.charCodeAt(offset)
      if (code === 34) {
        this.#offset = offset + 1
        return detachString(parts + text.slice(from, offset))
      }
      if (code !== 92) continue
      parts += text.slice(from, offset)
      const char = text[++offset]
      if (char === 'u') {
        const digits = text.slice(offset + 1, offset + 5)
        if (!/^[0-9a-fA-F]{4}$/.test(digits))
          throw this.#error(offset, 'text.plain', 'history.expected.fourHexDigits', { text: `\\u${digits}` })
        parts += String.fromCharCode(parseInt(digits, 16))
        offset += 4
      } else {
        const decoded = char === undefined ? undefined : escapes[char]
        if (decoded === undefined)
          throw this.#error(offset, 'history.found.escape', 'history.expected.ednEscape', {
            char: char ?? '',
          })
        parts += decoded
      }
      from = offset + 1
    }
    throw this.#error(start - 1, 'history.found.unterminatedString', 'history.expected.closingQuote')
  }

  #character(): string {
    const start = ++this.#offset
    const first = this.#text[start]
    if (first === undefined)
      throw this.#error(start, 'history.syntax.endOfText', 'history.expected.character')
    this.#offset++
    const name = first + this.#takeToken()
    if (name.length === 1) return name
    const code = /^u([0-9a-fA-F]{4})$/.exec(name)?.[1]
    if (code !== undefined) return String.fromCharCode(parseInt(code, 16))
    const decoded = Object.hasOwn(characters, name) ? characters[name] : undefined
    // A surrogate pair is a single character too.
    if (decoded === undefined && [...name].length !== 1)
      throw this.#error(start, 'history.found.character', 'history.expected.ednCharacter', { name })
    return decoded ?? name
  }

  #atom(): Json {
    const start = this.#offset
    const token = this.#takeToken()
    const first = token.charCodeAt(0)
    if (first === 58) return detachString(token.slice(1))
    if (token === 'nil') return null
    if (token === 'true') return true
    if (token === 'false') return false
    const digit = first === 43 || first === 45 ? token.charCodeAt(1) : first
    if (!(digit >= 48 && digit <= 57)) return detachString(token)
    if (token.length < 10 && first !== 43) {
      // Nearly all numbers are short and whole.
      const value = Number(token)
      if (Number.isInteger(value) && !/[^\d-]/.test(token)) return value === 0 ? 0 : value
    }
    const value = numberOf(token)
    if (value === null)
      throw this.#error(start, 'text.plain', 'history.syntax.number', { text: quoted(token) })
    return value
  }

  #takeToken(): string {
    const text = this.#text
    const start = this.#offset
    let offset = start
    for (; offset < text.length; offset++) {
      const unit = text.charCodeAt(offset)
      if (unit < 128 ? isDelimiter[unit] === 1 : /\s/.test(text[offset]!)) break
    }
    this.#offset = offset
    return text.slice(start, offset)
  }

  #skipBlanks(): void {
    const text = this.#text
    for (; this.#offset < text.length; this.#offset++) {
      const code = text.charCodeAt(this.#offset)
      if (code === 59) {
        const end = text.indexOf('\n', this.#offset)
        this.#offset = end < 0 ? text.length - 1 : end
      } else if (code > 44 || (code > 32 && code < 44)) {
        if (code < 128 || !/\s/.test(text[this.#offset]!)) return
      }
    }
  }

  #enter(): void {
    if (++this.#depth > nestingMax) throw this.#nestingError()
    this.#offset++
  }

  #nestingError(): Error {
    return this.#error(this.#offset, 'history.found.nestedTooDeeply', 'history.expected.fewer', {
      nestingMax,
    })
  }

  #error(offset: number, found: string, expected: string, values?: CatalogueText['values']): Error {
    return parseError(locationIn(this.#record, offset), found, expected, values)
  }
}

/**
 * Parses integers, decimals (`M`) and hexadecimal numbers. A number that JSON cannot hold exactly stays text. Returns
 * null if the token is not a number.
 */
function numberOf(token: string): number | string | null {
  if (/^[+-]?\d+N?$/.test(token)) return parseInteger(token.replace(/^\+|N$/g, ''))
  if (/^[+-]?\d+(\.\d*)?([eE][+-]?\d+)?M?$/.test(token)) {
    const value = Number(token.replace('M', ''))
    return Number.isFinite(value) ? value : token
  }
  if (/^[+-]?\d+\/\d+$/.test(token)) return token
  return /^0[xX][0-9a-fA-F]+$/.test(token) ? parseInteger(token) : null
}

/** Returns a number if it is a safe integer, else the digits as text. */
export function parseInteger(digits: string): number | string {
  const value = Number(digits)
  if (!Number.isSafeInteger(value)) return digits
  return value === 0 ? 0 : value
}

/** Copies a substring, so that it no longer retains the text that it was sliced from. */
function detachString(text: string): string {
  return text.length < copyLengthMin ? text : (JSON.parse(JSON.stringify(text)) as string)
}
