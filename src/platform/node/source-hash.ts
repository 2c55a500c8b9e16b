/** A hash of a source tree, used as the build id. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/**
 * The first 16 hex digits of SHA-256 over the paths and contents of the TypeScript files below a folder. It does not depend on
 * the folder's location, path separators, line endings or hidden files, so every checkout of a commit gives the same value.
 */
export function sourceHash(folder: string): string {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/(^|\/)\./.test(path))
  const hash = createHash('sha256')
  for (const path of paths.sort()) {
    const text = readFileSync(join(folder, path), 'utf8').replaceAll('\r\n', '\n')
    hash.update(`${path}\0${text}\0`)
  }
  return hash.digest('hex').slice(0, 16)
}
