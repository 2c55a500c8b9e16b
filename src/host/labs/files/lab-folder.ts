/** Reads the files next to a lab.json. */
import { joinPath, pathExists } from '#platform/files.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { readTextFile } from '../../user-json.ts'

/** `folder` is null if the lab was opened as a single file. */
export function readLabResource(
  fieldPath: string,
  file: string,
  folder: string | null,
  bytesMax: number,
): string {
  if (folder === null)
    throw new UserError(problemAt(fieldPath, textFor('labFile.needsWholeFolder', { file })))
  const path = joinPath(folder, file)
  if (!pathExists(path)) throw new UserError(problemAt(fieldPath, textFor('labFile.missingFile', { path })))
  try {
    // A lab's former hashes cover the text of its history files as it is.
    return readTextFile(path, bytesMax, { keepsMark: true })
  } catch (error) {
    throw new UserError(problemAt(fieldPath, problemAt(file, reasonOf(error))))
  }
}

/** Removes what an editor or a checkout on Windows adds to a text: a byte order mark and CRLF line endings. */
export function normalizedText(text: string): string {
  return text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')
}
