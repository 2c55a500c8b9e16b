import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { UserError } from '../../contract/user-error.ts'
import { textFor } from '../../core/text/catalogue-text.ts'
import { defaultDataFolder } from '../../platform/node/folders.ts'

/** Resolves a file path, or the id of a saved run, to the path of the run file. */
export function runPath(run: string): string {
  if (statSync(run, { throwIfNoEntry: false })?.isFile() === true) return run
  const savedPath = savedRunPath(run)
  if (savedPath !== null) return savedPath
  throw new UserError(textFor('cli.unknownRun', { run }))
}

/** Returns the path of the saved run with this id, or null if there is none. */
export function savedRunPath(id: string): string | null {
  const path = join(defaultDataFolder(), 'runs', `${id}.faultline`)
  return existsSync(path) ? path : null
}
