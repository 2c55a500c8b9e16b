import type { Json } from '../base/json.ts'
import { damageOf } from '../model/damage.ts'
import type { DurableWrite, Key } from '../model/durable.ts'
import type { NodeId } from '../model/identity.ts'
import type { DiskFindings } from '../trace/event.ts'
import { healthyDisk, type DiskFaultState } from './disk-fault-state.ts'
import { scanDisk, type ScannedRow, type LedgerEntry } from './disk-scan.ts'
import { rowKeyOf, type DiskDamage, type RowDamage, type Medium, type StoredRow } from './medium.ts'
import type { DiskChecks, DiskProtection } from './protection.ts'

/**
 * The part of a protocol that the ledger needs. The ledger is a list of the checksums and identifiers of all durable
 * rows, stored on another device.
 */
export interface RowIdentifier {
  identifierOf?(table: string, key: Key, value: Json): Json
}

type Rows = readonly StoredRow[]

/** The rows that were reported durable, and those on the mirror disk. */
interface UndamagedRows {
  readonly durable: Rows
  mirror: Rows
}

/**
 * The layer between a node and its storage medium, in both drivers. Damage is applied and detected here, between a
 * crash and the next start. A running node does not read its disk, so damage to a row is deferred until the node is
 * down, and is dropped if the row was rewritten by then.
 *
 * The ledger and the mirror are copied from the medium just before the first damage, not on every write. The result is
 * the same, and a run without disk damage has no overhead.
 */
export class DiskLayer {
  readonly #medium: Medium
  readonly #checks: DiskChecks
  readonly #isMirrored: boolean
  #faultState = healthyDisk
  /** Damage deferred while the node runs, by row key: the original row and its damaged version. */
  readonly #latentDamage = new Map<string, { readonly original: StoredRow; readonly damaged: StoredRow }>()
  /** The disk's actual contents while it ignores syncs. */
  #syncedRows: Rows | null = null
  #backup: Rows | null = null
  /** The rows before the first damage; null while the medium is undamaged. */
  #undamaged: UndamagedRows | null = null

  constructor(medium: Medium, { checks, mirrored }: DiskProtection, node: NodeId) {
    this.#medium = medium
    this.#checks = checks
    this.#isMirrored = mirrored.includes(node)
  }

  /** The disk's fault state as the node observes it. */
  get faultState(): DiskFaultState {
    return this.#faultState
  }

  /** Whether a scan of the disk would find damage. */
  get isDamaged(): boolean {
    return this.isChanged || this.#pendingDamage().length > 0
  }

  /** Whether the medium has been damaged since the last scan. Latent damage has not reached it yet. */
  get isChanged(): boolean {
    return this.#undamaged !== null
  }

  /** Reports that something else has changed the medium, which should hold these rows. */
  onChanged(durable: Rows): void {
    this.#undamaged = { durable, mirror: durable }
  }

  /** Updates the fault state. A disk that stops ignoring syncs flushes its cache. */
  setFaults(change: Partial<DiskFaultState>): void {
    // A mirrored node is unaffected by I/O errors, because its second disk still works.
    const maskedByMirror = this.#isMirrored ? { failsReads: false, failsWrites: false } : {}
    this.#faultState = { ...this.#faultState, ...change, ...maskedByMirror }
    const { isLying, isBackedUp } = this.#faultState
    this.#syncedRows = isLying ? (this.#syncedRows ?? this.#medium.rows()) : null
    if (isBackedUp) this.#backup ??= this.#medium.rows()
  }

