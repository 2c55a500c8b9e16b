/** Root gets no sandbox from Chromium and may write everywhere, so tests that run as root start the app as `nobody`. */
import { spawnSync } from 'node:child_process'

const nobody = 65534

export const isRoot = process.getuid?.() === 0

/** Options for `spawn`. */
export const ordinaryUser: { uid?: number; gid?: number } = isRoot ? { uid: nobody, gid: nobody } : {}

/** Makes the app's user the owner of everything that a test has put into the folder. */
export function handOver(folder: string): void {
  if (isRoot) spawnSync('chown', ['-R', `${nobody}:${nobody}`, folder])
}
