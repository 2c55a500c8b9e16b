import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { releasedFixtures, unpack } from './released-files.ts'

/** A writable copy of a folder of the fixtures, removed after the test. */
export function releasedCopy(...names: readonly string[]): string {
  const copy = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  // These hooks run in reverse order, so a server on this folder is closed first.
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }))
  unpack(join(releasedFixtures, ...names), copy)
  return copy
}
