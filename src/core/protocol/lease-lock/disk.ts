/** The lease lock on disk: for each name, the lock server's lease and the resource's counter. */
import { textFor } from '../../text/catalogue-text.ts'
import type { DiskFile } from '../_parts/on-disk/disk-file.ts'
import { keyLayout } from '../_parts/on-disk/key-layout.ts'
import { workerOf } from './face.ts'
import type { Cell, Lease } from './messages.ts'

export const disk = keyLayout({
  tables: ['leases', 'cells'],
  width: 1.8,
  titleOf: (key) => textFor('onDisk.lock.withCounter', { key }),
  cellsOf: (file, key) => [
    ...file.cell('leases', key, ({ owner, token }: Lease) => ({
      text:
        owner === null
          ? textFor('face.lock.free')
          : textFor(hasExpired(file, key, owner) ? 'onDisk.lock.expired' : 'onDisk.lock.heldBy', {
              worker: workerOf(owner),
            }),
      note: textFor('onDisk.lock.token', { token }),
      identity: `${owner} ${token}`,
    })),
    ...file.cell('cells', key, ({ value, highest }: Cell) => ({
      text: value.toFixed(0),
      note: highest > 0 ? textFor('onDisk.lock.token', { token: highest }) : textFor('onDisk.lock.count'),
    })),
  ],
})

/** A lease ends without a write, so its row stays until the next grant. */
function hasExpired(file: DiskFile, lock: string, owner: string): boolean {
  const lease = file.remembered(lock)
  return lease?.status === 'decided' && lease.text.startsWith(`${owner} `)
}
