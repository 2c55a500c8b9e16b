// A lock on one Redis or Valkey server: SET NX PX, with a lease that frees the lock if its holder dies.
import { spawnSync } from 'node:child_process'
import { defineSystem } from 'faultline'
import { Redis } from 'ioredis'

const server = ['redis-server', 'valkey-server'].find((name) => !spawnSync(name, ['--version']).error) ?? 'redis-server'

// A client that reconnects or resends would hide what happened to an operation.
const noRetries = { lazyConnect: true, retryStrategy: () => null, maxRetriesPerRequest: 0, enableOfflineQueue: false }

// The token is drawn in the same step as the lock is taken. Otherwise a holder that stalls in between would get a later one.
const acquireWithToken = `return redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and redis.call('incr', KEYS[2])`
// After its lease has expired, a holder must not release the lock of the next one.
const releaseOwn = `return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])`

export default defineSystem({
  name: 'redis lock',
  install: 'apt install redis-server, or brew install redis',
  nodes: 1,
  ports: ['data'],
  settings: {
    leaseMs: 300,
    fencing: false, // each grant has a higher token, and the protected set refuses older ones
  },
  // The counter of the tokens must survive a power loss.
  start: ({ listen: { data } }) => [
    { command: [server, '--bind', data.host, '--port', data.port, '--appendonly', 'yes', '--appendfsync', 'always'] },
  ],
  async connect({ listen: { data } }) {
    const client = new Redis({ host: data.host, port: data.port, ...noRetries }).on('error', () => {})
    await client.connect()
    return client
  },
  close: (client) => client.disconnect(),
  lock: {
    async acquire(client, key, owner, { settings }) {
      if (!settings.fencing) return (await client.set(key, owner, 'PX', settings.leaseMs, 'NX')) === 'OK'
      return (await client.eval(acquireWithToken, 2, key, 'token', owner, settings.leaseMs)) as number | null
    },
    release: (client, key, owner) => client.eval(releaseOwn, 1, key, owner),
  },
})
