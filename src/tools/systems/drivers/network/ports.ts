/** Reserves TCP ports on the loopback interface. */
import { randomInt } from 'node:crypto'
import { createServer, type Server } from 'node:net'
import { UserError } from '../../../../contract/user-error.ts'
import { textFor } from '../../../../core/text/catalogue-text.ts'

export const loopback = '127.0.0.1'

export interface Reservation {
  readonly ports: readonly number[]
  readonly release: () => void
}

/**
 * The port range to choose from. It lies below the ephemeral ports of Linux, macOS and Windows, so the kernel does not
 * reassign a killed node's ports before it restarts.
 */
const range = { from: 20_000, to: 32_768 }
/** The default ports of Sentinel and MongoDB, which a user's own server may want while a run goes on. */
const wellKnown = new Set([26_379, 27_017, 27_018, 27_019])
const blockLength = 16
const attemptsMax = 1_000

export function loopbackUrl(port: number): string {
  return `http://${loopback}:${port}`
}

/**
 * A port is unbound until its node starts, and again while the node is down. To keep other runs off it, ports are
 * taken in aligned blocks, and a listener on the first port of a block is its lock.
 */
export async function reservePorts(count: number): Promise<Reservation> {
  const locks: Server[] = []
  const ports: number[] = []
  const release = (): void => locks.splice(0).forEach((lock) => lock.close())
  for (let attempt = 0; ports.length < count; attempt++) {
    if (attempt === attemptsMax) {
      release()
      throw new UserError(
        textFor('proxy.noFreePorts', { from: String(range.from), to: String(range.to - 1) }),
      )
    }
    const first = range.from + blockLength * randomInt((range.to - range.from) / blockLength)
    const lock = await tryListen(first)
    if (lock === null) continue
    locks.push(lock.unref())
    for (let port = first + 1; port < first + blockLength && ports.length < count; port++)
      if (!wellKnown.has(port) && (await isFree(port))) ports.push(port)
  }
  return { ports, release }
}

async function isFree(port: number): Promise<boolean> {
  const server = await tryListen(port)
  return server !== null && new Promise((resolve) => server.close(() => resolve(true)))
}

function tryListen(port: number): Promise<Server | null> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy())
    server.on('error', () => resolve(null))
    server.listen(port, loopback, () => resolve(server))
  })
}
