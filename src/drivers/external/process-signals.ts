/** Signals a process together with everything that it started. */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import { UserError } from '../../contract/user-error.ts'
import { textFor } from '../../core/text/catalogue-text.ts'

export const isWindows = process.platform === 'win32'

/** The longest wait for a process to stop. A thread in uninterruptible I/O stops only when the I/O completes. */
const stopWaitMsMax = 2_000

interface Status {
  readonly id: number
  readonly state: string
  readonly parent: number
  readonly group: number
}

/** Kills the process group of `leader`, and on Linux also its descendants that have left the group. */
export function killGroup(leader: number): void {
  if (isWindows)
    return void spawnSync('taskkill', ['/pid', String(leader), '/t', '/f'], { windowsHide: true })
  // A stopped process cannot fork while its descendants are listed.
  signal(-leader, 'SIGSTOP')
  for (const id of descendantsOf(leader)) signal(id, 'SIGKILL')
  signal(-leader, 'SIGKILL')
}

/** Every process gets a tag in this variable. Its descendants inherit it, whatever group, session or parent they have. */
export const tagVariable = 'FAULTLINE_PROCESS'

/**
 * On Linux, kills the processes whose tag starts with `tag`. The search repeats, because a process may fork during the
 * listing.
 */
export function killTagged(tag: string): void {
  const killed = new Set<number>()
  const hasTag = (id: number): boolean =>
    tryRead(() => readFileSync(`/proc/${id}/environ`))?.includes(`${tagVariable}=${tag}`) === true
  for (;;) {
    const found = idsIn('/proc').filter((id) => !killed.has(id) && hasTag(id))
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
 * Stops the group, and on Linux also its descendants: each of PostgreSQL's processes leads a group of its own. SIGSTOP
 * is asynchronous, so on Linux this resolves when all their threads have stopped.
 */
export async function stopGroup(leader: number): Promise<void> {
  checkCanPause()
  signal(-leader, 'SIGSTOP')
  const untilMs = performance.now() + stopWaitMsMax
  const isRunning = (id: number): boolean =>
    statusesIn(`/proc/${id}/task`).some(({ state }) => !'TtZX'.includes(state))
  const stopped = new Set<number>()
  // The search repeats, because a process may fork until it has stopped.
  while (performance.now() < untilMs) {
    const found = [...descendantsOf(leader)].filter((id) => !stopped.has(id))
    if (found.length === 0) return
    for (const id of found) {
      signal(id, 'SIGSTOP')
      stopped.add(id)
    }
    while (found.some(isRunning) && performance.now() < untilMs) await setTimeout(1)
  }
}

export function continueGroup(leader: number): void {
  if (isWindows) return
  for (const id of descendantsOf(leader)) signal(id, 'SIGCONT')
  signal(-leader, 'SIGCONT')
}

function signal(target: number, name: NodeJS.Signals): void {
  try {
    process.kill(target, name)
  } catch (error) {
    // The process has exited. macOS returns EPERM for a group of zombies.
    if (!['ESRCH', 'EPERM'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error
  }
}

function descendantsOf(leader: number): Set<number> {
  const all = statusesIn('/proc')
  const found = new Set(all.filter(({ group }) => group === leader).map(({ id }) => id))
  for (const ancestor of found) for (const { id, parent } of all) if (parent === ancestor) found.add(id)
  return found
}

/** The processes or threads in a folder of /proc; none where there is no such folder. */
function idsIn(folder: string): number[] {
  return (tryRead(() => readdirSync(folder)) ?? []).filter((name) => /^\d+$/.test(name)).map(Number)
}

function statusesIn(folder: string): Status[] {
  return idsIn(folder).flatMap((id) => {
    const stat = tryRead(() => readFileSync(`${folder}/${id}/stat`, 'utf8'))
    if (stat === null) return []
    // The program's name, in parentheses, may contain anything.
    const [state = '', parent, group] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
    return [{ id, state, parent: Number(parent), group: Number(group) }]
  })
}

function tryRead<T>(read: () => T): T | null {
  try {
    return read()
  } catch {
    return null
  }
}
