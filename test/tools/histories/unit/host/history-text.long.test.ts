import { randomBytes } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test, vi } from 'vitest'
import { Gunzipped, type Chunks } from '../../../../../src/tools/histories/host/history-text.ts'

/** Decompresses the archive in 4 KiB chunks and returns the number of bytes. */
async function unpackedBytes(archive: Buffer): Promise<number> {
  const chunks: Chunks = (async function* () {
    for (let at = 0; at < archive.length; at += 4096) yield archive.subarray(at, at + 4096)
  })()
  let bytes = 0
  for await (const chunk of new Gunzipped(chunks, 'a.gz')) bytes += chunk.length
  return bytes
}

test('a gzip bomb is rejected early with the size limit', async () => {
  const bomb = gzipSync(Buffer.alloc(100_000_000))
  await expect(unpackedBytes(bomb)).rejects.toThrow(
    'a.gz: this gzip archive expands to more than 64 MB and more than 200 times its size. If it really is a history, decompress it first.',
  )
})

test('a large archive with a compression ratio of about 100 is read completely without a warning', async () => {
  const warned = vi.spyOn(process, 'emitWarning')
  onTestFinished(() => warned.mockRestore())
  const content = Buffer.alloc(80_000_000)
  // About one byte in a hundred is random.
  for (let at = 0; at < content.length; at += 100_000) randomBytes(800).copy(content, at)
  const archive = gzipSync(content)
  expect(content.length / archive.length).toBeGreaterThan(80)
  expect(await unpackedBytes(archive)).toBe(content.length)
  expect(warned).not.toHaveBeenCalled()
})
