// Redis or Valkey with Sentinel. Each node has a server and a sentinel; n1 starts as the primary.
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { defineSystem } from 'faultline'
import { Redis } from 'ioredis'

const server = ['redis-server', 'valkey-server'].find((name) => !spawnSync(name, ['--version']).error) ?? 'redis-server'

// A client that reconnects or resends would hide what happened to an operation.
const noRetries = { lazyConnect: true, retryStrategy: () => null, maxRetriesPerRequest: 0, enableOfflineQueue: false }

export default defineSystem({
  name: 'redis',
  install: 'apt install redis-server, or brew install redis',
  nodes: 3,
  ports: ['data', 'sentinel'],
  settings: {
    wait: 0, // WAIT for this many replicas after each write
    minReplicas: 0, // min-replicas-to-write
    appendfsync: 'everysec', // when the log is synced: always, everysec or no
    padding: 0, // the length of a set's elements; a power loss drops only whole blocks, which long ones fill sooner
    downAfterMs: 3000, // down-after-milliseconds; Sentinel's own default is 30000
  },
  // No setting makes Redis linearizable, so `faultline test` checks only that no acknowledged write is lost.
  promises: () => ['set'],
  serves: 'leaders',
  prepare(node) {
    const { listen, settings, index, folder } = node
    // Nodes announce the addresses of the proxy. Otherwise their peers would connect around it.
    const own = node.addressOf(node)
    const [primary, ...replicas] = node.all.map((peer) => node.addressOf(peer).data).map(({ host, port }) => `${host} ${port}`)
    const write = (name: string, lines: string[]) => writeFileSync(`${folder}/${name}`, lines.join('\n'))
    write('server.conf', [
      `bind ${listen.data.host}`,
      `port ${listen.data.port}`,
      `replica-announce-ip ${own.data.host}`,
      `replica-announce-port ${own.data.port}`,
      'appendonly yes',
      `appendfsync ${settings.appendfsync}`,
      'repl-diskless-sync-delay 0',
      `min-replicas-to-write ${settings.minReplicas}`,
      'min-replicas-max-lag 2',
      index === 0 ? '' : `replicaof ${primary}`,
    ])
    write('sentinel.conf', [
      `bind ${listen.sentinel.host}`,
      `port ${listen.sentinel.port}`,
      `sentinel announce-ip ${own.sentinel.host}`,
      `sentinel announce-port ${own.sentinel.port}`,
      `sentinel monitor main ${primary} ${Math.floor(node.all.length / 2) + 1}`,
      `sentinel down-after-milliseconds main ${settings.downAfterMs}`,
      'sentinel failover-timeout main 3000',
      // A sentinel may otherwise need 10 s to find the replicas, and an early fault causes no failover.
      ...replicas.map((address) => `sentinel known-replica main ${address}`),
    ])
  },
  start: () => [{ command: [server, './server.conf'] }, { command: [server, './sentinel.conf', '--sentinel'] }],
  async connect({ listen }) {
    const open = ({ host, port }: typeof listen.data) => new Redis({ host, port, ...noRetries }).on('error', () => {})
    const client = { data: open(listen.data), sentinel: open(listen.sentinel) }
    try {
      await Promise.all([client.data.connect(), client.sentinel.connect()])
      // By default an old primary is demoted up to 20 s after a heal. Redis 6 lacks this command.
      await client.sentinel.call('sentinel', 'debug', 'publish-period', 500, 'info-period', 1000).catch(() => {})
      return client
    } catch (error) {
      close(client)
      throw error
    }
  },
  close,
  async role({ data, sentinel }, node) {
    const info = await data.info('replication')
    const otherSentinels = (await sentinel.call('sentinel', 'sentinels', 'main')) as unknown[]
    const isReady = otherSentinels.length >= node.all.length - 1 && /role:master|master_link_status:up/.test(info)
    return isReady ? { leads: info.includes('role:master') } : null
  },
  hadNoEffect: (error) => /^(READONLY|NOREPLICAS|LOADING)/.test(error.message),
  set: {
    async add({ data }, key, value, { settings }) {
      await data.sadd(key, `${value}`.padEnd(settings.padding))
      await replicate(data, settings.wait)
    },
    read: async ({ data }, key) => (await data.smembers(key)).map(Number),
  },
  register: {
    read: async ({ data }, key) => JSON.parse((await data.get(key)) ?? 'null'),
    async write({ data }, key, value, { settings }) {
      await data.set(key, value)
      await replicate(data, settings.wait)
    },
  },
})

function close({ data, sentinel }: { data: Redis; sentinel: Redis }) {
  data.disconnect()
  sentinel.disconnect()
}

/** If too few replicas acknowledge, the write may still survive, so the error is an unknown outcome. */
async function replicate(data: Redis, replicas: number) {
  if (replicas > 0 && (await data.wait(replicas, 500)) < replicas) throw new Error('too few replicas acknowledged')
}
