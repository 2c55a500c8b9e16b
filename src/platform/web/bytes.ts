/**
 * Compression, hashing and text encodings in the browser. Uses libraries, because the built-in APIs are asynchronous.
 */
import { sha256 } from '@noble/hashes/sha2.js'
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { deflateSync, FlateErrorCode, Gunzip, Inflate, type FlateError } from 'fflate'
import { CorruptArchiveError } from '../file.ts'
import { textBytesMax } from '../packed-text.ts'

/** Raw deflate at the fastest level. */
export function pack(content: string | Uint8Array): Uint8Array {
  return deflateSync(typeof content === 'string' ? utf8ToBytes(content) : content, { level: 1 })
}

/** Compressed bytes per step. Deflate expands them by a factor of about 1,000 at most. */
const sliceBytes = 1 << 14

export function unpackText(bytes: Uint8Array): string {
  const decoder = new TextDecoder()
  let text = ''
  let length = 0
  const inflate = new Inflate((chunk, isLast) => {
    length += chunk.length
    if (length > textBytesMax) throw new RangeError(`The text is longer than ${textBytesMax} bytes.`)
    text += decoder.decode(chunk, { stream: !isLast })
  })
  for (let from = 0; from < bytes.length; from += sliceBytes)
    inflate.push(bytes.subarray(from, from + sliceBytes), from + sliceBytes >= bytes.length)
  return text
}

/** SHA-256, 64 hexadecimal digits. */
export function hashOf(bytes: Uint8Array): string {
  return sha256(bytes).toHex()
}

/** Incremental SHA-256. */
export function newHash(): { add(text: string): void; digest(): string } {
  const hash = sha256.create()
  return { add: (text) => void hash.update(utf8ToBytes(text)), digest: () => hash.digest().toHex() }
}

/** Decodes file content in either encoding that the renderer sends. */
export function bytesOf(content: string, encoding: 'utf8' | 'base64'): Uint8Array {
  if (encoding === 'utf8') return utf8ToBytes(content)
  // As in Node.js, a link's alphabet is read too, and damaged text yields bytes that their reader then rejects.
  const digits = content
    .replaceAll('-', '+')
    .replaceAll('_', '/')
    .replace(/[^A-Za-z\d+/]/g, '')
  return Uint8Array.fromBase64(digits.length % 4 === 1 ? digits.slice(0, -1) : digits)
}

export function isSameBytes(a: Uint8Array, b: Uint8Array): boolean {
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return a.length === b.length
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
  let output: Uint8Array[] = []
  let read = 0
  const gunzip = new Gunzip((chunk) => output.push(chunk))
  const inflateSlice = function* (slice: Uint8Array, isLast: boolean) {
    try {
      gunzip.push(slice, isLast)
    } catch (error) {
      const { code, message } = error as FlateError
      throw new CorruptArchiveError(message, code === FlateErrorCode.UnexpectedEOF)
    }
    const ready = output
    output = []
    for (const chunk of ready) if (chunk.length > 0) yield { chunk, read }
  }
  for await (const bytes of chunks)
    for (let from = 0; from < bytes.length; from += sliceBytes) {
      const slice = bytes.subarray(from, from + sliceBytes)
      read += slice.length
      yield* inflateSlice(slice, false)
    }
  yield* inflateSlice(new Uint8Array(0), true)
}
