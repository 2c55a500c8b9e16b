/** The folder with the nodes' SQLite files. */
// oxlint-disable-next-line no-restricted-imports -- `removeOtherDatabases` must not wait for a file that is in use.
import { existsSync, mkdirSync, readdirSync, rmdirSync, unlinkSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { remove } from '#platform/busy-retry.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { UserError } from '../../../contract/user-error.ts'

/** A node's database, or the `probe.db` with which the app tests a folder, and SQLite's files beside them. */
const ownFile = /^(n\d+|probe)\.db(-wal|-shm|-journal)?$/
/** Each run has a folder that is named after its id. */
const runId = /^\d{8}-\d{6}-[0-9a-f]{6}$/

/** The database file of a node. */
export function databaseFile(folder: string, node: NodeId): string {
  return join(folder, `${node}.db`)
}

/** Prepares the folder for a new run. Throws if it contains the databases of another run. */
export function prepareFolder(folder: string, nodes: readonly NodeId[]): void {
  try {
    mkdirSync(folder, { recursive: true })
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException
    throw new UserError(textFor('run.cluster.folderNotCreated', { folder, code }))
  }
  const existing = nodes.find((node) => existsSync(databaseFile(folder, node)))
  if (existing !== undefined)
    throw new UserError(textFor('run.cluster.folderInUse', { folder, file: `${existing}.db` }))
}

/** Deletes a node's database, for a disk wipe. The folder is created again if another program has deleted it. */
export function wipeDatabase(folder: string, node: NodeId): void {
  mkdirSync(folder, { recursive: true })
  for (const suffix of ['', '-wal', '-shm']) remove(databaseFile(folder, node) + suffix)
}

/**
 * Deletes the databases of all runs but the one in `runFolder`, and none of the user's files. Windows cannot delete a file
 * that another program has open, so that one is left for the next call, without waiting for it.
 */
export function removeOtherDatabases(runFolder: string): void {
  if (existsSync(runFolder)) removeDatabasesIn(dirname(runFolder), runFolder)
}

/** Clears the runs' folders in `folder`, and `folder` itself, where releases up to 0.7.0 kept the databases. */
function removeDatabasesIn(folder: string, keptFolder: string): void {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name)
    const isOtherRun = entry.isDirectory() && runId.test(entry.name) && path !== keptFolder
    try {
      if (ownFile.test(entry.name)) unlinkSync(path)
      if (isOtherRun) {
        removeDatabasesIn(path, keptFolder)
        rmdirSync(path)
      }
    } catch {
      // It is in use, or holds the user's files.
    }
  }
}
