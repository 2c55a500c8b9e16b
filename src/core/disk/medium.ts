import type { Row } from '../model/durable.ts'

/** A row as it lies on a disk, right or wrong. */
export interface StoredRow extends Row {
  /** The JSON of its value, if all is well. */
  readonly text: string
  /** Of its place and its text, when it was written. */
  readonly sum: number
  /** The rows of the last write have the highest. */
  readonly version: number
}

/** What a disk is made of: memory in virtual time, a SQLite file on real threads. It is changed only while its node is down. */
export interface Medium {
  /** All that can be read, table by table. */
  rows(): readonly StoredRow[]
  /** Takes the place of the row that lies there. */
  put(row: StoredRow): void
  /** From now on it holds these and nothing else. */
  replace(rows: readonly StoredRow[]): void
  /** Loses that share of its length, from 0 to 1, at its end. */
  cut(share: number): void
  checksum(place: Row, text: string): number
}

/** What a fault does to a disk behind its node's back, whatever the disk is made of. */
export type Harm = (medium: Medium) => void

/** One that changes single rows, and so can lie hidden under a running node. */
export type RowHarm = (medium: Pick<Medium, 'rows' | 'put'>) => void

/** Tells the rows of one disk apart. */
export function placeOf({ table, key }: Row): string {
  return `${table} ${key}`
}
