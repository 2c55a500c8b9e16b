/** The files of a history, as sources of bytes. */
import {
  joinPath,
  isFolder,
  pathExists,
  baseNameOf,
  listFolder,
  fileSize,
  streamFile,
} from '#platform/files.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { diskReadProblem, withDiskErrors } from '../../../platform/disk-problem.ts'
import type { Chunks } from './history-text.ts'

export interface HistoryInput {
  readonly name: string
  readonly bytesTotal: number | null
  /** Streams the bytes from the start. May be called again. */
  chunks(): Chunks
}

/** In order of preference; `history.txt` has no times. */
const storeNames = ['history.edn', 'history.edn.gz', 'history.jsonl', 'history.json', 'history.txt']
const logName = /^[^.].*\.(?:edn|jsonl|ndjson|json|csv|tsv|log|txt)(?:\.\d+)?(?:\.gz)?$/i
const mappingName = /(?:^|[.-])mapping\.json$/i

/** Throws a `UserError` for a path that cannot be read, a folder without logs, or a file that is named twice. */
export function inputsAt(paths: readonly string[]): HistoryInput[] {
  const files = paths.flatMap(filesAt)
  const duplicate = files.find((file, index) => files.indexOf(file) !== index)
  if (duplicate !== undefined) throw new UserError(problemAt(duplicate, textFor('logFormat.duplicateFile')))
  return files.map(fileInput)
}

/** The shortest names that tell the files apart. */
export function shortNames(inputs: readonly HistoryInput[]): string[] {
  const names = inputs.map(({ name }) => baseNameOf(name))
  return new Set(names).size === names.length ? names : inputs.map(({ name }) => name)
}

/** A stream can be read only once, so its bytes are buffered. A later reading continues where an earlier one stopped. */
export function streamInput(name: string, stream: Chunks, bytesTotal: number | null): HistoryInput {
  const buffered: Uint8Array[] = []
  const iterator = stream[Symbol.asyncIterator]()
  let hasEnded = false
  return {
    name,
    bytesTotal,
    async *chunks() {
      yield* buffered
      while (!hasEnded) {
        const next = await iterator.next()
        if (next.done === true) hasEnded = true
        else {
          buffered.push(next.value)
          yield next.value
        }
      }
    },
  }
}

/** Copies an input into memory, so that it stays the same if the upload is deleted or the log grows. */
export async function inMemory(input: HistoryInput): Promise<HistoryInput> {
  const copy = streamInput(input.name, input.chunks(), input.bytesTotal)
  for await (const _ of copy.chunks());
  return copy
}

/** The history of a Jepsen or Maelstrom store folder (one test's, or that of `latest`), else all logs in a folder. */
function filesAt(path: string): string[] {
  if (!pathExists(path) || !isFolder(path)) return [path]
  const folders = [path, joinPath(path, 'latest'), joinPath(path, 'store', 'latest')]
  const stored = folders
    .flatMap((folder) => storeNames.map((name) => joinPath(folder, name)))
    .find(pathExists)
  if (stored !== undefined) return [stored]
  const logs = withDiskErrors(path, () => listFolder(path), diskReadProblem)
    .filter((name) => logName.test(name) && !mappingName.test(name))
    .sort()
    .map((name) => joinPath(path, name))
  if (logs.length > 0) return logs
  throw new UserError(problemAt(path, textFor('logFormat.noLogsInFolder')))
}

function fileInput(path: string): HistoryInput {
  const bytesTotal = withDiskErrors(path, () => fileSize(path), diskReadProblem)
  if (isFolder(path)) throw new UserError(problemAt(path, textFor('file.expectedFile')))
  async function* chunks(): Chunks {
    try {
      yield* streamFile(path)
    } catch (error) {
      throw diskReadProblem(error, path)
    }
  }
  // A pipe has no size.
  return bytesTotal === 0 ? streamInput(path, chunks(), 0) : { name: path, bytesTotal, chunks }
}
