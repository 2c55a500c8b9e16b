import { fileURLToPath } from 'node:url'
import { defineSystem } from 'faultline'

// Commands run in the node's folder, so the path must be absolute.
const server = fileURLToPath(new URL('server.mjs', import.meta.url))

async function post(url: string, body: unknown): Promise<any> {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body) })
  if (response.ok) return response.json()
  throw Object.assign(new Error(`${response.status} ${await response.text()}`), { status: response.status })
}

const step = async (url: string, ...one: unknown[]) => (await post(url, [one]))[0]

/** The store in server.mjs. With `reads: 'local'` a replica answers reads from its own copy, which may be stale. */
export default defineSystem({
  name: 'HTTP store',
  nodes: 3,
  ports: ['client', 'peer'],
  settings: { reads: 'primary' },
  addressing: 'per-peer',
  failoverMs: 0, // n1 stays the primary. Delete this line if another node of your service takes over by itself.
  start: (node) => [
    {
      // The sample server runs on Faultline's own Node.js. Put your service's command here.
      command: [process.execPath, server],
      env: {
        CLIENT_PORT: `${node.listen.client.port}`,
        PEER_PORT: `${node.listen.peer.port}`,
        // Nodes must reach each other through addressOf, where the network faults apply.
        PRIMARY: node.index === 0 ? '' : `${node.addressOf(node.all[0]!).peer}`,
        READS: node.settings.reads,
      },
    },
  ],
  connect: (node) => `http://${node.listen.client}`,
  role: async (url) => ({ leads: (await post(`${url}/role`, null)).isPrimary }),
  hadNoEffect: (error) => error.status === 503 || error.cause?.code === 'ECONNREFUSED',
  register: {
    read: (url, key) => step(url, 'r', key),
    write: (url, key, value) => step(url, 'w', key, value),
    cas: (url, key, from, to) => step(url, 'cas', key, from, to),
  },
  set: {
    add: (url, key, value) => step(url, 'append', key, value),
    read: async (url, key) => (await step(url, 'r', key)) ?? [],
  },
  async txn(url, steps) {
    const results = await post(url, steps)
    return steps.map(([f, key, value], index) => [f, key, f === 'r' ? results[index] : value])
  },
})
