/** The data folder and temporary folders, with their locks. */
import { mkdtempSync, readdirSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'
import { onDisk } from '../disk-problem.ts'
import type { TemporaryFolder } from '../file.ts'
import { makeFolder, remove } from './files.ts'
import { heldFile } from './held-file.ts'

/** The system's per-user data folder for Faultline, unless FAULTLINE_DATA names another. */
export function usualDataFolder(): string {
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
export function holdFolder(path: string, inner: readonly string[]): () => void {
  return onDisk(path, () => {
    for (const made of [path, ...inner]) makeFolder(made)
    // Test for write access by creating an entry.
    remove(mkdtempSync(join(path, 'probe-')))
    const release = heldFile(join(path, 'lock'))
    if (release !== null) return release
    throw new Refusal(
      phrase`${path}: another Faultline process is using this data folder. Close it, or choose another folder with --data.`,
    )
  })
}

const prefix = 'faultline-held-'
/** An unlocked folder that is older than this cannot be one that another process is still creating. */
const makingMsMax = 60_000

/** A temporary folder that is removed when the process exits. The next process removes those of killed ones. */
export function temporaryFolder(above = tmpdir()): TemporaryFolder {
  removeLeft(above)
  const path = mkdtempSync(join(above, prefix))
  const release = heldFile(join(path, 'lock'))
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
  return { path, remove: dispose }
}

function removeLeft(above: string): void {
  for (const name of readdirSync(above)) {
    if (!name.startsWith(prefix)) continue
    const folder = join(above, name)
    try {
      if (Date.now() - statSync(folder).mtimeMs < makingMsMax) continue
      const release = heldFile(join(folder, 'lock'))
      if (release === null) continue
      release()
      remove(folder)
    } catch {
      // It belongs to another user, or another process has just removed it.
    }
  }
}
