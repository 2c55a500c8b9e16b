import type { ServerResponse } from 'node:http'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Operation } from '../../../../../src/core/model/operation.ts'
import { Gateway, type GatewayOptions } from '../../../../../src/tools/systems/drivers/etcd/gateway.ts'
import { perform, prefixRange } from '../../../../../src/tools/systems/drivers/etcd/operations.ts'
import { closedEndpoint, mockGateway, refuse, succeed } from './mock-gateway.ts'

const keys = { prefix: 'p/', isSerializable: false }
const read: Operation = { f: 'read', key: 'x' }
const write: Operation = { f: 'write', key: 'x', value: 7 }
const cas: Operation = { f: 'cas', key: 'x', from: 7, to: 8 }

function gatewayTo(endpoint: string, options?: GatewayOptions): Gateway {
  const gateway = new Gateway(endpoint, options)
  onTestFinished(() => gateway.close())
  return gateway
}

describe('etcd operation results', () => {
  test.each([
    [read, {}, null],
    [read, { kvs: [{ value: btoa('7') }] }, 7],
    [read, { kvs: [{ value: btoa('not JSON') }] }, 'not JSON'],
    [write, {}, null],
    [cas, {}, false],
    [cas, { succeeded: true }, true],
  ])('%j with the response %j returns %j', async (operation, body, value) => {
    const { endpoint } = await mockGateway((_, response) => succeed(response, body))
    expect(await perform(gatewayTo(endpoint), keys, operation)).toEqual({ kind: 'done', value })
  })

  test.each([true, false])(
    'a read is sent under the prefix with serializable = %s',
    async (isSerializable) => {
      const { endpoint, received } = await mockGateway((_, response) => succeed(response))
      await perform(gatewayTo(endpoint), { ...keys, isSerializable }, read)
      expect(received).toEqual([
        { method: 'kv/range', body: { key: btoa('p/x'), serializable: isSerializable } },
      ])
    },
  )

  test('the range of a prefix ends at the next possible prefix', () => {
    expect(prefixRange('a/b/')).toEqual({ key: btoa('a/b/'), range_end: btoa('a/b0') })
    expect(() => prefixRange('')).toThrow('does not end with a slash')
  })
})

describe('etcd operation errors', () => {
  const indeterminateErrors: [string, (response: ServerResponse) => void][] = [
    ["etcd's timeout", (response) => refuse(response, 'etcdserver: request timed out')],
    ['a leader change', (response) => refuse(response, 'etcdserver: leader changed')],
    ['a full database', (response) => refuse(response, 'etcdserver: mvcc: database space exceeded')],
    ['an error of a future version', (response) => refuse(response, 'etcdserver: something new')],
    ['a connection reset', (response) => response.destroy()],
    ['a truncated response', (response) => response.write('{"header":', () => response.destroy())],
    ['a 200 response from a server that is not etcd', (response) => response.end('{}')],
    ['a response of 2 MB', (response) => succeed(response, { padding: 'x'.repeat(2 << 20) })],
  ]

  test.each(indeterminateErrors)(
    '%s leaves a write unknown and fails a read; nothing is sent twice',
    async (_, answer) => {
      const { endpoint, received } = await mockGateway((__, response) => answer(response))
      const gateway = gatewayTo(endpoint)
      const kinds = []
      for (const operation of [write, cas, read]) kinds.push((await perform(gateway, keys, operation)).kind)
      expect(kinds).toEqual(['unknown', 'unknown', 'redirected'])
      expect(received).toHaveLength(3)
    },
  )

  test('a write that is aborted after it was sent is unknown', async () => {
    const { endpoint } = await mockGateway(() => gateway.close())
    const gateway = gatewayTo(endpoint)
    expect((await perform(gateway, keys, write)).kind).toBe('unknown')
  })

  test('a read times out when the server does not respond', async () => {
    const { endpoint } = await mockGateway(() => {})
    const reply = await perform(gatewayTo(endpoint, { timeoutMs: 10 }), keys, read)
    expect(reply).toEqual({ kind: 'redirected', reason: 'no response in 0.01 s', to: null })
  })

  test('a write whose connection is refused counts as not applied', async () => {
    const reply = await perform(gatewayTo(await closedEndpoint()), keys, write)
    expect(reply).toEqual({ kind: 'redirected', reason: 'connection refused', to: null })
  })

  test('a write that etcd rejects counts as failed', async () => {
    const reason = 'etcdserver: too many requests'
    const { endpoint } = await mockGateway((_, response) => refuse(response, reason))
    expect(await perform(gatewayTo(endpoint), keys, write)).toEqual({ kind: 'rejected', reason })
  })
})

describe('authentication', () => {
  const credentials = { name: 'tester', password: 'hunter2' }

  test('a token is used until it expires, and the refused write is not sent again', async () => {
    let tokens = 0
    const { endpoint, received } = await mockGateway(({ method }, response) => {
      if (method === 'auth/authenticate') succeed(response, { token: `t${++tokens}` })
      else if (received.length === 3) refuse(response, 'etcdserver: invalid auth token')
      else succeed(response)
    })
    const gateway = gatewayTo(endpoint, { credentials })
    const kinds = []
    for (let count = 0; count < 3; count++) kinds.push((await perform(gateway, keys, write)).kind)
    expect(kinds).toEqual(['done', 'rejected', 'done'])
    expect(received.map(({ token }) => token)).toEqual([undefined, 't1', 't1', undefined, 't2'])
  })

  test('the password does not leak into an error when the server echoes the request', async () => {
    const { endpoint } = await mockGateway(({ body }, response) => refuse(response, JSON.stringify(body)))
    const reply = await perform(gatewayTo(endpoint, { credentials }), keys, write)
    expect(reply).toEqual({ kind: 'redirected', reason: 'no token in the response', to: null })
  })
})
