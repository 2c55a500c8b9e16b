import type { Keeper } from '../signed-cache.ts'

/** A browser turns no value into bytes at once: nothing is kept here, and what was wanted is worked out again. */
export function keeperAt(_path: string): Keeper | null {
  return null
}
