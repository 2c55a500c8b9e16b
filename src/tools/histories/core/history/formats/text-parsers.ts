import type { Json } from '../../../../../core/base/json.ts'
import type { TextRecord } from '../history-problem.ts'

/** The parsers that the host injects into the readers, because the core imports no packages. */
export interface TextParsers {
  /**
   * Parses a JSON record, which may have comments and trailing commas; returns undefined if it has only comments. An
   * integer beyond 2^53 stays text. Throws a HistoryParseError.
   */
  json(record: TextRecord): Json | undefined
  /**
   * Parses one CSV row (RFC 4180). Returns `unclosed` if a quote is still open, and `malformed` if text follows a
   * closing quote.
   */
  csvRow(text: string, delimiter: string): string[] | 'unclosed' | 'malformed'
}
