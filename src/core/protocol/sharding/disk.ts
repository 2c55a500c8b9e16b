/** Sharding on disk: the configuration that each node has reached, and the file that holds each key. */
import { textFor } from '../../text/catalogue-text.ts'
import type { DiskFile } from '../_parts/on-disk/disk-file.ts'
import { keyLayout, writesOneOf } from '../_parts/on-disk/key-layout.ts'
import type { Cell, CellLook } from '../_parts/on-disk/layout.ts'
import type { Bundle, KeyRecord } from './messages.ts'
import type { DurableState } from './state.ts'

const bundlesMax = 32

export const disk = keyLayout({
  tables: ['keys'],
  legend: { open: textFor('onDisk.legend.leaving') },
  fixedColumns: () => [
    { title: textFor('onDisk.sharding.configuration'), width: 0.85, cellsOf: configurationCell },
  ],
  width: 0.85,
  cellsOf: (file, key) =>
    [
      ...file.cell('keys', key, (record: KeyRecord) => recordLook(key, record)),
      ...leavingCells(file, key),
    ].slice(0, 1),
})

function configurationCell(file: DiskFile): Cell[] {
  const [, latest] = file.bounds('configurations') ?? []
  if (latest !== undefined) return file.cell('configurations', latest, () => ({ text: `${latest}` }))
  return file.cell(
    'node',
    'place',
    ({ current }: Pick<DurableState, 'current'>) =>
      current && {
        text: current.number.toFixed(0),
        status: textFor('row.sharding.configuration', {
          number: current.number,
          owners: current.owners.join(', '),
        }),
      },
  )
}

function recordLook(key: string, { value, version, sessions }: KeyRecord): CellLook {
  return {
    text: JSON.stringify(value),
    note: `v${version.toFixed(0)}`,
    holds: (request) =>
      sessions.some(([client, seq]) => client === request.client && seq >= request.seq) &&
      writesOneOf(request, key, [value].flat()),
  }
}

/** A key stays in its old owner's outbox until the new owner has stored it. */
function leavingCells(file: DiskFile, key: string): Cell[] {
  return file.some('outbox', bundlesMax).flatMap((row) =>
    file.cell('outbox', row.key, ({ to, records }: Bundle) =>
      Object.hasOwn(records, key)
        ? {
            ...recordLook(key, records[key]!),
            note: `→ ${to}`,
            mark: 'open',
            status: textFor('onDisk.sharding.leaving', { to }),
          }
        : null,
    ),
  )
}
