/** Files and folders of the lab in a page; a folder is there as soon as something is in it. */
import { Refusal } from '../../contract/refusal.ts'
import { phrase } from '../../core/model/sentence.ts'
import type { FileWriter } from '../file.ts'
import { allPaths, fileAt, put, type StoredFile } from './file-store.ts'

/** Larger files are not copied from thread to thread. */
const copiedBytesMax = 1 << 16

/** The path of something in a folder. */
export function inside(folder: string, ...names: string[]): string {
  const parts: string[] = []
  for (const part of [folder, ...names].join('/').split('/')) {
    if (part === '..') parts.pop()
    else if (part !== '' && part !== '.') parts.push(part)
  }
  return `/${parts.join('/')}`
}

export function folderOf(path: string): string {
  return inside(path, '..')
}

export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1)
}

/** What a file is called until all of it is there. */
export function unfinished(path: string): string {
  return `${path}.writing`
}

/** A page has neither read-only files nor other processes. */
export const prepareReplacement: (path: string) => string = unfinished

export function isThere(path: string): boolean {
  return fileAt(path) !== undefined || isFolder(path)
}

export function isFolder(path: string): boolean {
  return namesIn(path).length > 0
}

/** In bytes. */
export function sizeOf(path: string): number {
  const { content } = found(path)
  return content instanceof Blob ? content.size : content.length
}

/** When it was last written, in milliseconds since 1970; 0: it is not there. */
export function writtenAtMs(path: string): number {
  return fileAt(path)?.writtenMs ?? 0
}

export function namesIn(folder: string): string[] {
  const start = `${folder}/`
  const below = allPaths().flatMap((path) => (path.startsWith(start) ? path.slice(start.length) : []))
  return [...new Set(below.map((path) => path.split('/')[0]!))]
}

/** Takes the place of what is there. */
export function move(from: string, to: string): void {
  put([to, found(from)])
  put([from, null])
}

/** Afterwards there is no such file or folder. */
export function remove(path: string): void {
  put([path, null])
  for (const below of allPaths()) if (below.startsWith(`${path}/`)) put([below, null])
}

export function makeFolder(_path: string): void {
  // It needs none.
}

export function readText(path: string): string {
  return new TextDecoder().decode(readBytes(path))
}

export function readBytes(path: string): Uint8Array {
  // In WebKit, Blob.slice(0, Infinity) is empty.
  return part(found(path), 0, sizeOf(path))
}

/** The bytes of a file, piece by piece, on the caller's thread. */
export function* piecesOf(path: string, bytesPerPiece: number): Generator<Uint8Array, undefined> {
  const file = found(path)
  const size = sizeOf(path)
  for (let from = 0; from < size; from += bytesPerPiece) yield part(file, from, from + bytesPerPiece)
}

/** The same for long ones, while others have their turn. */
export async function* streamOf(path: string): AsyncGenerator<Uint8Array, undefined> {
  const blob = new Blob([found(path).content])
  const bytesPerPiece = 1 << 18
  for (let from = 0; from < blob.size; from += bytesPerPiece)
    yield new Uint8Array(await blob.slice(from, from + bytesPerPiece).arrayBuffer())
}

/** Replaces the file as a whole. */
export function writeWhole(path: string, content: string | Uint8Array | Iterable<string>): void {
  if (typeof content === 'string') keep(path, new TextEncoder().encode(content))
  else if (content instanceof Uint8Array) keep(path, new Uint8Array(content))
  else put([path, { content: new Blob([...content]), writtenMs: Date.now() }])
}

/** A new file, for what comes in pieces. */
export async function writerOf(path: string): Promise<FileWriter> {
  const pieces: Uint8Array<ArrayBuffer>[] = []
  return {
    write: async (bytes) => void pieces.push(new Uint8Array(bytes)),
    close: async () => put([path, { content: new Blob(pieces), writtenMs: Date.now() }]),
  }
}

export async function copy(from: string, to: string): Promise<void> {
  put([to, found(from)])
}

/** A program of the person's own has no place in a page. */
export async function exportOf(path: string): Promise<unknown> {
  throw new Refusal(
    phrase`${path}: a custom model is executable code and can be loaded only from the command line.`,
  )
}

function keep(path: string, bytes: Uint8Array<ArrayBuffer>): void {
  const content = bytes.length > copiedBytesMax ? new Blob([bytes]) : bytes
  put([path, { content, writtenMs: Date.now() }])
}

function part({ content }: StoredFile, from: number, to: number): Uint8Array {
  if (!(content instanceof Blob)) return content.slice(from, to)
  return new Uint8Array(new FileReaderSync().readAsArrayBuffer(content.slice(from, to)))
}

function found(path: string): StoredFile {
  const file = fileAt(path)
  if (file === undefined) throw Object.assign(new Error(`${path} does not exist.`), { code: 'ENOENT' })
  return file
}
