/** Reads the files next to a lab.json. */
import { isFolder, joinPath, pathExists, readBytes } from '#platform/files.ts'
import { decodeText } from '../../../contract/text-file.ts'
import { reasonOf, UserError } from '../../../contract/user-error.ts'
import type { LabStep } from '../../../core/lab/lab.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { readTextFile } from '../../user-json.ts'

/** A folder's path, or the files of a `.faultlab` by name. Null if the lab was opened as a single lab.json. */
export type LabFolder = string | Pick<ReadonlyMap<string, Uint8Array>, 'get'> | null

export function bytesIn(folder: LabFolder, name: string): Uint8Array | undefined {
  if (typeof folder !== 'string') return folder?.get(name)
  const path = joinPath(folder, name)
  return pathExists(path) && !isFolder(path) ? readBytes(path) : undefined
}

/** The names of the files that a step gives the student, other than pictures. */
export function filesShownBy(step: LabStep): string[] {
  if (step.kind === 'history') return [step.history.name]
  return step.kind === 'programming' ? [step.skeleton.file] : []
}

export function readLabResource(
  fieldPath: string,
  file: string,
  folder: LabFolder,
  bytesMax: number,
): string {
  if (folder === null)
    throw new UserError(problemAt(fieldPath, textFor('labFile.needsWholeFolder', { file })))
  const path = typeof folder === 'string' ? joinPath(folder, file) : file
  const packed = typeof folder === 'string' ? null : folder.get(file)
  if (packed === null ? !pathExists(path) : packed === undefined)
    throw new UserError(problemAt(fieldPath, textFor('labFile.missingFile', { path })))
  try {
    // A lab's former hashes cover the text of its history files as it is.
    const decoding = { keepsMark: true }
    return packed ? decodeText(packed, bytesMax, decoding) : readTextFile(path, bytesMax, decoding)
  } catch (error) {
    throw new UserError(problemAt(fieldPath, problemAt(file, reasonOf(error))))
  }
}

/** Removes what an editor or a checkout on Windows adds to a text: a byte order mark and CRLF line endings. */
export function normalizedText(text: string): string {
  return text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')
}
