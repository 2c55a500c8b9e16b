/** Bytes packed, hashed and written as text. */
import { createHash } from 'node:crypto'
import { pipeline } from 'node:stream/promises'
import { constants, createGunzip, deflateRawSync, inflateRawSync } from 'node:zlib'
import { BrokenArchive } from '../file.ts'
import { textBytesMax } from '../packed-text.ts'

/**
 * Deflate without a frame, because browsers have it too (`DecompressionStream('deflate-raw')`). The fastest level: text of
 * events shrinks to about a tenth, and a better one costs more than it saves.
 */
export function pack(content: string | Uint8Array): Uint8Array {
  return deflateRawSync(content, { level: constants.Z_BEST_SPEED })
}

export function unpackText(bytes: Uint8Array): string {
  return inflateRawSync(bytes, { maxOutputLength: textBytesMax }).toString('utf8')
}

/** SHA-256, 64 hexadecimal digits. */
export function hashOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

/** The same of what comes bit by bit. */
export function newHash(): { add(text: string): void; digest(): string } {
  const hash = createHash('sha256')
  return { add: (text) => void hash.update(text), digest: () => hash.digest('hex') }
}

/** Both kinds in which a page sends the content of a file. */
export function bytesOf(content: string, encoding: 'utf8' | 'base64'): Uint8Array {
  return Buffer.from(content, encoding)
}

export function base64Of(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('base64')
}

/** What a gzip archive holds, each piece with how many bytes of the archive were read so far. Throws `BrokenArchive`. */
export async function* gunzipped(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ readonly chunk: Uint8Array; readonly read: number }> {
  const gunzip = createGunzip()
  // What goes wrong on the way in is thrown to whoever reads.
  const feeding = pipeline(chunks, gunzip).catch(() => undefined)
  try {
    for await (const chunk of gunzip as AsyncIterable<Uint8Array>) yield { chunk, read: gunzip.bytesWritten }
  } catch (error) {
    const { code, message } = error as { code?: string; message: string }
    if (code?.startsWith('Z_') !== true) throw error
    throw new BrokenArchive(message, code === 'Z_BUF_ERROR')
  } finally {
    gunzip.destroy()
    await feeding
  }
}
