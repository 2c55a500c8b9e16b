import { existsSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { usualDataFolder } from '../platform/node/folders.ts'

/** The file of a recorded run, which is named by its path or by its id in the library. */
export function runPath(run: string): string {
  if (statSync(run, { throwIfNoEntry: false })?.isFile() === true) return run
  const kept = libraryPath(run)
  if (kept !== null) return kept
  throw new Refusal(phrase`"${run}" is neither a run file nor the id of a saved run.`)
}

/** The file of a run of the library; null: there is no run of that id. */
export function libraryPath(id: string): string | null {
  const path = join(usualDataFolder(), 'runs', `${id}.faultline`)
  return existsSync(path) ? path : null
}
