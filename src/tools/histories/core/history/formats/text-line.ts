/** Takes a record out of a line of text: by the user's patterns, as JSON after a prefix, or as `key=value` pairs. */
import { isJsonObject } from '../../../../../core/base/json.ts'
import type { TextRecord } from '../history-problem.ts'
import { recogniseColumn } from '../mapping/field-names.ts'
import type { Members } from '../mapping/record-fields.ts'
import type { TextParsers } from './text-parsers.ts'

/** Returns the named groups of a match, or null. */
export type LineMatcher = (text: string) => { readonly [name: string]: string | null } | null

export interface LineRecord {
  readonly members: Members
  /** Whether the members are text that has yet to be given a type, like the cells of a table. */
  readonly isText: boolean
}

const dateTime = /\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d(?:[.,]\d{1,9})?(?:Z|[+-]\d\d:?\d\d)?/
const pairName = /(?<=^|[\s,;|{([])([\p{L}_][\p{L}\d_.-]{0,99})=/gu
export const colourCodes = /(?!\s)\p{Cc}\[[\d;]*m/gu
const quotedValue = /"[^"\\]*(?:\\.[^"\\]*)*"|'[^']*'/y

/** Whether a line of an unknown file suggests that its lines are records. */
export function isRecordLine(text: string): boolean {
  return jsonStart(text) >= 0 || pairsOf(text.replace(colourCodes, '')).pairs.length >= 3
}

/** Returns null for a line without a record. Throws a HistoryParseError for malformed JSON. */
export function recordOfLine(
  line: TextRecord,
  parsers: TextParsers,
  match: LineMatcher | undefined,
): LineRecord | null {
  const text = line.text.replace(colourCodes, '')
  if (match !== undefined) {
    const members = match(text) ?? (text === text.trim() ? null : match(text.trim()))
    return members && { members, isText: true }
  }
  const start = jsonStart(text)
  if (start >= 0) {
    const json = parsers.json({ ...line, text: text.slice(start), column: start + 1 })
    return isJsonObject(json) ? { members: withPrefix(json, text.slice(0, start)), isText: false } : null
  }
  const { prefix, pairs } = pairsOf(text)
  return pairs.length < 2 ? null : { members: withPrefix(Object.fromEntries(pairs), prefix), isText: true }
}

/** The offset of the JSON object that ends the line, or -1. The value of a pair does not count. */
function jsonStart(text: string): number {
  const start = text.search(/\{\s*"/)
  const isLast = start >= 0 && text.trimEnd().endsWith('}')
  return isLast && pairsOf(text.slice(0, start)).pairs.length < 3 ? start : -1
}

/** A value without quotes reaches to the next name, so that an error message stays whole. */
function pairsOf(line: string): { prefix: string; pairs: [string, string][] } {
  const pairs: [string, string][] = []
  const nextName = (from: number): RegExpExecArray | null => {
    pairName.lastIndex = from
    return pairName.exec(line)
  }
  let name = nextName(0)
  const prefix = line.slice(0, name?.index ?? 0)
  const isEnclosed = /[{([]\s?$/.test(prefix) && /[})\]]$/.test(line)
  while (name !== null) {
    const start = (quotedValue.lastIndex = name.index + name[0].length)
    const inQuotes = quotedValue.exec(line)?.[0]
    const next = nextName(start + (inQuotes?.length ?? 0))
    const bare = line.slice(start, next?.index ?? (isEnclosed ? -1 : undefined)).trim()
    pairs.push([name[1]!, inQuotes?.slice(1, -1).replace(/\\(["\\])/g, '$1') ?? bare.replace(/ ?[,;|]$/, '')])
    name = next
  }
  return { prefix, pairs }
}

/** Adds the logger's time as `timestamp` if the record has no time, and the rest of the prefix as `prefix`. */
function withPrefix(members: Members, prefix: string): Members {
  const timestamp = dateTime.exec(prefix)?.[0]
  const rest = prefix.replace(timestamp ?? '', '').trim()
  const needsTime = timestamp !== undefined && !Object.keys(members).some(isTimeName)
  return { ...(needsTime && { timestamp }), ...(/[\p{L}\d]/u.test(rest) && { prefix: rest }), ...members }
}

function isTimeName(name: string): boolean {
  if (/^(?:start|end|call|return)$/.test(name)) return true
  return (
    /time|ts|start|call/i.test(name) &&
    (['events', 'operations'] as const).some((layout) =>
      /^(?:time|call)$/.test(recogniseColumn(name, layout, {}).field ?? ''),
    )
  )
}
