/**
 * Formats texts. Messages are in ICU MessageFormat. A plain `{argument}` is printed exactly as it was given; only an
 * argument that its message declares with one of `argumentTypes` is interpreted.
 */
import { parse, type Select, type Token } from '@messageformat/parser'
import { unreachable } from '../base/unreachable.ts'
import { argumentTypes, timeDigitsOf } from './argument-types.ts'
import { messageOf } from './catalogue.ts'
import type { Language } from './language.ts'
import { literalText, textFor, type CatalogueText } from './catalogue-text.ts'

/** How a text fits its surroundings. Case and punctuation change only in the catalogue's text, never in a value. */
export interface TextStyle {
  /** Times to the millisecond, or finer if that would make two of them equal, and long durations in seconds. */
  readonly shortTimes?: true
  /** Words an argument of type `time` in place of its seconds, unless it returns null. */
  readonly nameTime?: (timeUs: number) => CatalogueText | null
  readonly initial?: 'upper' | 'lower'
  /** Whether the text ends with a full stop. If omitted, the message's own ending is kept. */
  readonly fullStop?: boolean
  /** Applied to every value, but not to the line breaks of an argument of type `lines`. */
  readonly escape?: (value: string) => string
}

/** A run of the output, which comes either from a message or from a value. */
interface Part {
  readonly text: string
  readonly isValue: boolean
}

interface Context {
  readonly language: Language
  readonly timeDigits: number | null
  readonly nameTime?: TextStyle['nameTime']
}

export function formatText(text: CatalogueText, language: Language, style: TextStyle = {}): string {
  const timeDigits = style.shortTimes === true ? timeDigitsOf(text) : null
  const parts = styled(partsOf(text, { language, timeDigits, nameTime: style.nameTime }), style, language)
  const { escape } = style
  if (escape === undefined) return joined(parts)
  return joined(parts.map((part) => (part.isValue ? { ...part, text: escape(part.text) } : part)))
}

/** The text of a key whose message has no arguments. */
export function formatKey(key: string, language: Language): string {
  return formatText(textFor(key), language)
}

function partsOf({ key, values }: CatalogueText, context: Context): Part[] {
  const text = literalText(key)
  if (text !== null) return [{ text, isValue: true }]
  const message = messageOf(key, context.language)
  if (message === undefined) return unknownParts({ key, values }, context)
  return tokensOf(message).flatMap((token) => tokenParts(token, values, context))
}

const parsed = new Map<string, readonly Token[]>()

function tokensOf(message: string): readonly Token[] {
  // Without `getOrInsertComputed`, because this module also tells a browser that it lacks that method.
  const tokens = parsed.get(message) ?? parse(message)
  parsed.set(message, tokens)
  return tokens
}

/** `count` is the number that `#` stands for inside a plural. An argument without a value stays visible. */
function tokenParts(token: Token, values: CatalogueText['values'], context: Context, count = '#'): Part[] {
  if (token.type === 'content') return [{ text: token.value, isValue: false }]
  if (token.type === 'octothorpe') return [{ text: count, isValue: true }]
  const value = Object.hasOwn(values, token.arg) ? values[token.arg] : undefined
  switch (token.type) {
    case 'argument':
      return valueParts(value ?? `{${token.arg}}`, context)
    case 'function': {
      if (value === undefined) return valueParts(`{${token.arg}}`, context)
      if (token.key === 'clause') return withoutFullStop(valueParts(value, context))
      if (token.key === 'sentence')
        return styled(valueParts(value, context), { initial: 'upper', fullStop: true }, context.language)
      if (token.key === 'lines') return valueParts(value, context).flatMap(lineParts)
      if (token.key === 'time' && typeof value === 'string' && value.endsWith(' s')) {
        const name = context.nameTime?.(Math.round(Number.parseFloat(value) * 1_000_000)) ?? null
        if (name !== null) return partsOf(name, context)
      }
      const interpret = typeof value === 'object' ? undefined : argumentTypes[token.key]
      return valueParts(interpret?.(`${value as string}`, context.timeDigits) ?? value, context)
    }
    case 'plural':
    case 'select':
    case 'selectordinal': {
      const shown = typeof value === 'number' ? String(value - (token.pluralOffset ?? 0)) : count
      return caseOf(token, value, context.language).flatMap((item) =>
        tokenParts(item, values, context, shown),
      )
    }
    default:
      return unreachable(token)
  }
}

