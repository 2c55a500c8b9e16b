import { hash } from 'node:crypto'
import { enableCompileCache } from 'node:module'
import { join } from 'node:path'
import { listFolder, makeFolder, remove } from '../platform/node/files.ts'
import { appVersion, rootFolder } from '../platform/node/shipped.ts'

/**
 * Keeps the bytecode of every thread for the next start. Node.js checks each entry against its source and its own version,
 * but never deletes one, so the entries of other installations are deleted here.
 */
export function useCompileCache(folder: string): void {
  if (process.env.NODE_COMPILE_CACHE !== undefined) return
  // These programs run from a new folder at each start, and the entries are named after their paths.
  if (process.env.PORTABLE_EXECUTABLE_DIR !== undefined || process.env.APPIMAGE !== undefined) return
  const name = hash('sha256', `${appVersion()} ${rootFolder}`).slice(0, 16)
  try {
    makeFolder(folder)
    for (const other of listFolder(folder)) if (other !== name) remove(join(folder, other))
  } catch {
    // The app only starts more slowly without it.
    return
  }
  // Worker threads read the variable.
  process.env.NODE_COMPILE_CACHE = join(folder, name)
  enableCompileCache()
}
