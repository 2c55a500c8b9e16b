import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { CorruptArchiveError } from '../../../src/platform/file.ts'
import * as node from '../../../src/platform/node/bytes.ts'
import { textBytesMax } from '../../../src/platform/packed-text.ts'
import * as page from '../../../src/platform/web/bytes.ts'

const text = 'n1 领导者 😀 '.repeat(20_000)
const bytes = new TextEncoder().encode(text)
const platforms = { node, page }

describe.each([
  ['node', 'page'],
  ['page', 'node'],
] as const)('Data written by %s and read by %s', (writer, reader) => {
  test('round-trips through compression', () => {
    expect(platforms[reader].unpackText(platforms[writer].pack(text))).toBe(text)
  })

  test('round-trips through base64', () => {
    const written = platforms[writer].base64Of(bytes)
    expect([...platforms[reader].bytesOf(written, 'base64')]).toEqual([...bytes])
  })

  test('has the same hash on both platforms', () => {
    expect(platforms[reader].hashOf(bytes)).toBe(platforms[writer].hashOf(bytes))
    const [readerHash, writerHash] = [platforms[reader].newHash(), platforms[writer].newHash()]
    for (const letter of ['a', '领', '']) {
      readerHash.add(letter)
      writerHash.add(letter)
    }
    expect(readerHash.digest()).toBe(writerHash.digest())
  })
})

test.each(['node', 'page'] as const)(
  'Decompression rejects oversized and truncated input: %s',
  (platform) => {
    const bomb = node.pack(new Uint8Array(textBytesMax + 1))
    expect(() => platforms[platform].unpackText(bomb)).toThrow()
    expect(() => platforms[platform].unpackText(node.pack(text).subarray(0, 500))).toThrow()
  },
)

describe.each(['node', 'page'] as const)('Streaming gunzip on %s', (platform) => {
  const archive = gzipSync(bytes)
  async function* inChunks(data: Uint8Array): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < data.length; at += 100) yield data.subarray(at, at + 100)
  }
  async function read(data: Uint8Array): Promise<{ readonly text: string; readonly read: number }> {
    const chunks: Uint8Array[] = []
    let readBytes = 0
    for await (const piece of platforms[platform].gunzipStream(inChunks(data))) {
      chunks.push(piece.chunk)
      readBytes = piece.read
    }
    return { text: Buffer.concat(chunks).toString('utf8'), read: readBytes }
  }

  test('reads a complete archive', async () => {
    const found = await read(archive)
    expect(found.text).toBe(text)
    expect(found.read).toBeLessThanOrEqual(archive.length)
  })

  test('reports a truncated archive as truncated', async () => {
    const truncated = read(archive.subarray(0, archive.length / 2))
    await expect(truncated).rejects.toThrow(CorruptArchiveError)
    await expect(truncated).rejects.toMatchObject({ isTruncated: true })
  })

  test('reports a corrupt archive as not truncated', async () => {
    const damaged = Buffer.from(archive)
    damaged.fill(0xff, 40, 200)
    await expect(read(damaged)).rejects.toMatchObject({ isTruncated: false })
  })
})

test.each([
  ['the alphabet of a link, without padding', '-_-_YQ', [0xfb, 0xff, 0xbf, 0x61]],
  ['line breaks and stray characters', 'YW\r\nJj*', [0x61, 0x62, 0x63]],
  ['a lone last digit', 'YWJjZ', [0x61, 0x62, 0x63]],
])('Both platforms read base64 with %s', (_, content, expected) => {
  for (const { bytesOf } of [node, page]) expect([...bytesOf(content, 'base64')]).toEqual(expected)
})
