/** Signals a process together with everything that it started. */
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { UserError } from '../../../contract/user-error.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { familyOf, idsIn, listProcesses, statusesIn, tryRead } from './process-table.ts'

export const isWindows = process.platform === 'win32'

/** Every process gets a tag in this variable. Its descendants inherit it, whatever group, session or parent they have. */
export const tagVariable = 'FAULTLINE_PROCESS'

const interruptMsMax = 1_000
const exitMsMax = 5_000

/** Whether a signal also reaches the descendants that have left a process's group. `taskkill` finds them itself. */
export function reachesDescendants(): boolean {
  return isWindows || listProcesses() !== null
}

/** Kills the process group of `leader`, and its descendants that have left the group. Returns the ids that it knows. */
export function killGroup(leader: number): number[] {
  if (isWindows) {
    spawnSync('taskkill', ['/pid', String(leader), '/t', '/f'], { windowsHide: true })
    return []
  }
  // A stopped process cannot fork while its descendants are listed.
  signal(-leader, 'SIGSTOP')
  const ids = [...descendantsOf(leader)]
  for (const id of ids) signal(id, 'SIGKILL')
  signal(-leader, 'SIGKILL')
  return ids
}

/** On Linux, waits a limited time for killed processes to exit. Until then they hold their ports, files and shared memory. */
export async function waitForExits(ids: readonly number[]): Promise<void> {
  const untilMs = performance.now() + exitMsMax
  for (const id of ids) while (hasThreadOutside('ZX', id) && performance.now() < untilMs) await setTimeout(1)
}

/**
 * Like `killGroup`, after SIGINT and a short wait for the leader's exit. A server can then free what would outlive it, such as
 * PostgreSQL's System V shared memory.
 */
export async function interruptGroup(leader: number, exited: Promise<void>): Promise<void> {
  if (isWindows) return void killGroup(leader)
  // Once the leader has exited, nothing links it to the descendants that have left its session.
  const all = listProcesses() ?? []
  const family = familyOf(all, [leader])
  const groups = new Set(all.filter(({ id }) => family.has(id)).map(({ group }) => group))
  signal(-leader, 'SIGINT')
  continueGroup(leader)
  await Promise.race([exited, setTimeout(interruptMsMax, undefined, { ref: false })])
  await waitForExits([...groups.add(leader)].flatMap((group) => (signal(-group, 0) ? killGroup(group) : [])))
}

/**
 * On Linux, kills the processes whose tag starts with `tag`. The search repeats, because a process may fork during the
 * listing.
 */
export function killTagged(tag: string): void {
  const killed = new Set<number>()
  for (;;) {
    const found = taggedWith(tag).filter((id) => !killed.has(id))
    if (found.length === 0) return
    for (const id of found) {
      signal(id, 'SIGKILL')
      killed.add(id)
    }
  }
}

export function checkCanPause(): void {
  if (isWindows) throw new UserError(textFor('process.cannotPauseOnWindows'))
}

/**
 * Stops the group and its descendants: each of PostgreSQL's processes leads a group of its own. SIGSTOP is asynchronous,
 * so on Linux this waits until all their threads have stopped, which one in uninterruptible I/O does only when that
 * completes. Returns their ids, or null if the time was up first.
 */
export async function stopGroup(leader: number, tag: string, waitMsMax: number): Promise<number[] | null> {
  checkCanPause()
  signal(-leader, 'SIGSTOP')
  const untilMs = performance.now() + waitMsMax
  const stopped = new Set<number>()
  // The search repeats, because a process may fork until it has stopped.
  for (;;) {
    // A search blocks this thread. So the fault's other targets are signalled first, and answers are recorded in between.
    await setTimeout(1)
    const found = [...descendantsOf(leader, tag)].filter((id) => !stopped.has(id))
    if (found.length === 0) return [...stopped]
    for (const id of found) {
      signal(id, 'SIGSTOP')
      stopped.add(id)
    }
    while (found.some((id) => hasThreadOutside('TtZX', id))) {
      if (performance.now() > untilMs) return null
      await setTimeout(1)
    }
  }
}

export function continueGroup(leader: number, tag?: string): void {
  if (isWindows) return
  for (const id of descendantsOf(leader, tag)) signal(id, 'SIGCONT')
  signal(-leader, 'SIGCONT')
}

/** Returns whether a process got the signal. 0 only asks that. */
function signal(target: number, name: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(target, name)
  } catch (error) {
    // The process has exited. macOS returns EPERM for a group of zombies.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
    return false
  }
}

function hasThreadOutside(states: string, id: number): boolean {
  return statusesIn(`/proc/${id}/task`).some(({ state }) => !states.includes(state))
}

function descendantsOf(leader: number, tag?: string): Set<number> {
  return familyOf(listProcesses() ?? [], [leader], tag === undefined ? [] : taggedWith(tag))
}

function taggedWith(tag: string): number[] {
  return idsIn('/proc').filter(
    (id) => tryRead(() => readFileSync(`/proc/${id}/environ`))?.includes(`${tagVariable}=${tag}`) === true,
  )
}
