import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { createHost } from '../../src/host/host.ts'
import { startLabServer } from '../../src/server/lab-server.ts'
import { releasedFixtures, unpack } from './released-files.ts'

/** A writable copy of a folder of the fixtures, removed after the test. */
export function releasedCopy(...names: readonly string[]): string {
  const copy = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  // These hooks run in reverse order, so a server on this folder is closed first.
  onTestFinished(() => rmSync(copy, { recursive: true, force: true }))
  unpack(join(releasedFixtures, ...names), copy)
  return copy
}

export type Ask = <T = unknown>(channel: string, ...parameters: unknown[]) => Promise<T>

/** Serves a data folder until the test ends. The returned function calls a route, and rejects with its error. */
export async function serve(dataFolder: string): Promise<Ask> {
  const host = await createHost({ dataFolder, shell: 'browser' })
  const server = await startLabServer(host, { port: 0, pages: dataFolder })
  onTestFinished(() => server.close().then(() => host.close()))
  const headers = { 'x-faultline-token': new URL(server.address).searchParams.get('token')! }
  return async <T>(channel: string, ...parameters: unknown[]): Promise<T> => {
    const request = { method: 'POST', headers, body: JSON.stringify(parameters) }
    const answer = await fetch(new URL(`/api/${channel}`, server.address), request)
    const { value, error } = (await answer.json()) as { value: T; error?: string }
    if (error !== undefined) throw new Error(`${channel}: ${error}`)
    return value
  }
}
