/** The folders in which the nodes' databases outlast their run. */
import { openDatabase } from '#platform/database.ts'
import { joinPath, listFolder, makeFolder, remove } from '#platform/files.ts'
import { UserError } from '../../contract/user-error.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { withDiskErrors } from '../../platform/disk-problem.ts'

/** Creates a folder that the user has named, or accepts an empty one. Throws a `UserError` otherwise. */
export function prepareEmptyFolder(folder: string): void {
  withDiskErrors(folder, () => {
    makeFolder(folder)
    if (listFolder(folder).length > 0) throw new UserError(problemAt(folder, textFor('file.folderNotEmpty')))
    checkWriteAheadLog(folder)
  })
}

/** Creates a sandbox's folder. False if it cannot be used, as on a network share. */
export function prepareSandboxFolder(folder: string): boolean {
  try {
    prepareEmptyFolder(folder)
    return true
  } catch (error) {
    if (error instanceof UserError) return false
    throw error
  }
}

/** SQLite's write-ahead log needs shared memory, which some file systems lack. */
function checkWriteAheadLog(folder: string): void {
  const file = joinPath(folder, 'probe.db')
  const database = openDatabase(file)
  try {
    database.run('PRAGMA synchronous = OFF')
    if (database.rows('PRAGMA journal_mode = WAL')[0]?.[0] !== 'wal')
      throw new UserError(problemAt(folder, textFor('file.noWriteAheadLog')))
    database.run('CREATE TABLE probe (key)')
  } finally {
    database.close()
    remove(file)
  }
}
