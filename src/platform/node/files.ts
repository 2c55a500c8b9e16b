/** File system access on Node. System errors are thrown unchanged. */
import {
  accessSync,
  closeSync,
  constants,
  createReadStream,
  existsSync,
  fsyncSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { chmod, copyFile, open } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { diskProblem, withDiskErrors } from '../disk-problem.ts'
import type { FileWriter } from '../file.ts'
import { move, remove } from './busy-retry.ts'
import { provideLocales } from './locales.ts'
import { isRunning } from './process-state.ts'

export { move, remove }

// This module's errors need the message catalogue.
provideLocales()

/** Joins path segments. */
export const joinPath: (folder: string, ...names: string[]) => string = join

export const parentFolder: (path: string) => string = dirname

/** The base name of a path; for `.`, the folder's actual name. */
export function baseNameOf(path: string): string {
  return basename(resolve(path))
}

/** The temporary name of a file while it is written. Leftovers are removed when the folder is next opened. */
export function temporaryPathFor(path: string): string {
  return `${path}.${process.pid}.writing`
}

/** Rejects a read-only file, which a rename would otherwise replace. */
export function checkWritable(path: string): void {
  if (existsSync(path)) withDiskErrors(path, () => accessSync(path, constants.W_OK))
}

/** Returns the temporary path for a file's new content, after removing those that killed processes left for that file. */
export function prepareReplacement(path: string): string {
  checkWritable(path)
  try {
    for (const name of readdirSync(dirname(path))) {
      const [, target, ownerPid] = /^(.*)\.(\d+)\.writing(?:-journal)?$/.exec(name) ?? []
      if (target === basename(path) && !isRunning(Number(ownerPid))) remove(join(dirname(path), name))
    }
  } catch {
    // Leftovers do no harm, and the write itself reports an unusable folder.
  }
  return temporaryPathFor(path)
}

/** The absolute path of an existing file or folder, with all links resolved. */
export const realPath: (path: string) => string = realpathSync

export const pathExists: (path: string) => boolean = existsSync

export function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
}

/** Whether the path is a regular file without content, and not a link, a pipe or a device. */
export function isEmptyFile(path: string): boolean {
  if (!existsSync(path)) return false
  const status = lstatSync(path)
  return status.isFile() && status.size === 0
}

/** The size of a file, in bytes. */
export function fileSize(path: string): number {
  return statSync(path).size
}

/** The modification time in milliseconds since 1970, or 0 if the file does not exist. */
export function modifiedAtMs(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0
}

export function listFolder(folder: string): string[] {
  return readdirSync(folder)
}

/** Creates a folder and its missing parents, for this account alone. */
export function makeFolder(path: string): void {
  // Node's recursive mkdir never returns below an existing folder that allows no subfolders (/proc).
  if (isFolder(path)) return
  const parent = dirname(path)
  if (parent !== path && !existsSync(parent)) makeFolder(parent)
  mkdirSync(path, 0o700)
}

export function readText(path: string): string {
  return readFileSync(path, 'utf8')
}

export function readBytes(path: string): Uint8Array {
  return readFileSync(path)
}

/** Reads a file synchronously, in chunks. */
export function* readChunks(path: string, chunkBytes: number): Generator<Uint8Array, undefined> {
  const file = openSync(path, 'r')
  try {
    for (;;) {
      const chunk = new Uint8Array(chunkBytes)
      const length = readSync(file, chunk)
      if (length === 0) return
      yield chunk.subarray(0, length)
    }
  } finally {
    closeSync(file)
  }
}

/** Reads a file asynchronously, in chunks. */
export function streamFile(path: string): AsyncIterable<Uint8Array> {
  return createReadStream(path, { highWaterMark: 1 << 18 }) as AsyncIterable<Uint8Array>
}

type Content = string | Uint8Array | Iterable<string | Uint8Array>

/** Replaces a file atomically: a reader sees the old content or the new, never a part. */
export function writeAtomically(path: string, content: Content): void {
  writeThrough(prepareReplacement(path), path, content)
}

/** Like `writeAtomically`, but does not search the folder for what killed processes have left. */
export function writeWithoutListing(path: string, content: Content): void {
  checkWritable(path)
  writeThrough(temporaryPathFor(path), path, content)
}

function writeThrough(temporary: string, path: string, content: Content): void {
  try {
    const file = openSync(temporary, 'w')
    try {
      const chunks = typeof content === 'string' || content instanceof Uint8Array ? [content] : content
      for (const chunk of chunks) writeFileSync(file, chunk)
      fsyncSync(file)
    } finally {
      closeSync(file)
    }
    move(temporary, path)
  } catch (error) {
    remove(temporary)
    throw diskProblem(error, path)
  }
}

/** Creates a file to be written in chunks. */
export async function createFileWriter(path: string): Promise<FileWriter> {
  const file = await open(path, 'w')
  return {
    write: (bytes) => file.writeFile(bytes),
    close: () => file.close(),
  }
}

/** The copy is writable even if the original is not. */
export async function copy(from: string, to: string): Promise<void> {
  await copyFile(from, to)
  const { mode } = statSync(to)
  if ((mode & 0o200) === 0) await chmod(to, mode | 0o200)
}

/** Imports the module at `path` and returns its default export. */
export async function importDefault(path: string): Promise<unknown> {
  const module = (await import(pathToFileURL(resolve(path)).href)) as { default?: unknown }
  return module.default
}
