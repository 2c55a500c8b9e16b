import { pathExists, writeAtomically } from '#platform/files.ts'
import { UserError } from '../../../contract/user-error.ts'
import { canonicalJson } from '../../../core/base/canonical-json.ts'
import type { RecordedHistory, RecordedOperation } from '../../../core/history/recorded-history.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { collectionHistory } from '../core/report/collection-history.ts'
import { ednHistory, ednHistoryProblem, ednNotes } from '../../../core/report/edn-history.ts'

/** EDN for Jepsen's tools, and `history/1`, which loses nothing. */
export const exportFormats = ['edn', 'jsonl'] as const
export type ExportFormat = (typeof exportFormats)[number]

/** The number of code units per write. */
const chunkLength = 1 << 18

export interface ExportRequest {
  readonly path: string
  readonly format: ExportFormat
  /** Whether existing files may be replaced. */
  readonly overwrite: boolean
  /** One file for each key, `out.KEY.edn`, without keys in it: Knossos and elle-cli check one object at a time. */
  readonly isPerKey: boolean
}

export interface ExportResult {
  readonly paths: readonly string[]
  /** Notes on information that the format could not express, and on how to read the file. */
  readonly notes: readonly CatalogueText[]
}

/**
 * Throws a `UserError` if the format cannot express the history, a file exists, or a write fails. No partial file is
 * left.
 */
export function exportHistory(history: RecordedHistory, request: ExportRequest): ExportResult {
  const { format, overwrite, isPerKey } = request
  const problem = format === 'edn' ? ednHistoryProblem(history) : null
  if (problem !== null)
    throw new UserError(problemAt(request.path, textFor('history.notWritableAsEdn', { problem })))
  const parts = isPerKey ? byKey(history, request.path) : new Map([[request.path, history]])
  for (const path of parts.keys())
    if (!overwrite && pathExists(path)) throw new UserError(problemAt(path, textFor('file.existsUseForce')))
  for (const [path, part] of parts)
    writeAtomically(path, inChunks(format === 'edn' ? ednHistory(part) : collectionHistory(part)))
  const isKeyed = !isPerKey && history.operations.some(({ key }) => key !== null)
  return { paths: [...parts.keys()], notes: format === 'edn' ? ednNotes(history, isKeyed) : [] }
}

function byKey(history: RecordedHistory, path: string): Map<string, RecordedHistory> {
  if (history.operations.every(({ key }) => key === null))
    throw new UserError(problemAt('--per-key', textFor('history.hasNoKeys')))
  const groups = new Map<string, RecordedOperation[]>()
  for (const operation of history.operations) {
    const key = canonicalJson(operation.key)
    const group = groups.getOrInsert(key, [])
    group.push({ ...operation, key: null, index: group.length })
  }
  const extension = /\.[^./\\]*$/.exec(path)?.[0] ?? ''
  const usedNames = new Set<string>()
  return new Map(
    [...groups].map(([key, operations], index) => {
      const safeName = key
        .replace(/^"|"$/g, '')
        .replace(/[^\w-]/g, '_')
        .slice(0, 60)
      // The file system may be case-insensitive.
      const name = usedNames.has(safeName.toLowerCase()) ? `${safeName}~${index}` : safeName
      usedNames.add(safeName.toLowerCase())
      return [
        `${path.slice(0, path.length - extension.length)}.${name}${extension}`,
        { ...history, operations },
      ]
    }),
  )
}

/** Joins lines into chunks, because one system call per line would cost more than producing the lines. */
function* inChunks(lines: Iterable<string>): Generator<string, undefined> {
  let chunk = ''
  for (const line of lines) {
    chunk += line
    if (chunk.length < chunkLength) continue
    yield chunk
    chunk = ''
  }
  yield chunk
}
