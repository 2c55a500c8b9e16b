import { once } from 'node:events'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { onTestFinished } from 'vitest'
import { loopbackUrl, reservePorts } from '../../../../../src/tools/systems/drivers/network/ports.ts'

export interface Received {
  readonly method: string
  readonly body: Record<string, unknown>
  readonly token: string | undefined
}

export interface MockGateway {
  readonly endpoint: string
  readonly received: Received[]
  close(): Promise<void>
}

/** An HTTP server on loopback that stands in for etcd until the test ends. */
export async function mockGateway(
  answer: (request: Received, response: ServerResponse) => void,
): Promise<MockGateway> {
  const received: Received[] = []
  const server = createServer((request, response) => {
    void text(request).then((body) => {
      const method = request.url!.slice('/v3/'.length)
      received.push({ method, body: JSON.parse(body), token: request.headers.authorization })
      answer(received.at(-1)!, response)
    })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve())
      server.closeAllConnections()
    })
  onTestFinished(close)
  return { endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, received, close }
}

/** Returns an endpoint on a closed port, outside the ephemeral range that other tests' sockets use. */
export async function closedEndpoint(): Promise<string> {
  const [port] = (await reservePorts(1)).ports
  return loopbackUrl(port!)
}

export function succeed(response: ServerResponse, body: object = {}): void {
  response.end(JSON.stringify({ header: {}, ...body }))
}

export function refuse(response: ServerResponse, message: string): void {
  response.writeHead(503).end(JSON.stringify({ error: message, message, code: 14 }))
}
