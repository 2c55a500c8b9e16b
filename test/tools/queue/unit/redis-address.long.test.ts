import { expect, test } from 'vitest'
import { parseRedisAddress } from '../../../../src/tools/queue/redis/redis-address.ts'

test('A Redis address gets the default port and database, and its display name omits the password', () => {
  expect(parseRedisAddress('redis://host')).toEqual({
    name: 'redis://host:6379/0',
    host: 'host',
    port: 6379,
    db: 0,
    isEncrypted: false,
  })
  expect(parseRedisAddress('rediss://ann:p%40ss@[::1]:7000/3')).toEqual({
    name: 'rediss://[::1]:7000/3',
    host: '::1',
    port: 7000,
    db: 3,
    username: 'ann',
    password: 'p@ss',
    isEncrypted: true,
  })
})

test('The default password applies only if the address has none', () => {
  expect(parseRedisAddress('redis://ann@host', 'p%40 @')).toMatchObject({
    username: 'ann',
    password: 'p%40 @',
  })
  expect(parseRedisAddress('redis://:own@host', 'other').password).toBe('own')
})

test.each([
  '',
  'host:6379',
  'http://host',
  'redis://',
  'redis://:secret@host/lab',
  'redis://:secret@host:port',
  'redis://:secret%@host',
])('%j is rejected without being echoed in the error', (address) => {
  expect(() => parseRedisAddress(address)).toThrow(
    /^--queue: is not a Redis address, expected one like redis:\/\/localhost:6379\/0 or redis:\/\/:password@host$/,
  )
})
