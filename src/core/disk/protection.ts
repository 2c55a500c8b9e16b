import type { NodeId } from '../model/identity.ts'

/**
 * How a node finds out that its disk is damaged, weakest first. `checksums` stand beside each row: they tell a wrong row from a
 * right one, and neither an old nor a missing one. A `ledger` on another device has the checksum and the identifier of every row
 * that was called safe: it tells all three, and what must be fetched from others.
 */
export const diskChecks = ['none', 'checksums', 'ledger'] as const
export type DiskChecks = (typeof diskChecks)[number]

/** What guards the disks of a cluster. */
export interface DiskProtection {
  readonly checks: DiskChecks
  /** The nodes that write everything to two disks. Damage and errors strike one of the two; both lie, fill up and go back alike. */
  readonly mirrored: readonly NodeId[]
  /** How often every disk is read through while its node runs, in milliseconds; null: only when the node starts. */
  readonly scrubMs: number | null
}

/** That of an experiment, which names only what is not as usual. */
export function protectionOf({
  disk,
}: {
  readonly disk?: Partial<DiskProtection> | undefined
}): DiskProtection {
  return { checks: 'ledger', mirrored: [], scrubMs: null, ...disk }
}

export const scrubBoundsMs = [100, 600_000] as const

/** When the disks are read through next, in whole microseconds of the run; null: never. */
export function nextScrubUs({ scrubMs }: DiskProtection, nowUs: number): number | null {
  if (scrubMs === null) return null
  const everyUs = Math.round(scrubMs * 1000)
  return (Math.floor(nowUs / everyUs) + 1) * everyUs
}
