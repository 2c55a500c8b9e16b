/** Compression, hashing and text encodings, with Node's built-in modules. */
import { createHash } from 'node:crypto'
import { pipeline } from 'node:stream/promises'
import { constants, createGunzip, deflateRawSync, inflateRawSync } from 'node:zlib'
import { CorruptArchiveError } from '../file.ts'
import { textBytesMax } from '../packed-text.ts'

/**
 * Raw deflate, which browsers also support. Uses the fastest level: event text shrinks to about a tenth, and higher
 * levels cost more than they save.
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

/** Incremental SHA-256. */
export function newHash(): { add(text: string): void; digest(): string } {
  const hash = createHash('sha256')
  return { add: (text) => void hash.update(text), digest: () => hash.digest('hex') }
}

/** Decodes file content in either encoding that the renderer sends. */
export function bytesOf(content: string, encoding: 'utf8' | 'base64'): Uint8Array {
  return Buffer.from(content, encoding)
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0
}

export function base64Of(bytes: Uint8Array): string {
  return bytes.toBase64()
}

/**
 * Decompresses a gzip stream. Each chunk comes with the number of compressed bytes read so far. Throws
 * `CorruptArchiveError`.
 */
export async function* gunzipStream(
  chunks: AsyncIterable<Uint8Array>,
): AsyncGenerator<{ readonly chunk: Uint8Array; readonly read: number }> {
  const gunzip = createGunzip()
  // Errors of the input stream reach the reader through `gunzip`.
  const feeding = pipeline(chunks, gunzip).catch(() => undefined)
  try {
    for await (const chunk of gunzip as AsyncIterable<Uint8Array>) yield { chunk, read: gunzip.bytesWritten }
  } catch (error) {
    const { code, message } = error as { code?: string; message: string }
    if (code?.startsWith('Z_') !== true) throw error
    throw new CorruptArchiveError(message, code === 'Z_BUF_ERROR')
  } finally {
    gunzip.destroy()
    await feeding
  }
}
