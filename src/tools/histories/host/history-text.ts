/** Decompression and decoding, between a file and the core's readers. */
import { gunzipStream } from '#platform/bytes.ts'
import { hasZeroBytes } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { problemAt, textFor } from '../../../core/text/catalogue-text.ts'
import { CorruptArchiveError } from '../../../platform/file.ts'
import { locationIn } from '../core/history/history-problem.ts'

export type Chunks = AsyncIterable<Uint8Array>

/** Returns the first bytes of a stream, and the complete stream including them. */
export async function peek(chunks: Chunks, count: number): Promise<{ head: Uint8Array; all: Chunks }> {
  const iterator = chunks[Symbol.asyncIterator]()
  const seen: Uint8Array[] = []
  let length = 0
  while (length < count) {
    const next = await iterator.next()
    if (next.done === true) break
    seen.push(next.value)
    length += next.value.length
  }
  const all = (async function* () {
    yield* seen
    for (let next = await iterator.next(); next.done !== true; next = await iterator.next()) yield next.value
  })()
  return { head: concatBytes(seen).subarray(0, count), all }
}

function concatBytes(chunks: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(chunks.reduce((length, chunk) => length + chunk.length, 0))
  let offset = 0
  for (const chunk of chunks) {
    all.set(chunk, offset)
    offset += chunk.length
  }
  return all
}

/** Real histories compress by a factor of 10 to 50. A higher ratio than this indicates a decompression bomb. */
const unpackedRatioMax = 200
/** The ratio is not checked below this unpacked size. */
const unpackedMbUnchecked = 64

/** The contents of a gzip archive. A truncated archive yields its data so far and sets `isTruncated`. */
export class Gunzipped implements Chunks {
  isTruncated = false
  readonly #chunks: Chunks
  readonly #name: string

  constructor(chunks: Chunks, name: string) {
    this.#chunks = chunks
    this.#name = name
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    try {
      let bytes = 0
      for await (const { chunk, read } of gunzipStream(this.#chunks)) {
        bytes += chunk.length
        if (bytes > unpackedMbUnchecked * 1e6 && bytes > unpackedRatioMax * read)
          throw new UserError(
            problemAt(
              this.#name,
              textFor('file.gzipTooLarge', { megabytes: unpackedMbUnchecked, ratio: unpackedRatioMax }),
            ),
          )
        yield chunk
      }
    } catch (error) {
      if (!(error instanceof CorruptArchiveError)) throw error
      if (!error.isTruncated)
        throw new UserError(problemAt(this.#name, textFor('file.gzipDamaged', { reason: error.message })))
      this.isTruncated = true
    }
  }
}

/** Decodes a file in chunks. Throws a `UserError` with the position of invalid bytes. */
export async function* decodeChunks(chunks: Chunks, name: string, encoding: string): AsyncGenerator<string> {
  // The strict decoder does not say where it failed.
  const [strict, lossy] = [new TextDecoder(encoding, { fatal: true }), new TextDecoder(encoding)]
  let [line, column] = [1, 1]
  const decode = (chunk?: Uint8Array): string => {
    const options = { stream: chunk !== undefined }
    const text = lossy.decode(chunk, options)
    try {
      strict.decode(chunk, options)
    } catch {
      const position = textFor('input.position', {
        ...locationIn({ text, line, column }, text.indexOf('\ufffd')),
      })
      throw new UserError(
        problemAt(name, problemAt(position, textFor('input.invalidEncoding', { encoding }))),
      )
    }
    if (line === 1 && column === 1 && hasZeroBytes(text))
      throw new UserError(problemAt(name, textFor('input.zeroBytes')))
    ;({ line, column } = locationIn({ text, line, column }, text.length))
    return text
  }
  for await (const chunk of chunks) yield decode(chunk)
  yield decode()
}
