/** The files of course platforms and the CSV outputs of grading, for the command line. */
import { fileSize, pathExists, readBytes } from '#platform/files.ts'
import { decodeGradebook } from '../../../contract/gradebook-file.ts'
import { autograderUploader } from '../../../contract/gradescope-metadata.ts'
import { UserError } from '../../../contract/user-error.ts'
import { checkSize, fileBytesMax } from '../../../contract/text-file.ts'
import type { Uploader } from '../../../core/lab/grading/uploader.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { readGradebook, type Gradebook } from '../../../core/report/gradebook/gradebook.ts'
import { withDiskErrors } from '../../../platform/disk-problem.ts'
import { parseJson, readTextFile } from '../../user-json.ts'

export { classCsv } from '../../../core/report/class-csv.ts'
export { fillGradebook } from '../../../core/report/gradebook/fill-gradebook.ts'
export { rosterOf } from '../../../core/report/gradebook/student-match.ts'

/** Reads a gradebook export. Errors begin with its path. */
export function readGradebookFile(path: string, encoding?: string): Gradebook {
  return readPlatformFile(path, () =>
    withDiskErrors(path, () => {
      checkSize(fileSize(path), fileBytesMax.gradebook)
      const gradebook = readGradebook(decodeGradebook(readBytes(path), encoding))
      if ('problem' in gradebook) throw new UserError(gradebook.problem)
      return gradebook
    }),
  )
}

/** Reads the uploader from the `submission_metadata.json` of an autograder run. Errors begin with its path. */
export function readAutograderMetadata(path: string): Uploader {
  return readPlatformFile(path, () =>
    autograderUploader(parseJson(readTextFile(path, fileBytesMax.submission))),
  )
}

function readPlatformFile<T>(path: string, read: () => T): T {
  if (!pathExists(path)) throw new UserError(problemAt(path, textFor('file.noSuchFile')))
  try {
    return read()
  } catch (error) {
    throw error instanceof UserError ? new UserError(problemAt(path, error.sentence)) : error
  }
}
