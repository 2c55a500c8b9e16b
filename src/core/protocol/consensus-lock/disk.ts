/** The lock service on disk: the resource's counters, and the Raft log of the service's replicas. */
import { textFor } from '../../text/catalogue-text.ts'
import type { Column, Disks } from '../_parts/on-disk/layout.ts'
import { logLayout } from '../_parts/on-disk/log-layout.ts'
import { entryLook, type Entry } from '../raft/machine.ts'
import { lockGroupName } from './membership.ts'
import { workerOf, type LockCommand } from './state.ts'

export const disk = logLayout<Entry>({
  table: `${lockGroupName}.log`,
  word: 'entry',
  look(entry) {
    // The client of an entry is the replica that proposed it.
    const { request: _proposal, ...look } = entryLook(entry)
    if (entry.kind !== 'command' || entry.operation.f !== 'append') return look
    const command = entry.operation.value as unknown as LockCommand
    if (command.kind === 'tick') return { ...look, text: 'tick' }
    const worker = workerOf(command.session)
    if (command.kind === 'keepAlive') return { ...look, text: 'renew', note: worker }
    return { ...look, text: command.kind, note: 'lock' in command ? `${command.lock}, ${worker}` : worker }
  },
  snapshot: { table: `${lockGroupName}.snapshot`, key: 'last', field: 'index' },
  fixedColumns: (disks) => [counterColumn(disks)],
})

/** The counter that was written last, or else any. */
function counterColumn({ files, recent }: Disks): Column {
  const [stored] = files.flatMap((file) => file.some('cells', 1))
  const { key = '' } = recent.findLast(({ table }) => table === 'cells') ?? stored ?? {}
  return {
    title: textFor('onDisk.lock.counter', { key }),
    width: 1.2,
    cellsOf: (file) =>
      file.cell('cells', key, ({ value, highest }: { value: number; highest: number }) => ({
        text: value.toFixed(0),
        note: textFor('onDisk.lock.token', { token: highest }),
        status: textFor('onDisk.lock.fences', { token: highest }),
      })),
  }
}
