import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach } from 'vitest'

const made: string[] = []
const opened: { close(): void }[] = []

/** A folder of its own for a test, gone afterwards. */
export function scratchFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  made.push(folder)
  return folder
}

/** Closes the resource before the scratch folders are removed: Windows cannot delete an open database. */
export function closeAfterTest<T extends { close(): void }>(resource: T): T {
  opened.push(resource)
  return resource
}

afterEach(() => {
  for (const resource of opened.splice(0)) resource.close()
  for (const folder of made.splice(0)) rmSync(folder, { recursive: true, force: true })
})
