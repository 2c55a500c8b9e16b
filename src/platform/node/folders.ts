/** The data folder and temporary folders, with their locks. */
import { chmodSync, mkdtempSync, readdirSync, statfsSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { UserError } from '../../contract/user-error.ts'
import { problemAt, textFor } from '../../core/text/catalogue-text.ts'
import { isDiskFull, withDiskErrors } from '../disk-problem.ts'
import type { TemporaryFolder } from '../file.ts'
import { isFolder, makeFolder, remove } from './files.ts'
import { tryLockFile } from './file-lock.ts'

/** The system's per-user data folder for Faultline, unless FAULTLINE_DATA names another. */
export function defaultDataFolder(): string {
  const { FAULTLINE_DATA, APPDATA, XDG_DATA_HOME } = process.env
  if (FAULTLINE_DATA !== undefined && FAULTLINE_DATA !== '') return FAULTLINE_DATA
  if (process.platform === 'darwin') return join(homedir(), 'Library', 'Application Support', 'Faultline')
  if (process.platform === 'win32') return join(APPDATA ?? join(homedir(), 'AppData', 'Roaming'), 'Faultline')
  const base =
    XDG_DATA_HOME === undefined || XDG_DATA_HOME === '' ? join(homedir(), '.local', 'share') : XDG_DATA_HOME
  return join(base, 'faultline')
}

/**
 * Creates the folder and its subfolders, locks it for this process, and returns the unlock function. The operating
 * system releases the lock when the process dies.
 */
export function lockFolder(path: string, subfolders: readonly string[]): () => void {
  return withDiskErrors(path, () => {
    makeWritableFolder(path, subfolders)
    const release = tryLockFile(join(path, 'lock'))
    if (release !== null) return release
    throw new UserError(problemAt(path, textFor('file.dataFolderInUse')))
  })
}

/** Throws if the folder cannot be written to. On a full disk it passes, perhaps without subfolders, so that it can be read. */
export function makeWritableFolder(path: string, subfolders: readonly string[]): void {
  makeFolder(path)
  closeToOthers(path)
  try {
    for (const folder of subfolders) makeFolder(folder)
    remove(mkdtempSync(join(path, 'probe-')))
  } catch (error) {
    if (!isDiskFull(error)) throw error
  }
}

/** A folder to which everybody may write, such as /tmp, is shared on purpose, and stays so. */
function closeToOthers(path: string): void {
  try {
    const { mode, uid } = statSync(path)
    if (uid === process.getuid?.() && (mode & 0o002) === 0 && isOpenToOthers(path))
      chmodSync(path, mode & ~0o077)
  } catch {
    // The file system has no modes, as on most USB sticks. `isOpenToOthers` then stays true.
  }
}

/** Whether other accounts can enter the folder. On Windows, a folder inherits its access list instead. */
export function isOpenToOthers(path: string): boolean {
  return process.platform !== 'win32' && isFolder(path) && (statSync(path).mode & 0o011) !== 0
}

/** The room that this user has on the folder's disk; infinite if the file system does not say. */
export function freeBytes(path: string): number {
  try {
    const { blocks, bavail, bsize } = statfsSync(path)
    return blocks === 0 ? Infinity : bavail * bsize
  } catch {
    return Infinity
  }
}

const prefix = 'faultline-held-'
/** An unlocked folder that is older than this cannot be one that another process is still creating. */
const creationMsMax = 60_000

/** A temporary folder that is removed when the process exits. The next process removes those of killed ones. */
export function temporaryFolder(parent = tmpdir()): TemporaryFolder {
  removeAbandonedFolders(parent)
  const path = withDiskErrors(parent, () => mkdtempSync(join(parent, prefix)))
  let release: (() => void) | null = null
  const dispose = (): void => {
    process.removeListener('exit', dispose)
    release?.()
    try {
      remove(path)
    } catch {
      // Windows cannot delete a file that is still open. The lock is released, so a later process removes the folder.
    }
  }
  process.once('exit', dispose)
  release = withDiskErrors(parent, () => tryLockFile(join(path, 'lock')))
  return { path, remove: dispose }
}

function removeAbandonedFolders(parent: string): void {
  for (const name of readdirSync(parent)) {
    if (!name.startsWith(prefix)) continue
    const folder = join(parent, name)
    try {
      if (Date.now() - statSync(folder).mtimeMs < creationMsMax) continue
      const release = tryLockFile(join(folder, 'lock'))
      if (release === null) continue
      release()
      remove(folder)
    } catch {
      // It belongs to another user, or another process has just removed it.
    }
  }
}
