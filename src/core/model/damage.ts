/**
 * All that protocols hear of a damaged disk: a row that is not as it was written has a mark in the place of its value, until
 * somebody writes or deletes that row. Marks are rows like any other, so they outlast crashes and stand in every moment of a run.
 */
import type { Json } from '../base/json.ts'
import { row, type DiskImage, type Key, type Row } from './durable.ts'

export type Damage = {
  /** `corrupt`: its checksum is wrong; `missing`: it is not there; `stale`: an earlier value stands in its place. */
  readonly why: 'corrupt' | 'missing' | 'stale'
  /** What `Protocol.identifierOf` said of the row as it was written. */
  readonly identifier: Json
}

type Mark = { readonly $damaged: Damage['why']; readonly identifier?: Json }

/** Without an identifier nobody knows what stood there, and nobody can repair it. */
export function markOf(why: Damage['why'], identifier?: Json): Json {
  return identifier === undefined ? { $damaged: why } : { $damaged: why, identifier }
}

/** Null: the row is as it was written. */
export function damageOf(value: unknown): Damage | null {
  return isMark(value) ? { why: value.$damaged, identifier: value.identifier ?? null } : null
}

/** A row that is its own identifier, from whichever of its two copies is left; null: there is none. */
export function doubledRow(disk: DiskImage, table: string, key: Key): Json {
  const value = row(disk, table, key)
  return isMark(value) ? (value.identifier ?? null) : value
}

/** Every row that is a mark. */
export function damagedRows(disk: DiskImage): Row[] {
  const found: Row[] = []
  for (const [table, rows] of disk)
    for (const [key, value] of rows) if (isMark(value)) found.push({ table, key })
  return found
}

/** The first row for which a node must refuse to start, or null. */
export function pastRepair(disk: DiskImage): Row | null {
  return (
    damagedRows(disk).find(({ table, key }) => !('identifier' in (row(disk, table, key) as Mark))) ?? null
  )
}

function isMark(value: unknown): value is Mark {
  return typeof value === 'object' && value !== null && '$damaged' in value
}
