import { realpathSync } from 'node:fs'
import { dirname } from 'node:path'

/**
 * The portable launcher starts the app in a temporary folder that it deletes on exit, and does not pass on the folder in
 * which it was started. Changes to the folder of the portable file and returns it; null in any other installation.
 */
export function leavePortableFolder(): string | null {
  const folder = process.env.PORTABLE_EXECUTABLE_DIR
  // The variable alone proves nothing: it may be inherited from another portable program.
  if (folder === undefined || realpathSync('.') !== realpathSync(dirname(process.execPath))) return null
  process.chdir(folder)
  return folder
}
