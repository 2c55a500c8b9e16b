/** The folder with the nodes' SQLite files. */
import { existsSync, mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { remove } from '#platform/busy-retry.ts'
import type { NodeId } from '../../../core/model/identity.ts'

/** The database file of a node. */
export function databaseFile(folder: string, node: NodeId): string {
  return join(folder, `${node}.db`)
}

/** Prepares the folder for a new run. Throws if it contains the databases of another run. */
export function prepareFolder(folder: string, nodes: readonly NodeId[]): void {
  try {
    mkdirSync(folder, { recursive: true })
  } catch (error) {
    throw new Error(
      `The data folder ${folder} cannot be created: ${(error as NodeJS.ErrnoException).code}.`,
      {
        cause: error,
      },
    )
  }
  const existing = nodes.find((node) => existsSync(databaseFile(folder, node)))
  if (existing !== undefined)
    throw new Error(
      `The data folder ${folder} already contains ${existing}.db from another run; choose an empty folder.`,
    )
}

/** Deletes a node's database, for a disk wipe. The folder is created again if another program has deleted it. */
export function wipeDatabase(folder: string, node: NodeId): void {
  mkdirSync(folder, { recursive: true })
  for (const suffix of ['', '-wal', '-shm']) remove(databaseFile(folder, node) + suffix)
}
