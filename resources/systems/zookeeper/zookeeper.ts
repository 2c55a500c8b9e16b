// Apache ZooKeeper. Every port is on the loopback interface, and the admin server and JMX are off.
import { mkdirSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { defineSystem, type SystemNode } from 'faultline'
import zookeeper from 'node-zookeeper-client'

// Debian's. For Apache's own tarball, use 'FOLDER/lib/*'.
const classPath = '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar'
const shim = fileURLToPath(new URL('rebind.c', import.meta.url))

export default defineSystem({
  name: 'zookeeper',
  install: 'apt install zookeeper gcc libc6-dev',
  nodes: 3,
  ports: ['client', 'quorum', 'election'],
  settings: {
    barrier: false, // a write before each read, which makes the read linearizable
    forceSync: true, // fsync the transaction log before an update is acknowledged
  },
  // A server answers reads from its own copy, so they may be stale.
  promises: ({ barrier }) => (barrier ? ['set', 'linearizable'] : ['set']),
  workloads: ['set', 'register'],
  startTimeoutMs: 120_000,
  async prepare(node) {
    const { listen, settings, index, folder, all } = node
    const servers = all.map((peer) => `server.${peer.index + 1}=${node.addressOf(peer).quorum}:${node.addressOf(peer).election.port}`)
    const lines = [
      // A full path could be garbled, because Java reads this file as Latin-1.
      'dataDir=./data',
      `clientPortAddress=${listen.client.host}`,
      `clientPort=${listen.client.port}`,
      'admin.enableServer=false',
      '4lw.commands.whitelist=srvr',
      'maxClientCnxns=0',
      // A follower gives up on its leader after syncLimit ticks.
      'tickTime=500',
      'syncLimit=5',
      'initLimit=20',
      'preAllocSize=1024',
      `forceSync=${settings.forceSync ? 'yes' : 'no'}`,
      ...(all.length > 1 ? servers : []),
    ]
    mkdirSync(`${folder}/data`)
    writeFileSync(`${folder}/data/myid`, `${index + 1}`)
    writeFileSync(`${folder}/zoo.cfg`, lines.join('\n'))
    if (reboundPorts(node) !== '') await node.exec(['cc', '-shared', '-fPIC', '-o', 'rebind.so', shim, '-ldl'])
  },
  start: (node) => [
    {
      // zkServer.sh would open a JMX port on every interface.
      command: [
        'java', '-Xmx128m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData',
        '-cp', classPath, 'org.apache.zookeeper.server.quorum.QuorumPeerMain', './zoo.cfg',
      ],
      // In the C locale, Java cannot open a file in a folder whose path is not ASCII.
      env: { LC_ALL: 'C.UTF-8', ...(reboundPorts(node) !== '' && { LD_PRELOAD: './rebind.so', REBIND: reboundPorts(node) }) },
    },
  ],
  async connect({ listen }) {
    const session = zookeeper.createClient(`${listen.client}`, { retries: 0, sessionTimeout: 10_000, spinDelay: 200 })
    await new Promise<void>((resolve, reject) => {
      const timer = setTimeout(() => {
        session.close()
        reject(new Error('no session'))
      }, 1_200)
      session.once('connected', () => resolve(clearTimeout(timer)))
      session.connect()
    })
    const call = (name: string, ...args: unknown[]): Promise<any> => promisify((session as any)[name]).call(session, ...args)
    return { session, call }
  },
  close: ({ session }) => session.close(),
  async role(_, { listen }) {
    const socket = connect(listen.client.port, listen.client.host)
    socket.write('srvr')
    const mode = /Mode: (\w+)/.exec(await text(socket))?.[1]
    return mode === undefined ? null : { leads: mode !== 'follower' }
  },
  set: {
    async add({ call }, key, value) {
      await call('create', `/${key}`).catch(ignore('NODE_EXISTS'))
      await call('create', `/${key}/${value}`)
    },
    async read({ call }, key, { settings }) {
      if (settings.barrier) await call('setData', '/', Buffer.from(''))
      return ((await call('getChildren', `/${key}`).catch(ignore('NO_NODE'))) ?? []).map(Number)
    },
  },
  register: {
    async read({ call }, key, { settings }) {
      if (settings.barrier) await call('setData', '/', Buffer.from(''))
      const data = await call('getData', `/${key}`).catch(ignore('NO_NODE'))
      return data?.length ? Number(data) : null
    },
    async write({ call }, key, value) {
      await call('create', `/${key}`).catch(ignore('NODE_EXISTS'))
      await call('setData', `/${key}`, Buffer.from(`${value}`))
    },
  },
})

/** The pairs for rebind.c. A single node has no peers, and outside Linux there is no proxy. */
function reboundPorts(node: SystemNode<'client' | 'quorum' | 'election', unknown>): string {
  const pairs = (['quorum', 'election'] as const).map((name) => [node.addressOf(node)[name].port, node.listen[name].port])
  return pairs.flatMap(([advertised, own]) => (node.all.length > 1 && advertised !== own ? `${advertised}:${own}` : [])).join(',')
}

function ignore(name: string) {
  return (error: Error) => {
    if (error.name !== name) throw error
    return null
  }
}
