/** Reads the request that a user has typed. No word is dropped: each becomes a field, or the request is refused. */
import type { Json } from '../../base/json.ts'
import { unreachable } from '../../base/unreachable.ts'
import { accountIndex, defaultAccountCount } from '../../model/clients/bank.ts'
import { isTransactional, keyLengthMax, type Operation, type TransactionStep } from '../../model/operation.ts'
import { readNumber } from '../../model/settings/typed-number.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import {
  callSyntax,
  formsOf,
  syntaxOf,
  type ArgumentKind,
  type RequestContext,
  type RequestForm,
} from './forms.ts'
import { folded, keyOfWord, splitOutsideQuotes, valueOfWord, withoutPunctuation } from './words.ts'

type Refusal = { readonly problem: CatalogueText }
export type RequestReading = { readonly operation: Operation } | Refusal

const spaces = /(?:(?<=\S)[,，])?[\s→]+/g
const spacesOrPunctuation = /\s*(?:[=＝,，;；→]|[-－][>＞])\s*|\s+/g

/** The notation of On disk, `x:3→5`, `x=5` and `s+7`, and that of a call, `write(x, 5)`. */
const notations: readonly (readonly [pattern: RegExp, words: string])[] = [
  [/^([^\s(（=＝]+)\s*[(（](.*)[)）]$/, '$1 $2'],
  [/^([^\s:：=＝]+)[:：](.+(?:→|[-－][>＞]).+)$/, 'cas $1 $2'],
  [/^([^\s+＋=＝]+)\s*[+＋][=＝]?(.+)$/, 'add $1 $2'],
  [/^("[^"]*"|[^\s=＝]*[\p{L}\p{N}_])\s*[:：]?[=＝](.*)$/u, 'write $1=$2'],
]

export function readRequest(typed: string, context: RequestContext): RequestReading {
  const text = typed.trim()
  if (text === '') return refusal('empty')
  if (context.kind === 'custom') return readCall(text, context)
  if (!isTransactional(context.kind)) return readOperation(text, context)
  // A value may contain a semicolon or a comma, so these separate steps only if nothing else fits.
  const readings = [/·/g, /[·;；]/g, /[·;；,，]/g].map((separator) =>
    readTransaction(splitOutsideQuotes(text, separator), context),
  )
  return readings.find((reading) => 'operation' in reading) ?? readings[1]!
}

function readOperation(text: string, context: RequestContext): RequestReading {
  const forms = formsOf(context)
  const statement = text.replace(/\s*[;；]$/, '')
  const notation = notations.find(([pattern]) => pattern.test(statement))
  const expanded = notation === undefined ? statement : statement.replace(...notation).trim()
  // Spaces are tried first, so that the value of `write x a=b` keeps its punctuation.
  const splittings = [splitOutsideQuotes(text, spaces), splitOutsideQuotes(expanded, spacesOrPunctuation)]
  // `w = 1` and `set x= 1` are assignments, not writes to the keys `=` and `x=`.
  if (/[=＝]$/.test(splittings[0]![1] ?? '')) splittings.reverse()
  let refused = unknownVerb(
    text.split(spaces)[0]!,
    forms.map(({ f }) => f.replace(/-.*/, '')),
  )
  for (const [verb = '', ...rest] of splittings) {
    const form = forms.find(({ f, aliases }) => [f, ...aliases].includes(folded(verb)))
    if (form === undefined) continue
    // `set x=two words` is an assignment. Only after the operation's own name may a bare key contain `=`.
    if (verb !== form.f && verb !== form.f[0] && /^[\p{L}\p{N}_]+[=＝]/u.test(rest[0] ?? '')) continue
    const words = argumentWords(form, rest, context)
    const kinds = Object.values(form.fields)
    if (words.length === kinds.length && !words.includes('')) return operationOf(form, words, context)
    const surplus = kinds.includes('value') ? 'unquoted' : 'surplus'
    refused = refusal(words.length > kinds.length ? surplus : 'incomplete', { syntax: syntaxOf(form) })
  }
  return refused
}

/** Removes the words that belong to the verb, and supplies the step of an increment. */
function argumentWords({ f }: RequestForm, words: string[], context: RequestContext): string[] {
  const [first = '', second = ''] = words.map((word) => folded(withoutPunctuation(word)))
  if (f === 'increment')
    return words.length === 1 ? [...words, '1'] : second === 'by' ? words.toSpliced(1, 1) : words
  // A bank reads all of its balances at once.
  if (f === 'read-balances' && (first === 'balances' || isAccount(first, context))) return words.slice(1)
  return f === 'read-members' && first === 'members' ? words.slice(1) : words
}

function operationOf({ f, fields }: RequestForm, words: string[], context: RequestContext): RequestReading {
  const read = readFields(fields, words, context)
  if ('problem' in read) return read
  return { operation: { f, ...read.values, ...(f === 'put' && { context: null, over: [] }) } as Operation }
}

function readFields(
  fields: RequestForm['fields'],
  words: readonly string[],
  context: RequestContext,
): { readonly values: { readonly [name: string]: Json } } | Refusal {
  const values: [string, Json][] = []
  for (const [index, [name, kind]] of Object.entries(fields).entries()) {
    const word = words[index]!
    const value = readArgument(kind, word, context)
    if (value === undefined)
      return refusal(kind, { word, last: `a${context.accounts ?? defaultAccountCount}` })
    values.push([name, value])
  }
  return { values: Object.fromEntries(values) }
}

function readArgument(kind: ArgumentKind, word: string, context: RequestContext): Json | undefined {
  const key = keyOfWord(word)
  const number = readNumber(withoutPunctuation(word)) ?? undefined
  const wholeFrom = (min: number): number | undefined =>
    Number.isSafeInteger(number) && number! >= min ? number : undefined
  switch (kind) {
    case 'key':
      return key !== '' && key.length <= keyLengthMax ? key : undefined
    case 'value':
      return valueOfWord(word)
    case 'number':
      return number
    case 'whole':
      return wholeFrom(0)
    case 'amount':
      return wholeFrom(1)
    case 'account':
      return isAccount(folded(key), context) ? folded(key) : undefined
    default:
      return unreachable(kind)
  }
}

function isAccount(name: string, { accounts = defaultAccountCount }: RequestContext): boolean {
  return accountIndex(name, accounts) !== -1
}

function readTransaction(texts: readonly string[], context: RequestContext): RequestReading {
  const steps: TransactionStep[] = []
  for (const text of texts.map((step) => step.trim()).filter(Boolean)) {
    const reading = readOperation(text, context)
    if ('problem' in reading) return reading
    const step = reading.operation as Operation & { f: 'read' | 'write' | 'append' }
    if (step.f === 'read') steps.push(['r', step.key, null])
    else if (step.value === null) return refusal('nullWritten')
    else steps.push([step.f === 'write' ? 'w' : 'append', step.key, step.value])
  }
  return steps.length === 0 ? refusal('empty') : { operation: { f: 'txn', steps } }
}

/** `put key="a" value=5`, with exactly the declared arguments, or `put a 5`, in their order. */
function readCall(text: string, context: RequestContext): RequestReading {
  const { shapes = {} } = context
  const [verb = '', ...positional] = splitOutsideQuotes(text, spaces)
  const name = declaredName(verb, Object.keys(shapes))
  if (name === undefined) return unknownVerb(verb, Object.keys(shapes))
  const { args, readOnly } = shapes[name]!
  const declared = Object.keys(args)
  const [head, ...named] = splitOutsideQuotes(text, /\s+(?=[\wＡ-Ｚａ-ｚ０-９＿]+\s*[=＝])/g)
  const pairs = named.map((pair) => pair.split(/\s*[=＝]\s*(.*)/s) as [string, string])
  const [names, words] =
    head === verb
      ? [pairs.map(([argument]) => declaredName(argument, declared)), pairs.map(([, word]) => word)]
      : [named.length === 0 ? declared : [], positional]
  if (words.length !== declared.length || !declared.every((argument) => names.includes(argument)))
    return refusal('arguments', { syntax: callSyntax(name, shapes) })
  const read = readFields(Object.fromEntries(names.map((argument) => [argument!, 'value'])), words, context)
  if ('problem' in read) return read
  return { operation: { f: 'call', name, args: read.values, ...(readOnly && { readOnly }) } }
}

/** Letter case matters only between names that differ in nothing else. */
function declaredName(word: string, names: readonly string[]): string | undefined {
  const similar = names.filter((name) => folded(name) === folded(word))
  return similar.length === 1 ? similar[0] : similar.find((name) => name === word)
}

function unknownVerb(word: string, verbs: readonly string[]): Refusal {
  return refusal('verb', { word, verbs: verbs.join(', ') })
}

function refusal(reason: string, values: CatalogueText['values'] = {}): Refusal {
  return { problem: textFor(`request.problem.${reason}`, values) }
}
