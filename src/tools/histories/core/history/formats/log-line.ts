import type { TextRecord } from '../history-problem.ts'
import { nemesis, processName, type HistoryEvent } from '../operations/history-event.ts'
import { readFirstEdn } from './edn-reader.ts'

/** Process, type, f and value, separated by blanks, after any logger prefix. */
const entryPattern = /(?:^|\s)(:?nemesis|\d+)\s+:(invoke|ok|fail|info)\s+:([^\s,()[\]{}";]+)(?:\s+|$)/

/** Whether a line is an entry of the older log format. */
export function isLogLine(text: string): boolean {
  return entryPattern.test(text)
}

/**
 * Parses an entry of Jepsen's older log format, `INFO  jepsen.util - 4 :invoke :write 3`, with or without the logger
 * prefix. Text after the value (an error) is ignored. Returns null for any other line. Throws a HistoryParseError if
 * the value is not EDN.
 */
export function eventOfLogLine(record: TextRecord): HistoryEvent | null {
  const found = entryPattern.exec(record.text)
  if (found === null) return null
  const [all, process, type, f] = found
  const start = found.index + all.length
  const location = { line: record.line, column: found.index + 1 }
  const isClient = /^\d/.test(process!)
  // Other entries (from the nemesis, or about a timeout) are free text and need not be EDN.
  const hasValue = isClient && (type === 'invoke' || type === 'ok')
  const rest = { text: record.text.slice(start), line: record.line, column: start + 1 }
  return {
    location,
    type: type as HistoryEvent['type'],
    process: isClient ? processName(Number(process), location) : nemesis,
    f: f!,
    value: hasValue ? (readFirstEdn(rest) ?? null) : isClient ? null : freeText(rest.text),
    output: null,
    key: undefined,
    timeUs: null,
    index: null,
  }
}

function freeText(text: string): string | null {
  const trimmed = text.trim()
  return trimmed === '' || trimmed === 'nil' ? null : trimmed
}
