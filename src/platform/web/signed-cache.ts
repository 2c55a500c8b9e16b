/** The web edition has no `SignedCache`. */
import type { SignedCache } from '../signed-cache.ts'

/** Browsers cannot serialize a structured clone to bytes synchronously, so callers compute the values again. */
export function signedCacheAt(_path: string): SignedCache | null {
  return null
}

export function packValue(_value: unknown): Uint8Array | null {
  return null
}

export function unpackValue(_packed: Uint8Array): unknown {
  return null
}
