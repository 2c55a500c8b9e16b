/** Queries of On disk, and Raft disks that are made by hand. */
import { stops, type DiskQuery, type DiskTable } from '../../src/core/model/display/disk-table.ts'
import type { DiskImage } from '../../src/core/model/durable.ts'
import { imageSource } from '../../src/core/protocol/_parts/on-disk/image-source.ts'
import type { DiskSource } from '../../src/core/protocol/_parts/on-disk/read-disks.ts'
import { raft } from '../../src/core/protocol/raft/machine.ts'
import { formatText } from '../../src/core/text/format.ts'
import { noDiskActivity } from '../../src/core/trace/disk-activity.ts'

export function diskQuery(change: Partial<DiskQuery> = {}): DiskQuery {
  return { width: 5, upTo: null, stops, requests: [], file: null, ...change }
}

/** Entry i has the i-th term, and holds request i of c1, which writes 10 i + term to x. */
export function raftDisk(terms: readonly number[]): DiskImage {
  const log = terms.map((term, i) => {
    const operation = { f: 'write', key: 'x', value: 10 * (i + 1) + term }
    return [i + 1, { term, kind: 'command', client: 'c1', seq: i + 1, operation }] as const
  })
  return new Map([
    ['hardState', new Map([['current', { term: terms.at(-1) ?? 0, votedFor: 'n1' }]])],
    ['log', new Map(log)],
    ['snapshot', new Map()],
  ]) as DiskImage
}

/** `commits` has each node's commit index, or null if the node is down. */
export function raftDisks(disks: readonly DiskImage[], commits: readonly (number | null)[]): DiskSource {
  const nodes = disks.map((disk, i) => {
    const decided = commits[i] ?? null
    return { node: `n${i + 1}`, disk, view: decided === null ? null : { progress: { decided }, log: [] } }
  })
  return imageSource(raft, nodes as never, noDiskActivity())
}

/** Each file as a list of its columns: `x=5/term 1`, or a dash. */
export function shownRows({ files }: DiskTable): string[][] {
  return files.map(({ cells }) =>
    cells.map(
      (group) =>
        group
          .map(({ text, note }) =>
            [text, note ?? []]
              .flat()
              .map((part) => formatText(part, 'en'))
              .join('/'),
          )
          .join(' + ') || '–',
    ),
  )
}
