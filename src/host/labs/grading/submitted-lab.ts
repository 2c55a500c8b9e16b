/** Finds the one lab that a submission needs. Reading all labs takes seconds, and sending them to a thread longer than grading. */
import { bytesOf } from '#platform/bytes.ts'
import type { FileContent } from '../../../contract/api.ts'
import { submissionText } from '../../../contract/submission-file.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { currentLabId } from '../../../core/lab/revision.ts'

/** A longer file is parsed only on a grader's thread, which may run out of memory without harm. */
const lengthMax = 4_000_000

/** Null unless the file is short and plain JSON. The grader then finds the lab, or says what is wrong. */
export function submittedLabId(content: string, encoding: FileContent['encoding'] = 'utf8'): string | null {
  if (content.length > lengthMax) return null
  try {
    const text = encoding === 'utf8' ? content : submissionText(bytesOf(content, encoding))
    const { id } = (JSON.parse(text) as { readonly lab: { readonly id: unknown } }).lab
    return typeof id === 'string' ? id : null
  } catch {
    return null
  }
}

/** The revisions among which `findLab` finds that id, which may be a former one. Null if there are none. */
export function revisionsFor(id: string | null, revisionsOf: (id: string) => Lab[]): Lab[] | null {
  if (id === null) return null
  return [id, currentLabId(id)].map((name) => revisionsOf(name)).find((labs) => labs.length > 0) ?? null
}

/** The current ids of those labs; undefined unless all are known. */
export function knownIds(ids: readonly (string | null)[], known: readonly string[]): string[] | undefined {
  const current = ids.map((id) => (id === null || known.includes(id) ? id : currentLabId(id)))
  return current.every((id) => id !== null && known.includes(id))
    ? [...new Set(current as string[])]
    : undefined
}
