/** What a process and its descendants use, from Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs'

export interface Usage {
  readonly cpuSeconds: number
  /** The proportional set size, which counts a shared page once. */
  readonly memoryMb: number
}

const ticksPerSecond = 100

export function usageOf(root: number): Usage {
  const processes = readdirSync('/proc')
    .map(Number)
    .filter(Number.isInteger)
    .map((pid) => {
      const fields = readOrEmpty(`/proc/${pid}/stat`).split(') ').at(-1)!.split(' ').map(Number)
      return { pid, parent: fields[1], ticks: fields[11]! + fields[12]! }
    })
  const family = processes.filter(({ pid }) => pid === root)
  if (family.length === 0) throw new Error('The measured process has ended.')
  for (const { pid } of family) family.push(...processes.filter(({ parent }) => parent === pid))
  const kilobytesOf = (pid: number): number =>
    Number(/^Pss: +(\d+)/m.exec(readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8'))![1])
  return {
    cpuSeconds: family.reduce((sum, { ticks }) => sum + ticks, 0) / ticksPerSecond,
    memoryMb: family.reduce((sum, { pid }) => sum + kilobytesOf(pid), 0) / 1024,
  }
}

/** Another process may end while the list is read. */
function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
