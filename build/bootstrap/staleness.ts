/** Tells by modification times whether generated files are older than their sources. */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fromRoot } from './repository.ts'

/** Lists the schemas and reference pages that build/derived-files.ts last wrote. */
export const derivedStamp = fromRoot('docs', 'reference', '.written')

const derivedSources = [
  'src/cli',
  'src/contract',
  'src/core',
  'src/host',
  'src/tools',
  'resources/labs',
  'resources/locales',
  'resources/demonstrations',
  'resources/plays',
  'resources/presets',
  'build/derived-files.ts',
  'build/reference',
]

export function areDerivedFilesCurrent(): boolean {
  if (!existsSync(derivedStamp)) return false
  const files = readFileSync(derivedStamp, 'utf8').split('\n')
  return files.every((path) => existsSync(fromRoot(path))) && isUnchangedSince(derivedStamp, derivedSources)
}

/** Whether nothing under these paths of the repository is newer than the stamp. */
export function isUnchangedSince(stampPath: string, paths: readonly string[]): boolean {
  const stampMs = statSync(stampPath).mtimeMs
  return paths.every((path) => newestMs(fromRoot(path)) <= stampMs)
}

/**
 * Returns the newest modification time under a path. A folder's own time counts too, because it changes when a file is
 * deleted.
 */
function newestMs(path: string): number {
  if (!existsSync(path)) return 0
  const stats = statSync(path)
  if (!stats.isDirectory()) return stats.mtimeMs
  const isManual = path.startsWith(fromRoot('docs'))
  let newest = stats.mtimeMs
  for (const name of readdirSync(path)) {
    // The manual is built into the app; the READMEs of the sources are not.
    if (isManual || name !== 'README.md') newest = Math.max(newest, newestMs(join(path, name)))
  }
  return newest
}
