/**
 * Drops the data in a folder that has not reached the disk.
 *
 * Fault model: a power loss takes the blocks that ext4 has never written. A file that is open only for appending loses
 * them from its end; in any other they become zeros, since its length may have been synced. Overwrites, the rest of a
 * block that is on the disk, and all changes to folders survive, although a real power loss can take them too.
 *
 * Invariant: no synced byte changes, and no file outside the folder. A file that is in doubt is left as it is.
 */
import { constants, readFileSync, readlinkSync, type BigIntStats } from 'node:fs'
import { lstat, open, readdir, realpath, type FileHandle } from 'node:fs/promises'
import { join } from 'node:path'
import { UserError } from '../../../../contract/user-error.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import { idsIn, tryRead } from '../process-table.ts'
import type { ByteRange, UnsyncedRanges } from './filefrag.ts'

interface OwnFile {
  readonly path: string
  readonly stats: BigIntStats
}

export interface UnsyncedFile extends OwnFile {
  /** Ascending, and within the file. */
  readonly ranges: readonly ByteRange[]
  readonly isAppended: boolean
}

const chunkBytes = 1 << 20
const zeros = Buffer.alloc(chunkBytes)
/** Syncs that run side by side share the journal's commits. */
const syncsAtOnce = 32

/**
 * `stopped` are all processes that write to the folder. Call this before they are killed: ext4 flushes a file that was once
 * truncated to nothing when it is closed.
 */
export async function findUnsynced(
  folder: string,
  stopped: readonly number[],
  rangesOf: UnsyncedRanges,
): Promise<UnsyncedFile[]> {
  const files = await ownFiles(folder)
  const appended = appendedPaths(stopped)
  const reported = await rangesOf(files.map(({ path }) => path))
  return files.flatMap((file, index) => {
    const size = Number(file.stats.size)
    const ranges = reported[index]!.flatMap(({ from, to }) =>
      from < size ? [{ from, to: Math.min(to, size) }] : [],
    )
    return ranges.length === 0 ? [] : [{ ...file, ranges, isAppended: appended.has(file.path) }]
  })
}

/** Call this once the processes are dead. Returns the number of bytes that were cut off or changed to zero. */
export async function dropUnsynced(files: readonly UnsyncedFile[]): Promise<number> {
  let bytes = 0
  for (const file of files)
    await withOpen(file, constants.O_RDWR, async (handle, { size, ctimeNs }) => {
      if (size === file.stats.size && ctimeNs === file.stats.ctimeNs) bytes += await drop(handle, file)
    })
  return bytes
}

/** Makes the folder's present contents durable, so that no later power loss takes them. */
export async function syncFolder(folder: string): Promise<void> {
  const files = await ownFiles(folder)
  for (let first = 0; first < files.length; first += syncsAtOnce)
    await Promise.all(
      files
        .slice(first, first + syncsAtOnce)
        .map((file) => withOpen(file, constants.O_RDONLY, (handle) => handle.datasync())),
    )
}

/** The regular files with data that no other name leads to, on the folder's own file system. No link is followed. */
async function ownFiles(folder: string): Promise<OwnFile[]> {
  const root = await lstat(folder, { bigint: true })
  if (!root.isDirectory()) throw new UserError(textFor('power.folderIsLink'))
  const files: OwnFile[] = []
  const folders = [await realpath(folder)]
  for (const parent of folders) {
    const paths = (await readdir(parent).catch(() => [])).map((name) => join(parent, name))
    const found = await Promise.all(paths.map((path) => lstat(path, { bigint: true }).catch(() => null)))
    for (const [index, stats] of found.entries()) {
      const path = paths[index]!
      // A line break in a name could pass for a line of the report.
      if (stats?.dev !== root.dev || /[\n\r]/.test(path)) continue
      if (stats.isDirectory()) folders.push(path)
      else if (stats.isFile() && stats.nlink === 1n && stats.size > 0n) files.push({ path, stats })
    }
  }
  return files
}

/** Does nothing unless the path still leads to that file alone, and it may be opened. */
async function withOpen(
  { path, stats }: OwnFile,
  mode: number,
  work: (handle: FileHandle, now: BigIntStats) => Promise<void>,
): Promise<void> {
  const handle = await open(path, mode | constants.O_NOFOLLOW | constants.O_NONBLOCK).catch(() => null)
  if (handle === null) return
  try {
    const now = await handle.stat({ bigint: true })
    if (now.dev === stats.dev && now.ino === stats.ino && now.nlink === 1n) await work(handle, now)
  } finally {
    await handle.close()
  }
}

async function drop(handle: FileHandle, { ranges, stats, isAppended }: UnsyncedFile): Promise<number> {
  const size = Number(stats.size)
  const tailFrom = isAppended
    ? ranges.reduceRight((end, { from, to }) => (to === end ? from : end), size)
    : size
  let bytes = 0
  for (const { from, to } of ranges)
    for (let at = from; at < to; at += chunkBytes) {
      const length = Math.min(chunkBytes, to - at)
      const { buffer } = await handle.read(Buffer.alloc(length), 0, length, at)
      if (buffer.equals(zeros.subarray(0, length))) continue
      if (at >= tailFrom) {
        // The zeros before the first appended byte may be a length that was set in advance, and synced.
        const end = at + buffer.findIndex((byte) => byte !== 0)
        await handle.truncate(end)
        return bytes + size - end
      }
      await handle.write(zeros, 0, length, at)
      bytes += buffer.reduce((count, byte) => count + Math.sign(byte), 0)
    }
  return bytes
}

/** The files that these processes have open for appending, and cannot write in any other way. */
function appendedPaths(pids: readonly number[]): Set<string> {
  const appended = new Set<string>()
  const writable = new Set<string>()
  const read = (path: string): string => tryRead(() => readFileSync(path, 'utf8')) ?? ''
  for (const pid of pids) {
    for (const descriptor of idsIn(`/proc/${pid}/fd`)) {
      const path = tryRead(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`))
      const flags = parseInt(
        /^flags:\s*(\d+)/m.exec(read(`/proc/${pid}/fdinfo/${descriptor}`))?.[1] ?? '0',
        8,
      )
      if (path === null || (flags & (constants.O_WRONLY | constants.O_RDWR)) === 0) continue
      if ((flags & constants.O_APPEND) === 0) writable.add(path)
      else appended.add(path)
    }
    for (const [, path] of read(`/proc/${pid}/maps`).matchAll(/^\S+ .w.s [^/\n]+(\/.*)$/gm))
      writable.add(path!)
  }
  return new Set([...appended].filter((path) => !writable.has(path)))
}
