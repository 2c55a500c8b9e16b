/**
 * The types that a message can declare for an argument, as in `{reason, key}`. Traces and run files hold such values
 * as plain strings, and a run's fingerprint covers them, so the type is in the message and not in the value.
 */
import { hasMessage } from './catalogue.ts'
import { textFor, type CatalogueText } from './catalogue-text.ts'

/** Converts a value to the text to print. `digits` is the precision of seconds under the style `shortTimes`, else null. */
type ArgumentType = (value: string, digits: number | null) => string | CatalogueText

/**
 * The formatter adds `clause`, a text without its full stop, `sentence`, a text with a capital and a full stop, and
 * `lines`, which keeps its line breaks.
 */
export const argumentTypes: { readonly [name: string]: ArgumentType } = {
  /** A catalogue key, or a `literal`. */
  key: (value) => textFor(value),
  /** A time in a history, from `timeText`: `1.250000 s`, or `entry 12` if the history has no clock. */
  time(value, digits) {
    const number = /^entry (\d+)$/.exec(value)?.[1]
    if (number !== undefined) return textFor('text.entry', { number })
    if (!exactTime.test(value)) return value
    const seconds = digits === null ? value.slice(0, -2) : Number.parseFloat(value).toFixed(digits)
    return textFor('text.seconds', { value: seconds })
  },
  /** Milliseconds, printed with their unit. */
  duration: (value, digits) =>
    digits !== null && /^\d{4,}$/.test(value)
      ? textFor('text.seconds', { value: Number((Number(value) / 1000).toPrecision(2)) })
      : textFor('text.milliseconds', { value }),
  /** The id of an isolation level. The common levels have a translated name. */
  level: (value) => (hasMessage(`isolation.level.${value}`) ? textFor(`isolation.level.${value}`) : value),
  /** A node's or a client's words for why a request failed. Those of the built-in protocols are translated. */
  failure: (value) => (hasMessage(`trace.failure.${value}`) ? textFor(`trace.failure.${value}`) : value),
  /** Transaction ids. */
  txid: txidText,
  /** The name of a checked object, from `objectName`. Counters are named c1, c2, … like clients, and get a label. */
  object(value) {
    if (unnamedObject.test(value)) return textFor(value)
    const number = /^c\d+$/.test(value) ? value : numberedObject.exec(value)?.[1]
    return number === undefined ? value : textFor('text.key', { number })
  },
  /** An operation of a workload, from `operationText`, with the same label. */
  operation: (value) => value.replace(/^(read|increment) (?=c\d+\b)/, '$1 key '),
}

const exactTime = /^-?\d+\.\d{6} s$/

/** The fewest decimals, from three, with which the different times in a text stay different. */
export function timeDigitsOf(text: CatalogueText): number {
  const timesIn = ({ values }: CatalogueText): number[] =>
    Object.values(values).flatMap((value) => {
      if (typeof value === 'object') return timesIn(value)
      return typeof value === 'string' && exactTime.test(value) ? Number.parseFloat(value) : []
    })
  const times = [...new Set(timesIn(text))]
  const isEnough = (digits: number): boolean =>
    new Set(times.map((time) => time.toFixed(digits))).size === times.length
  return [3, 4, 5].find(isEnough) ?? 6
}

/** The catalogue keys that stand for the only object of a history without keys. */
const unnamedObject = /^(linearizable|workload)\.the-[a-z]+$/
const numberedObject = /^key (\d+)$/

/**
 * A key as an `object` argument. A number gets a label, `key 5`, so that it is not mistaken for a value. A key that
 * looks like such a label, or like an unnamed object, is quoted.
 */
export function objectName(key: string): string {
  if (/^\d+$/.test(key)) return `key ${key}`
  return numberedObject.test(key) || unnamedObject.test(key) ? `"${key}"` : key
}

/** Displays the transaction ids in a text as `T3-17`, which cannot be mistaken for a time in seconds. */
export function txidText(text: string): string {
  return text.replace(/\b(\d+)\.(\d+)\b/g, 'T$1-$2')
}
