/** Lists the machine's processes: from Linux's /proc, or elsewhere from `ps`. */
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'

export interface ProcessStatus {
  readonly id: number
  /** The letter that `ps` shows: `T` is stopped, and `Z` has exited. */
  readonly state: string
  readonly parent: number
  readonly group: number
  /** `ps` has no portable column for the session, so its rows repeat the group. */
  readonly session: number
}

const psMsMax = 5_000

/** Null if the platform cannot show them. A list counts only if it includes this process. */
export function listProcesses(): ProcessStatus[] | null {
  for (const list of [() => statusesIn('/proc'), listWithPs]) {
    const all = list()
    if (all.some(({ id }) => id === process.pid)) return all
  }
  return null
}

export function listWithPs(): ProcessStatus[] {
  if (process.platform === 'win32') return []
  const columns = ['pid', 'ppid', 'pgid', 'stat'].flatMap((name) => ['-o', `${name}=`])
  const { status, stdout } = spawnSync('ps', ['-A', ...columns], { encoding: 'utf8', timeout: psMsMax })
  if (status !== 0) return []
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +(\d+) +(\S)/gm)].map(([, id, parent, group, state]) => ({
    id: Number(id),
    state: state!,
    parent: Number(parent),
    group: Number(group),
    session: Number(group),
  }))
}

/** The processes in the groups and sessions that `leaders` began, those named in `others`, and all their descendants. */
export function familyOf(
  all: readonly ProcessStatus[],
  leaders: readonly number[],
  others: readonly number[] = [],
): Set<number> {
  const members = all.filter(({ group, session }) => leaders.includes(group) || leaders.includes(session))
  const found = new Set([...members.map(({ id }) => id), ...others])
  for (const ancestor of found) for (const { id, parent } of all) if (parent === ancestor) found.add(id)
  return found
}

/** The processes or threads in a folder of /proc; none where there is no such folder. */
export function idsIn(folder: string): number[] {
  return (tryRead(() => readdirSync(folder)) ?? []).filter((name) => /^\d+$/.test(name)).map(Number)
}

export function statusesIn(folder: string): ProcessStatus[] {
  return idsIn(folder).flatMap((id) => {
    const stat = tryRead(() => readFileSync(`${folder}/${id}/stat`, 'latin1'))
    if (stat === null) return []
    // The program's name, in parentheses, may contain anything.
    const [state = '', parent, group, session] = stat.slice(stat.lastIndexOf(')') + 2).split(' ', 4)
    return [{ id, state, parent: Number(parent), group: Number(group), session: Number(session) }]
  })
}

/** A process may end, or close a file, while it is read. */
export function tryRead<T>(read: () => T): T | null {
  try {
    return read()
  } catch {
    return null
  }
}
