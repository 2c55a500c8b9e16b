import { join } from 'node:path'
import { Serializer } from 'node:v8'
import { afterEach, expect, test, vi } from 'vitest'
import { packValue, signedCacheAt, unpackValue } from '../../../src/platform/node/signed-cache.ts'
import { scratchFolder } from '../host/scratch-folder.ts'

afterEach(() => void vi.restoreAllMocks())

test('A value cached by another version of V8 is a cache miss', () => {
  const cache = signedCacheAt(join(scratchFolder(), 'key'))!
  const sealed = cache.seal('state', packValue(7)!)
  expect(unpackValue(cache.unseal('state', sealed)!)).toBe(7)
  const versions = { ...process.versions, v8: '99.0' }
  vi.spyOn(process, 'versions', 'get').mockReturnValue(versions)
  expect(cache.unseal('state', sealed)).toBeNull()
})

test('A value in a newer serialization format is a cache miss', () => {
  // The version tag, format 99, and the value true.
  vi.spyOn(Serializer.prototype, 'releaseBuffer').mockReturnValueOnce(Buffer.of(0xff, 99, 0x54))
  expect(unpackValue(packValue(true)!)).toBeNull()
})
