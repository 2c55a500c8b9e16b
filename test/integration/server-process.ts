import { spawn } from 'node:child_process'
import { on, once } from 'node:events'
import { onTestFinished } from 'vitest'
import { WebSocket } from 'ws'
import type { SessionFrame } from '../../src/contract/session.ts'
import { serverProgram } from '../bundle.ts'

export type ServerProcess = Awaited<ReturnType<typeof startServer>>

/**
 * Starts the built server on a data folder, and kills it after the test. `ask` calls a route and rejects with its error;
 * `errors` is the standard error so far.
 */
export async function startServer(folder: string, env = process.env, program = serverProgram) {
  const child = spawn(process.execPath, [...program, '--data', folder], { env })
  const closed = once(child, 'close')
  onTestFinished(async () => {
    child.kill('SIGKILL')
    await closed
  })
  const server = { child, errors: '' }
  child.stderr.on('data', (part: Buffer) => (server.errors += String(part)))
  const line = await new Promise<Buffer>((resolve, reject) => {
    child.stdout.once('data', resolve)
    child.once('close', () => reject(new Error(`The server exited during its start: ${server.errors}`)))
  })
  const address = new URL(/http\S+/.exec(String(line))![0])
  const token = address.searchParams.get('token')!
  const ask = async <T = unknown>(route: string, ...parameters: readonly unknown[]): Promise<T> => {
    const answer = await fetch(`${address.origin}/api/${route}`, {
      method: 'POST',
      headers: { 'x-faultline-token': token },
      body: JSON.stringify(parameters),
    })
    const { value, error } = (await answer.json()) as { value: T; error?: string }
    if (error !== undefined) throw new Error(`${route}: ${error}`)
    return value
  }
  return Object.assign(server, { address, token, ask })
}

/** The first frame of the session that satisfies the predicate. */
export async function frameWith(
  { address, token }: ServerProcess,
  matches: (frame: SessionFrame) => boolean,
): Promise<SessionFrame> {
  const socket = new WebSocket(`ws://${address.host}/stream?token=${token}`)
  try {
    // `on` queues the messages that arrive together, of which `once` in a loop would see only the first.
    for await (const [data] of on(socket, 'message', { close: ['close'] }) as AsyncIterable<[Buffer]>) {
      const { frame } = JSON.parse(data.toString('utf8')) as { frame: SessionFrame }
      if (matches(frame)) return frame
    }
    throw new Error('The stream ended before the expected frame.')
  } finally {
    socket.terminate()
  }
}
