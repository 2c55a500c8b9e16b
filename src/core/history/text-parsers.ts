import type { Json } from '../base/json.ts'
import type { TextRecord } from './history-problem.ts'

/** The parsers that the host lends to the readers, because the core imports no packages. */
export interface TextParsers {
  /**
   * The JSON value of a record, which may have comments and trailing commas; undefined where it has only comments.
   * An integer beyond 2^53 stays text. Throws a Misreading.
   */
  json(record: TextRecord): Json | undefined
  /** The cells of one CSV row (RFC 4180), or what is wrong with its quotes: one is still open, or text follows a closing one. */
  csvRow(text: string, delimiter: string): string[] | 'unclosed' | 'malformed'
}