  /** Damages the disk of a node that is down. */
  applyDamage(damage: DiskDamage): void {
    this.#saveUndamaged()
    damage(this.#medium)
  }

  /** Records damage to the disk of a running node, to be applied when the node goes down. */
  addLatentDamage(damage: RowDamage): void {
    const rows = this.#medium.rows()
    const put = (damaged: StoredRow): void =>
      void this.#latentDamage.set(rowKeyOf(damaged), {
        original: rows.find((row) => rowKeyOf(row) === rowKeyOf(damaged))!,
        damaged,
      })
    damage({ rows: () => rows, put })
  }

  /**
   * Applies the effects of a power loss: a rollback to the backup, lost syncs and latent damage. The node must be down.
   */
  losePower(): void {
    const backup = this.#faultState.isBackedUp ? null : this.#backup
    if (backup !== null) this.#backup = null
    const staleRows = backup ?? this.#syncedRows
    if (staleRows !== null) {
      this.#saveUndamaged().mirror = staleRows
      this.#medium.replace(staleRows)
    }
    for (const row of this.#pendingDamage()) this.applyDamage((medium) => medium.put(row))
    this.#latentDamage.clear()
  }

  /** Discards the saved rows after the medium was replaced by a new disk or one from another run. */
  reset(): void {
    this.#undamaged = this.#syncedRows = this.#backup = null
    this.setFaults({})
  }

  /**
   * Prepares the medium for a node's start, and returns how it differs from the durable data. Null if there is no
   * visible difference.
   */
  open(protocol: RowIdentifier): DiskFindings | null {
    if (this.#faultState.failsReads) return null
    if (this.#undamaged === null) return null
    const { durable, mirror } = this.#undamaged
    this.#undamaged = null
    const rows = scanDisk({
      checks: this.#checks,
      medium: this.#medium,
      mirror: this.#isMirrored ? mirror : [],
      ledger: this.#checks === 'ledger' ? durable.map((row) => ledgerEntryOf(row, protocol)) : [],
    })
    this.#medium.replace(rows)
    const findings = findingsOf(durable, rows)
    return findings.writes.length + findings.mended === 0 ? null : findings
  }

  /** Returns the latent damage to rows that have not been rewritten since. */
  #pendingDamage(): StoredRow[] {
    if (this.#latentDamage.size === 0) return []
    return this.#medium.rows().flatMap((row) => {
      const latent = this.#latentDamage.get(rowKeyOf(row))
      return latent?.original.text === row.text ? [latent.damaged] : []
    })
  }

  #saveUndamaged(): UndamagedRows {
    if (this.#undamaged !== null) return this.#undamaged
    const durable = this.#medium.rows()
    return (this.#undamaged = { durable, mirror: durable })
  }
}

/**
 * Creates a row's ledger entry. If the row is a damage mark (a placeholder for a damaged row), the entry keeps the
 * identifier of the replaced row.
 */
function ledgerEntryOf({ table, key, text, sum }: StoredRow, protocol: RowIdentifier): LedgerEntry {
  if (protocol.identifierOf === undefined) return { table, key, sum, identifier: undefined }
  const value = JSON.parse(text) as Json
  const damage = damageOf(value)
  const identifier = damage === null ? protocol.identifierOf(table, key, value) : damage.identifier
  return { table, key, sum, identifier }
}

/**
 * Compares the scanned rows with the rows that were really written, which also reveals damage that the node did not
 * detect.
 */
function findingsOf(durable: Rows, rows: readonly ScannedRow[]): DiskFindings {
  const unmatched = new Map(durable.map((row) => [rowKeyOf(row), row]))
  const writes: DurableWrite[] = []
  let marked = 0
  for (const row of rows) {
    const { table, key, text, status } = row
    const isSame = unmatched.get(rowKeyOf(row))?.text === text
    unmatched.delete(rowKeyOf(row))
    if (isSame) continue
    writes.push({ kind: 'put', table, key, value: JSON.parse(text) as Json })
    if (status === 'marked') marked++
  }
  for (const { table, key } of unmatched.values()) writes.push({ kind: 'delete', table, key })
  const repairedCount = rows.filter(({ status }) => status === 'mended').length
  return { writes, marked, mended: repairedCount, unnoticed: writes.length - marked }
}
