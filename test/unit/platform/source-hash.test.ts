import { createHash } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { temporaryFolder } from '../../../src/platform/node/folders.ts'
import { sourceHash } from '../../../src/platform/node/source-hash.ts'

function hashOf(files: { readonly [path: string]: string }): string {
  const folder = temporaryFolder()
  onTestFinished(() => folder.remove())
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder.path, path)), { recursive: true })
    writeFileSync(join(folder.path, path), text)
  }
  return sourceHash(folder.path)
}

const sources = { 'z.ts': 'a\nb\n', 'raft/step.ts': 'c\n' }

test('the hash covers every relative path and its content, in path order', () => {
  const expected = createHash('sha256').update('raft/step.ts\0c\n\0z.ts\0a\nb\n\0').digest('hex')
  expect(hashOf(sources)).toBe(expected.slice(0, 16))
})

test('line endings, documents and hidden files do not change the hash', () => {
  const checkout = { ...sources, 'z.ts': 'a\r\nb\r\n', 'raft/README.md': 'text', 'raft/._step.ts': 'x' }
  expect(hashOf(checkout)).toBe(hashOf(sources))
})
