// A small Raft store over lines of JSON, with twelve bugs to inject. Usage: server.mjs BUG INDEX PORT PEER_PORT...
// The bug `none` is the correct version. adapter.mjs describes the others.
import fs from 'node:fs'
import net from 'node:net'
import { createInterface } from 'node:readline'
const bug = process.argv[2],
  [me, port, ...ports] = process.argv.slice(3).map(Number)
const peers = ports.map((_, i) => i).filter((i) => i !== me),
  majority = (ports.length >> 1) + 1
let term = 0,
  vote = null,
  role = 'follower',
  commit = 0,
  votes,
  next,
  match,
  seen,
  round = 0,
  quiet = 0,
  lease = 0,
  buffer = ''
const log = [{ term: 0 }],
  reads = [],
  state = new Map(),
  waiting = new Map(),
  sockets = []

const stored = fs.existsSync('log')
  ? fs
      .readFileSync('log', 'latin1')
      .split('\0')[0]
      .replace(/[^\n]*$/, '')
  : ''
for (const r of stored
  .split('\n')
  .filter(Boolean)
  .map((line) => JSON.parse(line)))
  if (r.entry) {
    log.length = Math.min(log.length, r.at)
    log.push(r.entry)
  } else {
    term = r.term
    vote = bug === 'forgets-vote' ? null : r.vote
  }
const fd = fs.openSync('log', 'a')
fs.ftruncateSync(fd, bug === 'second-restart' ? 0 : stored.length)
fs.fsyncSync(fd)
fs.fsyncSync(fs.openSync('.'))
const flush = () => {
  if (!buffer) return
  fs.writeSync(fd, buffer)
  buffer = ''
  if (bug !== 'no-fsync') fs.fdatasyncSync(fd)
}
const save = (record) => {
  buffer += JSON.stringify(record) + '\n'
}
const sync = () => bug === 'buffered-log' || flush()
setInterval(flush, 1000)
const put = (at, entry) => {
  log.length = at
  log.push(entry)
  save({ at, entry })
}

function send(to, message) {
  sync()
  sockets[to] ??= net
    .connect({ host: '127.0.0.1', port: ports[to], noDelay: true })
    .on('error', () => {})
    .on('close', () => setTimeout(() => (sockets[to] = null), 200))
    .resume()
  if (sockets[to].writable) sockets[to].write(JSON.stringify({ ...message, from: me, term }) + '\n')
}
function replicate(to) {
  const at = Math.min(next[to], log.length)
  next[to] = log.length
  send(to, { type: 'append', at, before: log[at - 1].term, entries: log.slice(at), commit, round })
}
const broadcast = () => {
  round++
  peers.forEach(replicate)
}
const query = ({ f, key }) => state.get(key) ?? (f === 'members' ? [] : null)
function apply(upTo) {
  while (commit < Math.min(upTo, log.length - 1)) {
    const { op, term } = log[++commit],
      client = waiting.get(commit)
    if (op) state.set(op.key, op.f === 'add' ? [...(state.get(op.key) ?? []), op.value] : op.value)
    waiting.delete(commit)
    client?.reply(client.term === term || bug === 'ack-by-index' ? {} : { error: 'replaced' })
  }
}
const quorumOf = (values, own) => [own, ...peers.map((p) => values[p])].sort((a, b) => b - a)[majority - 1]
function onPeer(m) {
  if (m.term > term) {
    term = m.term
    vote = null
    role = 'follower'
    save({ term, vote })
    for (const { reply } of reads.splice(0)) reply({ error: 'not leader' })
  }
  if (m.term < term && !(bug === 'obeys-old-leader' && m.type === 'append' && role === 'follower'))
    return m.type === 'append' && send(m.from, { type: 'newer' })
  if (m.type === 'ask') {
    const fresh =
      bug === 'votes-for-any-log' ||
      ((bug === 'votes-by-length' ? 0 : m.last - log.at(-1).term) || m.length - log.length) >= 0
    if (fresh && (vote ?? m.from) === m.from) {
      vote = m.from
      quiet = 0
      save({ term, vote })
      send(m.from, { type: 'vote' })
    }
  } else if (m.type === 'vote' && role === 'candidate' && votes.add(m.from).size >= majority) {
    role = 'leader'
    lease = 0
    next = ports.map(() => log.length)
    match = ports.map(() => 0)
    seen = ports.map(() => 0)
    put(log.length, { term })
    broadcast()
  } else if (m.type === 'append') {
    role = 'follower'
    quiet = 0
    const fits = bug === 'no-prefix-check' ? m.at <= log.length : log[m.at - 1]?.term === m.before
    if (!fits)
      return send(m.from, {
        type: 'gap',
        at: bug === 'no-prefix-check' ? log.length : commit + 1,
        round: m.round,
      })
    m.entries.forEach((entry, i) => log[m.at + i]?.term === entry.term || put(m.at + i, entry))
    const upTo = m.at + m.entries.length - 1
    apply(Math.min(m.commit, upTo))
    send(m.from, { type: 'have', upTo, round: m.round })
  } else if (m.type === 'gap' && role === 'leader') next[m.from] = m.at
  else if (m.type === 'have' && role === 'leader') {
    match[m.from] = Math.max(match[m.from], m.upTo)
    seen[m.from] = Math.max(seen[m.from], m.round)
    if (m.round >= round - 1) lease = 5
    const upTo = quorumOf(match, log.length - 1)
    if (log[upTo]?.term === term) apply(upTo)
    if (log[commit]?.term === term)
      while (reads[0]?.round <= quorumOf(seen, round)) {
        const { op, reply } = reads.shift()
        reply({ value: query(op) })
      }
  }
}
function onClient(op, reply) {
  if (op.f === 'role') return reply({ value: { leads: role === 'leader', epoch: term } })
  if (role !== 'leader') return reply({ error: 'not leader' })
  if (op.f === 'read' || op.f === 'members') {
    // The lease of `lease-in-ticks` is counted in timer ticks, so it outlives a pause.
    if (log[commit]?.term === term && (bug === 'local-read' || (bug === 'lease-in-ticks' && lease > 0)))
      return reply({ value: query(op) })
    reads.push({ op, reply, round: round + 1 })
  } else {
    put(log.length, { term, op })
    if (bug === 'early-ack') reply({})
    else waiting.set(log.length - 1, { term, reply })
  }
  broadcast()
}
let patience = 12 + Math.random() * 12
setInterval(() => {
  lease--
  if (role === 'leader') return broadcast()
  if (++quiet < patience) return
  quiet = 0
  patience = 12 + Math.random() * 12
  role = 'candidate'
  term++
  vote = me
  votes = new Set([me])
  save({ term, vote })
  for (const p of peers) send(p, { type: 'ask', last: log.at(-1).term, length: log.length })
}, 50)
net
  .createServer({ noDelay: true }, (socket) =>
    createInterface({ input: socket.on('error', () => {}) })
      .on('error', () => {})
      .on('line', (line) => {
        let m
        try {
          m = JSON.parse(line)
        } catch {
          return
        }
        if (m.type) onPeer(m)
        else onClient(m, (reply) => socket.write(JSON.stringify(reply) + '\n'))
      }),
  )
  .listen(port, '127.0.0.1')
