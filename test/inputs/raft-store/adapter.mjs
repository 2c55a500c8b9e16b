import { once } from 'node:events'
import { connect } from 'node:net'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'

/** The values of the setting `bug`, besides `none`. */
export const bugs = {
  'local-read': 'The leader answers reads without confirming that it still leads.',
  'lease-in-ticks': 'The lease for reads is counted in timer ticks, so it outlives a pause.',
  'early-ack': 'A write is acknowledged before it is committed.',
  'ack-by-index': 'A write is acknowledged when any entry is committed at its index.',
  'buffered-log': 'The log is written once a second.',
  'no-fsync': 'The log is never synced.',
  'second-restart': 'A start empties the log file after reading it.',
  'no-prefix-check': 'A follower appends without comparing the term of the entry before.',
  'obeys-old-leader': 'A follower accepts entries from an earlier term.',
  'votes-for-any-log': 'A vote does not depend on the log.',
  'votes-by-length': 'A vote depends on the length of the log, but not on its last term.',
  'forgets-vote': 'The vote is not restored at a restart.',
}

const server = fileURLToPath(new URL('server.mjs', import.meta.url))

export default {
  name: 'Raft store',
  nodes: 3,
  ports: ['tcp'],
  settings: { bug: 'none' },
  serves: 'leaders',
  start(node) {
    const peers = node.all.map((peer) => node.addressOf(peer).tcp.port)
    return [{ command: [process.execPath, server, node.settings.bug, node.index, node.listen.tcp.port, ...peers] }]
  },
  async connect({ listen: { tcp } }) {
    const socket = connect({ host: tcp.host, port: tcp.port, noDelay: true }).on('error', () => {})
    await once(socket, 'connect')
    const lines = createInterface({ input: socket }).on('error', () => {})[Symbol.asyncIterator]()
    async function call(request) {
      socket.write(`${JSON.stringify(request)}\n`)
      const reply = JSON.parse((await lines.next()).value ?? '{"error":"closed"}')
      if (reply.error) throw new Error(reply.error)
      return reply.value
    }
    return { call, socket }
  },
  close: ({ socket }) => socket.destroy(),
  role: ({ call }) => call({ f: 'role' }),
  hadNoEffect: (error) => error.message === 'not leader',
  register: {
    read: ({ call }, key) => call({ f: 'read', key }),
    write: ({ call }, key, value) => call({ f: 'write', key, value }),
  },
  set: {
    read: ({ call }, key) => call({ f: 'members', key }),
    add: ({ call }, key, value) => call({ f: 'add', key, value }),
  },
}
