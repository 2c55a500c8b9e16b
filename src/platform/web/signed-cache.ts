import type { SignedCache } from '../signed-cache.ts'

/** A browser turns no value into bytes at once: nothing is kept here, and what was wanted is worked out again. */
export function signedCacheAt(_path: string): SignedCache | null {
  return null
}
