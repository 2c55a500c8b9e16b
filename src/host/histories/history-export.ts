import { isThere, writeWhole } from '#ground/files.ts'
import { Refusal } from '../../contract/refusal.ts'
import type { RecordedHistory } from '../../core/history/recorded-history.ts'
import { phrase } from '../../core/model/sentence.ts'
import { collectionHistory } from '../../core/report/collection-history.ts'
import { ednHistory, ednHistoryProblem } from '../../core/report/edn-history.ts'

/** What histories can be written as: what Jepsen's tools read, and `history/1`, which says all that we know. */
export const exportFormats = ['edn', 'jsonl'] as const
export type ExportFormat = (typeof exportFormats)[number]

/** Units of text written at once. */
const pieceLength = 1 << 18

/**
 * Writes the history, piece by piece. Throws a refusal when that form cannot say it, when there is a file already (unless
 * `replaces`) or when the disk does not take it; nothing is left behind then.
 */
export function exportHistory(
  history: RecordedHistory,
  path: string,
  format: ExportFormat,
  replaces: boolean,
): void {
  const problem = format === 'edn' ? ednHistoryProblem(history) : null
  if (problem !== null) throw new Refusal(phrase`${path}: this history cannot be written as EDN: ${problem}.`)
  if (!replaces && isThere(path))
    throw new Refusal(phrase`${path}: this file exists; use --force to replace it.`)
  writeWhole(path, inPieces(format === 'edn' ? ednHistory(history) : collectionHistory(history)))
}

/** A call to the system a line would cost more than the lines. */
function* inPieces(lines: Iterable<string>): Generator<string, undefined> {
  let piece = ''
  for (const line of lines) {
    piece += line
    if (piece.length < pieceLength) continue
    yield piece
    piece = ''
  }
  yield piece
}
