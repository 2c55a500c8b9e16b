import { mkdtempSync, readdirSync, statSync } from 'node:fs'
import { homedir, tmpdir } from 'node:os'
import { join } from 'node:path'
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'
import { onDisk } from '../disk-problem.ts'
import type { TemporaryFolder } from '../file.ts'
import { makeFolder, remove } from './files.ts'
import { heldFile } from './held-file.ts'

/** The place that the system has for what a user makes; FAULTLINE_DATA names another one. */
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
 * Makes the folder and those in it, and holds it for one lab alone; gives how to let go of it. The system keeps the lock
 * for as long as this process lives, so that a dead one leaves none behind.
 */
export function holdFolder(path: string, inner: readonly string[]): () => void {
  return onDisk(path, () => {
    for (const made of [path, ...inner]) makeFolder(made)
    // Whether a file can be made is seen by making one.
    remove(mkdtempSync(join(path, 'probe-')))
    const release = heldFile(join(path, 'lock'))
    if (release !== null) return release
    throw new Refusal(
      phrase`${path}: another Faultline process is using this data folder. Close it, or choose another folder with --data.`,
    )
  })
}

const prefix = 'faultline-held-'
/** So long after its last change a folder without a lock cannot be one that is just being made. */
const makingMsMax = 60_000

/** A folder for this process, gone with it at the latest. What a killed process left is removed by the next one. */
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
      // It belongs to another user, or somebody else has just removed it.
    }
  }
}
