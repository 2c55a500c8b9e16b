import { spawn, type ChildProcess } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { required } from '../../src/core/base/assert.ts'

const thisCheckout = fileURLToPath(new URL('../..', import.meta.url))

/** The app's server, running in its own process with its own data folder. */
export interface AppProcess {
  readonly pid: number
  readonly folder: string
  readonly process: ChildProcess
  /** The address that the server prints. */
  readonly address: Promise<URL>
  /** Stops the process and removes its folder. */
  end(): Promise<void>
}

/** Starts the built server on `folder`, by default a new empty one. */
export function startApp(
  folder = mkdtempSync(join(tmpdir(), 'faultline-bench-')),
  nodeFlags: readonly string[] = [],
): AppProcess {
  const built = join(thisCheckout, 'out/main/server.js')
  const child = spawn(process.execPath, [...nodeFlags, built, '--data', folder], {
    stdio: ['ignore', 'pipe', 'inherit', 'ipc'],
  })
  return {
    pid: child.pid ?? 0,
    folder,
    process: child,
    address: addressOf(child),
    async end() {
      const exited = new Promise((resolve) => child.once('exit', resolve))
      child.kill('SIGTERM')
      await exited
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

function addressOf(child: ChildProcess): Promise<URL> {
  return new Promise((resolve, reject) => {
    child.once('exit', (code) =>
      reject(new Error(`The lab ended with code ${code} before it printed its address.`)),
    )
    child.stdout?.on('data', (text: Buffer) => {
      const found = /http:\S+/.exec(text.toString())
      if (found !== null) resolve(new URL(found[0]))
    })
  })
}

export async function callApi(
  address: URL,
  channel: string,
  parameters: readonly unknown[],
): Promise<unknown> {
  const token = required(address.searchParams.get('token'), 'The address carries a token.')
  const response = await fetch(new URL(`/api/${channel}`, address), {
    method: 'POST',
    headers: { 'x-faultline-token': token },
    body: JSON.stringify(parameters),
  })
  const { value, error } = (await response.json()) as { value?: unknown; error?: string }
  if (error !== undefined) throw new Error(`${channel}: ${error}`)
  return value ?? null
}
