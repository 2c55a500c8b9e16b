/** Finds the submissions among the files, or in the folder, that the teacher chose. */
import {
  isArchive,
  isMetadata,
  isSubmission,
  searchArchive,
  unreadableFile,
  withUploaders,
  type FoundFile,
  type FoundSubmissions,
} from '../../../../contract/submission-file.ts'
import { checkSize, fileBytesMax } from '../../../../contract/text-file.ts'
import type { ChosenFile, FilePart } from '../../../kit/files/file-dialog.ts'

/** A file that was chosen by itself counts as a submission, unless it is a zip archive. */
export async function findSubmissions(
  chosen: readonly ChosenFile[],
  zipEncoding?: string,
): Promise<FoundSubmissions> {
  const found: FoundSubmissions = { files: [], skipped: [] }
  for (const file of chosen) {
    const path = file.webkitRelativePath || file.name
    const isInFolder = path !== file.name
    if (isInFolder && isMetadata(path)) found.skipped.push(path)
    else if (isArchive(path))
      await searchArchive(await readBlob(path, file, fileBytesMax.archive), found, zipEncoding)
    else if (!isInFolder || isSubmission(path, (await readBlob(path, file.slice(0, 512), 512)).read))
      found.files.push(await readBlob(path, file, fileBytesMax.submission))
    else found.skipped.push(path)
  }
  return withUploaders(found)
}

async function readBlob(file: string, blob: FilePart, bytesMax: number): Promise<FoundFile> {
  try {
    checkSize(blob.size, bytesMax)
    const bytes = new Uint8Array(await blob.arrayBuffer())
    return { file, read: () => bytes }
  } catch (error) {
    return unreadableFile(file, error)
  }
}
