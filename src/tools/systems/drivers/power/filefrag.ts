/** Asks the file system which blocks of a file have never reached the disk. `filefrag` of e2fsprogs makes the FIEMAP call. */
import { UserError } from '../../../../contract/user-error.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'
import type { NodeProcess } from '../node-process.ts'
import type { ProcessGroups } from '../process-groups.ts'

/** The bytes from `from` up to, but without, `to`. */
export interface ByteRange {
  readonly from: number
  readonly to: number
}

/** Returns each file's ranges, in ascending order. They may reach beyond its end. Rejects with a `UserError`. */
export type UnsyncedRanges = (paths: readonly string[]) => Promise<ByteRange[][]>

const unitBytes = 1024
const pathsPerCall = 200
const callMsMax = 30_000

/** `delalloc`: the block has no place on the disk yet. `unwritten`: it has one, which reads as zeros after a restart. */
const unsyncedFlags = ['delalloc', 'unwritten']
/** Any other flag, such as `inline` or `shared`, changes what these two mean. */
const knownFlags = [...unsyncedFlags, 'unknown_loc', 'last', 'eof']

/** The paths must be absolute, and free of line breaks. */
export function filefrag(program: string, processes: ProcessGroups): UnsyncedRanges {
  return async (paths) => {
    const ranges: ByteRange[][] = []
    for (let first = 0; first < paths.length; first += pathsPerCall) {
      const batch = paths.slice(first, first + pathsPerCall)
      ranges.push(...parseReport(await run(program, batch, processes), batch))
    }
    return ranges
  }
}

/** Refuses a report that is not about exactly these files, in this order. */
export function parseReport(lines: readonly string[], paths: readonly string[]): ByteRange[][] {
  const ranges: ByteRange[][] = []
  for (const line of lines) {
    if (line.startsWith('File size of ')) {
      if (!line.startsWith(`File size of ${paths[ranges.length]} is `)) throw unreadable()
      ranges.push([])
    }
    const [, first, last, flagList] = /^ *\d+: *(\d+)\.\. *(\d+):.*: +([\w,]+)$/.exec(line) ?? []
    const flags = flagList?.split(',') ?? []
    if (
      flags.some((flag) => unsyncedFlags.includes(flag)) &&
      flags.every((flag) => knownFlags.includes(flag))
    )
      ranges.at(-1)?.push({ from: Number(first) * unitBytes, to: (Number(last) + 1) * unitBytes })
  }
  if (ranges.length !== paths.length) throw unreadable()
  return ranges
}

async function run(program: string, paths: readonly string[], processes: ProcessGroups): Promise<string[]> {
  const lines: string[] = []
  let onExit!: () => void
  const ended = new Promise<void>((resolve) => (onExit = resolve))
  const child: NodeProcess = await processes.spawn({
    command: program,
    args: ['-v', `-b${unitBytes}`, ...paths],
    env: { LC_ALL: 'C' },
    whenMissing: textFor('power.noFilefrag'),
    onStdout: (line) => lines.push(line),
    onStderr: () => undefined,
    onExit,
  })
  const timer = setTimeout(() => void child.kill().then(onExit), callMsMax)
  void child.exited.then(() => clearTimeout(timer))
  await ended
  if (child.exitCode === 0) return lines
  throw new UserError(textFor('power.filefragFailed', { reason: child.lastLines.at(-1) ?? '–' }))
}

function unreadable(): UserError {
  return new UserError(textFor('power.unreadableReport'))
}
