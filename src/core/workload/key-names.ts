import type { Opening } from '../model/operation.ts'

/** Without an opening, counters are named like clients, because the fingerprints of released runs depend on it. */
export function counterPrefix(opening: Opening | undefined): string {
  return opening === undefined ? 'c' : 'k'
}

/** Returns numbered key names: `k1`, `k2` … */
export function keyNames(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${i + 1}`)
}
