// A small replicated store to test: replace it with your own service.
// The primary executes every update and appends it to a log, which the replicas copy.
import { appendFileSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'

const { CLIENT_PORT, PEER_PORT, PRIMARY, READS } = process.env
const isPrimary = PRIMARY === ''
const data = new Map()
const log = []

/** A request is a list of steps, such as [['r', 'x'], ['w', 'x', 5]]. Returns the result of each. */
function execute(steps) {
  return steps.map(([f, key, value, to]) => {
    const current = data.get(key) ?? null
    if (f === 'r') return current
    if (f === 'cas' && current !== value) return false
    data.set(key, f === 'append' ? [...(current ?? []), value] : f === 'cas' ? to : value)
    return true
  })
}

function commit(steps) {
  appendFileSync('log.jsonl', `${JSON.stringify(steps)}\n`)
  log.push(steps)
  return execute(steps)
}

async function askPrimary(path, body) {
  const options = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(1000) }
  const response = await fetch(`http://${PRIMARY}${path}`, options)
  if (!response.ok) throw new Error(await response.text())
  return response.json()
}

function answer(path, body) {
  if (path === '/role') return { isPrimary }
  if (path === '/log') return log.slice(body)
  const onlyReads = body.every(([f]) => f === 'r')
  if (onlyReads && (isPrimary || READS === 'local')) return execute(body)
  return isPrimary ? commit(body) : askPrimary(path, body)
}

async function serve(request, response) {
  try {
    response.end(JSON.stringify(await answer(request.url, await json(request))))
  } catch (error) {
    // 503 promises that the request had no effect.
    response.writeHead(error.cause?.code === 'ECONNREFUSED' ? 503 : 504).end(error.message)
  }
}

for (const line of readFileSync('log.jsonl', { encoding: 'utf8', flag: 'a+' }).split('\n').slice(0, -1)) {
  log.push(JSON.parse(line))
  execute(log.at(-1))
}
for (const port of [CLIENT_PORT, PEER_PORT]) createServer(serve).listen(Number(port), '127.0.0.1')
console.log(`${isPrimary ? 'primary' : 'replica'} started with ${log.length} updates`)
while (!isPrimary) {
  for (const steps of await askPrimary('/log', log.length).catch(() => [])) commit(steps)
  await sleep(100)
}
