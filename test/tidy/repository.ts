import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** A file of the repository: its path from the root with forward slashes, and its text. */
export interface SourceText {
  readonly path: string
  readonly text: string
}

const root = fileURLToPath(new URL('../..', import.meta.url))
/** One object per file, so that all rules share its cached syntax tree. */
const texts = new Map<string, SourceText>()
const generatedFolders = ['node_modules', 'out', 'dist']

/** Whether the repository has a file or folder of this path. */
export function exists(path: string): boolean {
  return existsSync(root + path)
}

/** The paths that `git ls-files` lists with these arguments. A source archive has no `.git` to ask. */
export function gitPaths(...args: readonly string[]): string[] {
  return execFileSync('git', ['ls-files', '-z', ...args], { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 })
    .split('\0')
    .slice(0, -1)
}

/** Every path below a folder, sorted; none when the folder does not exist yet. */
export function pathsBelow(folder: string): string[] {
  if (!exists(folder)) return []
  return readdirSync(root + folder, { withFileTypes: true })
    .filter((entry) => !generatedFolders.includes(entry.name))
    .flatMap((entry) => {
      const path = `${folder}/${entry.name}`
      return entry.isDirectory() ? [path, ...pathsBelow(path)] : [path]
    })
    .sort()
}

/** The files below a folder that end with one of these, with their text. */
export function filesBelow(folder: string, ...endings: readonly string[]): SourceText[] {
  return pathsBelow(folder)
    .filter((path) => endings.some((ending) => path.endsWith(ending)))
    .map(readFile)
}

/** The path that a tool's file would have in the lab, such as src/core/a.ts for src/tools/queue/core/a.ts. */
export function layerPath(path: string): string {
  return path.replace(/^src\/tools\/[^/]+\//, 'src/')
}

/** The files of a layer, such as `core`, in the lab and in the tools. */
export function filesOfLayer(layer: string, ...endings: readonly string[]): SourceText[] {
  return filesBelow('src', ...endings).filter(({ path }) => layerPath(path).startsWith(`src/${layer}/`))
}

/** Returns the file in an array, or an empty array if it does not exist. */
export function fileIfAny(path: string): SourceText[] {
  return exists(path) ? [readFile(path)] : []
}

function readFile(path: string): SourceText {
  const cached = texts.get(path) ?? { path, text: readFileSync(root + path, 'utf8') }
  texts.set(path, cached)
  return cached
}
