// An echo node that misbehaves as its first argument says. It appends its process ids to the file named by the second.
import { spawn, spawnSync } from 'node:child_process'
import { appendFileSync } from 'node:fs'
import { createInterface } from 'node:readline'

const [how, pids] = process.argv.slice(2)
const forever = 'setInterval(() => {}, 1000)'
let self = ''
let bigId = 2n ** 60n

appendFileSync(pids, `${process.pid}\n`)
// Like a program with a busy loop, it survives the end of its input.
setInterval(() => {}, 1000)
if (how.startsWith('forks'))
  for (const detached of how === 'forks' ? [false, true] : [false])
    appendFileSync(pids, `${spawn(process.execPath, ['-e', forever], { detached, stdio: 'inherit' }).pid}\n`)
// A daemon has a session of its own, and its parent has exited.
if (how === 'daemon')
  spawnSync('/bin/sh', ['-c', 'sleep 600 & echo $! >> "$0"', pids], { detached: true, stdio: 'ignore' })
console.error('last words')

const send = (dest, body) => console.log(JSON.stringify({ src: self, dest, body }))
let finishInit

createInterface({ input: process.stdin }).on('line', (line) => {
  const { id, src, dest, body } = JSON.parse(line)
  const reply = (members) => send(src, { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...members })
  if (body.type === 'init') {
    self = body.node_id
    if (how === 'refuses-init') reply({ type: 'error', code: 13 })
    else if (how === 'needs-service') {
      finishInit = reply
      send('lin-tso', { type: 'ts', msg_id: 0 })
    } else if (how !== 'silent') reply()
  } else if (body.type === 'ts_ok' && body.in_reply_to === 0) finishInit()
  else if (how === 'prints') console.log('hello')
  else if (how === 'no-envelope') console.log('{"type":"echo_ok"}')
  else if (how === 'long-line') process.stdout.write('x'.repeat(100_000_000))
  else if (how === 'exits' || how === 'forks-and-exits') process.exit(7)
  else if (how === 'unknown-dest') send('n9', {})
  else if (how === 'malformed') reply()
  else if (how === 'unavailable') reply({ type: 'error', code: 11 })
  else if (how === 'envelope-ids') reply({ id })
  else if (how === 'stray-reply') {
    reply({ in_reply_to: undefined })
    reply({ echo: body.echo })
  } else if (how === 'floods-log') {
    // The reply waits for the whole flood, which is three times the limit.
    const lines = `${'x'.repeat(1_999)}\n`.repeat(body.msg_id === 1 ? 50_000 : 0)
    process.stderr.write(lines, () => reply({ echo: body.echo }))
  } else if (how === 'forwards' && dest !== 'n0') console.log(JSON.stringify({ src, dest: 'n0', body }))
  else if (how === 'big-ids')
    console.log(`{"src":"${self}","dest":"${src}","body":{"type":"generate_ok","in_reply_to":${body.msg_id},"id":${bigId++}}}`)
  else reply({ echo: body.echo })
})
