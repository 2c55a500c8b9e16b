/** The rows that a live node has made durable, according to its own events and not to its file. */
import type { StoredRow } from '../../../core/disk/medium.ts'
import { applyWrite, type DiskImage, type Row } from '../../../core/model/durable.ts'
import type { GatedWrite } from '../../../core/node/gate.ts'
import type { EventOf } from '../../../core/trace/event.ts'
import { checksumOf } from '../node/node-disk.ts'

export class DurableRows {
  /** The values are JSON texts, as in the file. */
  #tables: DiskImage = new Map()
  #pending: Pick<GatedWrite, 'version' | 'writes'>[] = []
  #synced = 0

  /** The version of the last write that the node has reported as durable. */
  get synced(): number {
    return this.#synced
  }

  get count(): number {
    return [...this.#tables.values()].reduce((sum, { size }) => sum + size, 0)
  }

  /** Takes the node's events, as its recorder wrote them. The rows change only with `advance`. */
  observe(lines: readonly string[]): void {
    for (const line of lines)
      if (line.startsWith('"kind":"wrote"')) this.#pending.push(JSON.parse(`{${line}`) as EventOf<'wrote'>)
      else if (line.startsWith('"kind":"synced"'))
        this.#synced = (JSON.parse(`{${line}`) as EventOf<'synced'>).upTo
  }

  /** Takes the writes that the node had issued in another run, and not yet synced. */
  continueFrom(writes: readonly GatedWrite[]): void {
    this.#pending = [...writes]
  }

  /** Applies the writes up to that version. */
  advance(upTo: number): void {
    const count = this.#pending.findLastIndex(({ version }) => version <= upTo) + 1
    for (const { writes } of this.#pending.splice(0, count))
      for (const write of writes)
        applyWrite(
          this.#tables,
          write.kind === 'put' ? { ...write, value: JSON.stringify(write.value) } : write,
        )
  }

  /** The writes after `durableVersion` are lost. */
  onCrashed(durableVersion: number): void {
    this.advance(durableVersion)
    this.#pending = []
  }

  replace(rows: readonly StoredRow[]): void {
    this.#tables = new Map()
    for (const { table, key, text } of rows)
      applyWrite(this.#tables, { kind: 'put', table, key, value: text })
  }

  textOf({ table, key }: Row): string | undefined {
    return this.#tables.get(table)?.get(key) as string | undefined
  }

  rows(): StoredRow[] {
    return [...this.#tables].flatMap(([table, rows]) =>
      Array.from(rows, ([key, value]) => {
        const text = value as string
        return { table, key, text, sum: checksumOf({ table, key }, text), version: 0 }
      }),
    )
  }
}
