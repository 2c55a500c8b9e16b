import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { deserialize, serialize } from 'node:v8'
import { inflateRawSync } from 'node:zlib'
import type { SignedCache } from '../signed-cache.ts'
import { pack } from './bytes.ts'
import { makeFolder } from './files.ts'

const sealBytes = 32

/** With the secret in that file. Null: it can neither be read nor be made. */
export function signedCacheAt(path: string): SignedCache | null {
  const secret = secretIn(path)
  if (secret === null) return null
  // The window and the command line share the secret, but their V8 versions use different serialization formats.
  /** What only those can write who know the secret (HMAC with SHA-256, RFC 2104). */
  const sealOf = (of: string, packed: Uint8Array): Uint8Array =>
    createHmac('sha256', secret).update(`${process.versions.v8}\n${of}`).update(packed).digest()
  return {
    seal(of, value) {
      const packed = pack(serialize(value))
      return Buffer.concat([sealOf(of, packed), packed])
    },
    unseal(of, bytes) {
      const [seal, packed] = [bytes.subarray(0, sealBytes), bytes.subarray(sealBytes)]
      // Forged bytes could fill the memory or do anything: they are not even unpacked.
      const isOurs = seal.length === sealBytes && timingSafeEqual(seal, sealOf(of, packed))
      if (!isOurs) return null
      try {
        return deserialize(inflateRawSync(packed)) as unknown
      } catch {
        // A cache miss: the caller computes the value again.
        return null
      }
    },
  }
}

/** 32 random bytes in a file that only this user can read, made when first asked for. */
function secretIn(path: string): Uint8Array | null {
  try {
    makeFolder(dirname(path))
    writeFileSync(path, randomBytes(32), { flag: 'wx', mode: 0o600 })
  } catch {
    // It is there already, or cannot be.
  }
  try {
    return readFileSync(path)
  } catch {
    return null
  }
}
