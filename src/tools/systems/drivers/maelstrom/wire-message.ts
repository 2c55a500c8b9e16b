/** The lines of Maelstrom's node protocol: one JSON envelope each. */
import { redactPaths } from '#platform/private-paths.ts'
import type { Json } from '../../../../core/base/json.ts'
import { isNestedTooDeep, nestingMax } from '../../../../core/history/nesting.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'

export type Body = { readonly [name: string]: Json }

export interface WireMessage {
  readonly src: string
  readonly dest: string
  readonly body: Json
}

const excerptLengthMax = 200
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/g
const wrappedInteger = /\{"@integer":"(-?\d+)"\}/g

/** Returns the message, or a description of the node's error that continues a sentence beginning with its name. */
export function parseLine(line: string): WireMessage | { readonly problem: CatalogueText } {
  let value: Json
  try {
    value = JSON.parse(line) as Json
  } catch {
    return {
      problem: textFor('process.outputNotJson', { line: quoteExcerpt(line) }),
    }
  }
  if (line.length > 2 * nestingMax && isNestedTooDeep(value))
    return { problem: textFor('process.messageNestedTooDeeply', { nestingMax }) }
  if (/\d{16}/.test(line)) value = JSON.parse(line.replace(stringOrNumber, wrapLargeInteger)) as Json
  if (
    isBody(value) &&
    typeof value['src'] === 'string' &&
    typeof value['dest'] === 'string' &&
    'body' in value
  )
    return value as unknown as WireMessage
  return {
    problem: textFor('process.outputNotMessage', { line: quoteExcerpt(line) }),
  }
}

/** `id` is the host's number for the message. */
export function formatLine(id: number, { src, dest, body }: WireMessage): string {
  const text = JSON.stringify({ id, src, dest, body })
  return `${text.includes('"@integer"') ? text.replace(wrappedInteger, '$1') : text}\n`
}

export function isBody(value: Json | undefined): value is Body {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** The beginning of a text, for an error message. */
export function quoteExcerpt(written: string): string {
  const text = redactPaths(written)
  return `\`${text.length > excerptLengthMax ? `${text.slice(0, excerptLengthMax)}…` : text}\``
}

/** A double would round 64-bit ids and nanosecond timestamps, so such integers travel as `{"@integer": "digits"}`. */
function wrapLargeInteger(token: string): string {
  return /^-?\d+$/.test(token) && !Number.isSafeInteger(Number(token)) ? `{"@integer":"${token}"}` : token
}