function valueParts(value: CatalogueText['values'][string], context: Context): Part[] {
  return typeof value === 'object' ? partsOf(value, context) : [{ text: String(value), isValue: true }]
}

function lineParts({ text, isValue }: Part): Part[] {
  return text.split(/(\n)/).map((piece) => ({ text: piece, isValue: isValue && piece !== '\n' }))
}

function caseOf(select: Select, value: unknown, language: Language): readonly Token[] {
  const named = (key: unknown): Token[] | undefined => select.cases.find((item) => item.key === key)?.tokens
  if (select.type === 'select') return named(value) ?? named('other') ?? []
  if (typeof value !== 'number') return named('other') ?? []
  const category = pluralRules(language, select.type).select(value - (select.pluralOffset ?? 0))
  return named(`=${value}`) ?? named(category) ?? named('other') ?? []
}

const rules = new Map<string, Intl.PluralRules>()

function pluralRules(language: Language, kind: 'plural' | 'selectordinal'): Intl.PluralRules {
  const id = `${language} ${kind}`
  const known =
    rules.get(id) ?? new Intl.PluralRules(language, { type: kind === 'plural' ? 'cardinal' : 'ordinal' })
  rules.set(id, known)
  return known
}

/** A stored text whose key no longer exists keeps its values: in its placeholders if it has any, else after it. */
function unknownParts({ key, values }: CatalogueText, context: Context): Part[] {
  const pieces = key.split(/\{(\w+)\}/)
  const parts = pieces.flatMap((piece, index) => {
    if (index % 2 === 0) return valueParts(piece, context)
    return valueParts(Object.hasOwn(values, piece) ? values[piece]! : `{${piece}}`, context)
  })
  const others = Object.entries(values)
    .filter(([name]) => !key.includes(`{${name}}`))
    .map(([name, value]) => `${name}: ${joined(valueParts(value, context))}`)
  return others.length === 0 ? parts : [...parts, { text: ` (${others.join(', ')})`, isValue: true }]
}

function styled(given: readonly Part[], { initial, fullStop }: TextStyle, language: Language): Part[] {
  const parts = fullStop === false ? withoutFullStop(given) : given.filter(({ text }) => text !== '')
  const [first] = parts
  if (initial !== undefined && first?.isValue === false) {
    const letter = first.text.charAt(0)
    const text = (initial === 'upper' ? letter.toUpperCase() : letter.toLowerCase()) + first.text.slice(1)
    parts[0] = { text, isValue: false }
  }
  if (fullStop === true && !/[.。?？!！]$/.test(parts.at(-1)?.text ?? ''))
    parts.push(...partsOf(textFor('text.fullStop'), { language, timeDigits: null }))
  return parts
}

function withoutFullStop(given: readonly Part[]): Part[] {
  const parts = given.filter(({ text }) => text !== '')
  const last = parts.at(-1)
  return last?.isValue === false ? parts.with(-1, { ...last, text: last.text.replace(/[.。]$/, '') }) : parts
}

/**
 * Joins the parts. Chinese messages put spaces around values, and such a space is removed if it falls between two
 * Chinese characters, also if quotation marks stand between them.
 */
function joined(given: readonly Part[]): string {
  const parts = given.filter(({ text }) => text !== '')
  return parts.reduce((whole, { text, isValue }, index) => {
    if (isValue) return whole + text
    const next = parts[index + 1]?.text ?? ''
    const opened = text.startsWith(' ') && areHan(whole, text.slice(1) + next) ? text.slice(1) : text
    const before = whole + opened.slice(0, -1)
    return opened.endsWith(' ') && areHan(before, next) ? before : whole + opened
  }, '')
}

function areHan(left: string, right: string): boolean {
  const opensChinese = right.startsWith('“') || (right > '\u2e7f' && /^\p{Script=Han}/u.test(right))
  return opensChinese && /[\p{Script=Han}）”]$/u.test(left.slice(-2))
}
