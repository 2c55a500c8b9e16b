import { expect, test } from 'vitest'
import type { Effect } from '../../../../../src/core/model/effect.ts'
import { Gateway } from '../../../../../src/tools/systems/drivers/etcd/gateway.ts'
import { MemberClient } from '../../../../../src/tools/systems/drivers/etcd/member-client.ts'
import { mockGateway, refuse, succeed } from './mock-gateway.ts'

test('a new leader is reported only with its new term, and polling stops when the status request is denied', async () => {
  const statuses = [
    { leader: '2', raftTerm: '2' },
    { leader: '3', raftTerm: '2' },
    { leader: '3', raftTerm: '3' },
  ]
  const { endpoint, received } = await mockGateway((_, response) => {
    const status = statuses.shift()
    if (status === undefined) refuse(response, 'etcdserver: permission denied')
    else succeed(response, { header: { member_id: '3' }, ...status })
  })
  const effects: Effect[] = []
  const client = new MemberClient(new Gateway(endpoint), { prefix: '', isSerializable: false }, (more) =>
    effects.push(...more),
  )
  expect(await client.watch()).toBe('refused')
  client.close()
  expect(received).toHaveLength(4)
  expect(effects).toMatchObject([{ note: { leads: false, epoch: 2 } }, { note: { leads: true, epoch: 3 } }])
})

test.each([
  [404, '404 page not found', 'no-gateway'],
  [400, 'CommonName of client sending a request against gateway will be ignored', 'common-name'],
])('the cause of HTTP status %i is identified, with and without credentials', async (status, text, cause) => {
  const { endpoint } = await mockGateway((_, response) => response.writeHead(status).end(text))
  for (const credentials of [undefined, { name: 'user', password: 'secret' }]) {
    const gateway = new Gateway(endpoint, { credentials })
    expect(await gateway.call('kv/range', {})).toMatchObject({ kind: 'error', cause })
    gateway.close()
  }
})
