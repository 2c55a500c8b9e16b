/**
 * Fault model of the disk: a crash loses what was not synced; a sync that was under way at the crash may have reached
 * the disk or not, as a whole (one transaction). Whatever else happens to it is a fault of its own, and goes through `disk/`.
 */
import { hashOf } from '../base/hash.ts'
import { placeOf, type Medium, type StoredRow } from '../disk/medium.ts'
import {
  applyWrite,
  copyOf,
  emptyDisk,
  type DiskImage,
  type DurableWrite,
  type Row,
  type TableSpec,
} from '../model/durable.ts'
import type { GatedWrite } from '../node/gate.ts'

export class SimulatedDisk implements Medium {
  readonly #tables: TableSpec
  #image: DiskImage
  /** The last write of the sync that is under way; 0: there is none. */
  #syncing = 0
  #lastWritten: readonly DurableWrite[] = []
  /** Texts and checksums exist only from the moment at which somebody changes them until the node has read them. */
  #stored: readonly StoredRow[] | null = null

  constructor(tables: TableSpec) {
    this.#tables = tables
    this.#image = emptyDisk(tables)
  }

  /** Goes on with what another disk held; the caller keeps that one. */
  continueFrom(image: DiskImage): void {
    this.#image = copyOf(image)
  }

  /** What is safe, as far as its node knows. Not to be changed by the caller. */
  get image(): DiskImage {
    return this.#image
  }

  get isSyncing(): boolean {
    return this.#syncing > 0
  }

  /** Everything up to that write goes to the disk together. */
  beginSync(upTo: number): void {
    this.#syncing = upTo
  }

  /** The sync has reached the disk. `waiting` has its writes, and maybe later ones; gives the last that is safe. */
  endSync(waiting: readonly GatedWrite[]): number {
    const upTo = this.#syncing
    this.#syncing = 0
    for (const { version, writes } of waiting) {
      if (version > upTo) break
      for (const write of writes) applyWrite(this.#image, write)
      this.#lastWritten = writes
    }
    return upTo
  }

  /** Power goes: gives the versions that are lost. `luck` decides for a sync under way. */
  crash(waiting: readonly GatedWrite[], luck: boolean): number[] {
    if (!luck) this.#syncing = 0
    const safe = this.endSync(waiting)
    return waiting.flatMap(({ version }) => (version > safe ? [version] : []))
  }

  wipe(): void {
    this.#image = emptyDisk(this.#tables)
    this.#stored = null
  }

  /** The node has read it, and found it changed so. */
  read(changes: readonly DurableWrite[]): void {
    for (const change of changes) applyWrite(this.#image, change)
    this.#stored = null
  }

  rows(): readonly StoredRow[] {
    if (this.#stored !== null) return this.#stored
    const last = new Set(this.#lastWritten.map(placeOf))
    return [...this.#image].flatMap(([table, rows]) =>
      [...rows].map(([key, value]) => {
        const [place, text] = [{ table, key }, JSON.stringify(value)]
        return {
          table,
          key,
          text,
          sum: this.checksum(place, text),
          version: last.has(placeOf(place)) ? 1 : 0,
        }
      }),
    )
  }

  put(row: StoredRow): void {
    this.#stored = this.rows().map((one) => (one.table === row.table && one.key === row.key ? row : one))
  }

  replace(rows: readonly StoredRow[]): void {
    this.#stored = rows
  }

  /** The end of a file has what each of its tables grew by last. */
  cut(share: number): void {
    const rows = this.rows()
    this.#stored = Object.keys(this.#tables).flatMap((name) => {
      const own = rows.filter(({ table }) => table === name)
      return own.slice(0, Math.round(own.length * (1 - share)))
    })
  }

  checksum(place: Row, text: string): number {
    return Number.parseInt(hashOf(`${placeOf(place)} ${text}`).slice(0, 12), 16)
  }
}
