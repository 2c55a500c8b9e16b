/** Tries whether the file system of a run's folder tells synced from unsynced data. */
import { existsSync } from 'node:fs'
import { open, statfs } from 'node:fs/promises'
import { join } from 'node:path'
import { remove } from '#platform/files.ts'
import { reasonOf, UserError } from '../../../../contract/user-error.ts'
import { textFor, type CatalogueText } from '../../../../core/text/catalogue-text.ts'
import { ProcessGroups } from '../process-groups.ts'
import { foldersOf } from '../search-path.ts'
import { filefrag, type UnsyncedRanges } from './filefrag.ts'

export type PowerProbe =
  | { readonly problem: null; readonly rangesOf: UnsyncedRanges }
  /** A clause that says why power loss is not available. */
  | { readonly problem: CatalogueText }

const ext4Magic = 0xef53
/** A multiple of every block size. */
const sampleBytes = 64 * 1024
/** Another program's `sync` may flush a sample. */
const attemptsMax = 3

const probes = new WeakMap<ProcessGroups, Promise<PowerProbe>>()

/** Probes once per run. */
export function powerProbeOf(processes: ProcessGroups): Promise<PowerProbe> {
  // An ordinary user's PATH lacks the last two on Debian.
  const folders = [...foldersOf(process.env['PATH']), '/usr/sbin', '/sbin']
  return probes.getOrInsertComputed(processes, () => probeFolder(processes.folder, folders, processes))
}

/** Why a run cannot have a power loss, as a clause; null if it can. */
export async function powerLossProblem(): Promise<CatalogueText | null> {
  const processes = new ProcessGroups()
  try {
    return (await powerProbeOf(processes)).problem
  } finally {
    await processes.close()
  }
}

export async function probeFolder(
  folder: string,
  programFolders: readonly string[],
  processes: ProcessGroups,
): Promise<PowerProbe> {
  if (process.platform !== 'linux') return { problem: textFor('power.needsLinux') }
  const program = programFolders.map((name) => join(name, 'filefrag')).find((path) => existsSync(path))
  try {
    // A copy-on-write file system reports an overwrite of synced data like a new block.
    if ((await statfs(folder)).type !== ext4Magic) return { problem: textFor('power.needsExt4') }
    if (program === undefined) return { problem: textFor('power.noFilefrag') }
    const rangesOf = filefrag(program, processes)
    for (let attempt = 0; attempt < attemptsMax; attempt++)
      if (await showsUnsynced(join(folder, 'power-probe'), rangesOf)) return { problem: null, rangesOf }
    return { problem: textFor('power.notShown') }
  } catch (error) {
    return { problem: problemOf(error) }
  }
}

export function problemOf(error: unknown): CatalogueText {
  return error instanceof UserError ? error.sentence : textFor('power.error', { reason: reasonOf(error) })
}

/** Whether a file with a synced and an unsynced half is reported as such. */
async function showsUnsynced(path: string, rangesOf: UnsyncedRanges): Promise<boolean> {
  const handle = await open(path, 'ax')
  try {
    await handle.write(Buffer.alloc(sampleBytes, 1))
    await handle.datasync()
    await handle.write(Buffer.alloc(sampleBytes, 2))
    const [ranges = []] = await rangesOf([path])
    if (ranges.some(({ from }) => from < sampleBytes)) throw new UserError(textFor('power.notShown'))
    return ranges.length > 0
  } finally {
    await handle.close()
    remove(path)
  }
}
