import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import type { MaelstromLaunch } from '../../src/contract/launch.ts'
import {
  maelstromExperiment,
  type MaelstromOptions,
} from '../../src/tools/systems/host/maelstrom-experiment.ts'
import { runExperiment, saveAs } from '../../src/host/run/run-experiment.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { resourcesFolder } from '../../src/platform/node/shipped.ts'
import { numberText, type Figure } from './figure.ts'
import { ratioInTurns } from './ratio-in-turns.ts'

const nodeCount = 5
const seconds = 10

function sample(name: string): MaelstromLaunch {
  return {
    system: 'maelstrom',
    bin: process.execPath,
    args: [join(resourcesFolder, 'maelstrom', 'js', name)],
  }
}

/** Measures the cost of hosting Maelstrom programs, with every event checked and written to a run file. */
export async function maelstromBench(report: (figure: Figure) => void): Promise<void> {
  const echoes: Awaited<ReturnType<typeof runHosted>>[] = []
  async function hostedRate(): Promise<number> {
    echoes.push(await runHosted({ workload: 'echo' }, sample('echo.mjs')))
    return echoes.at(-1)!.messages / seconds
  }
  report({
    name: `${nodeCount} echo nodes, recorded, messages/s`,
    ...(await ratioInTurns([hostedRate, () => relayRate(sample('echo.mjs'))], 3)),
    unit: 'of a bare pipe relay',
    limit: { is: 'above', value: 0.24 },
  })
  const echo = echoes[0]!
  report({
    name: 'heap growth per echo',
    value: echo.bytes / echo.operations,
    unit: 'bytes',
    limit: null,
    detail: `over ${echo.operations} operations`,
  })

  // With few operations and endless gossip, memory must not grow with the number of messages.
  const flood = { system: 'maelstrom', bin: process.execPath, args: ['-e', pingPong] } as const
  const quiet = await runHosted({ workload: 'echo', rate: 1 }, flood)
  report({
    name: 'heap growth per message between nodes',
    value: quiet.bytes / quiet.laterMessages,
    unit: 'bytes',
    limit: { is: 'below', value: 8 },
    detail: `${numberText(quiet.messages / seconds)} messages/s`,
  })
}

/** Answers requests, and keeps one message bouncing to and from each node. */
const pingPong = `
let id
const send = (dest, body) => process.stdout.write(JSON.stringify({ src: id, dest, body }) + '\\n')
let peers
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line)
  if (body.type === 'ping') return send(src, body)
  if (body.type === 'init') ({ node_id: id, node_ids: peers } = body)
  else for (const peer of peers.splice(0)) send(peer, { type: 'ping' })
  send(src, { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo })
})`

/** `bytes`, `operations` and `laterMessages` are what was added between a third of the run and its end. */
async function runHosted(options: MaelstromOptions, launch: MaelstromLaunch) {
  const defaults = maelstromExperiment({ nodeCount, timeLimit: seconds, ...options })
  const experiment = { ...defaults, workload: { ...defaults.workload, ratePerSecond: options.rate ?? null } }
  const folder = temporaryFolder()
  const counts = { messages: 0, operations: 0 }
  const samples: (typeof counts & { bytes: number })[] = []
  try {
    await runExperiment(experiment, {
      launch,
      output: saveAs(() => join(folder.path, 'run.faultline')),
      onEvent({ kind }) {
        if (kind === 'sent') counts.messages++
        if (kind === 'invoked') counts.operations++
      },
      onProgress({ phase, nowUs }) {
        const isDue =
          samples.length === 0
            ? nowUs > (seconds * 1_000_000) / 3
            : samples.length === 1 && phase === 'checking'
        if (isDue) samples.push({ ...counts, bytes: heapBytes() })
      },
    })
  } finally {
    folder.remove()
  }
  const [first, last] = [samples[0]!, samples[1]!]
  return {
    messages: counts.messages,
    bytes: last.bytes - first.bytes,
    operations: last.operations - first.operations,
    laterMessages: last.messages - first.messages,
  }
}

export function heapBytes(): number {
  setFlagsFromString('--expose-gc')
  ;(runInNewContext('gc') as () => void)()
  return process.memoryUsage().heapUsed
}

/** Measures a minimal host that only parses each reply and writes the next request, in messages per second. */
async function relayRate({ bin, args }: MaelstromLaunch): Promise<number> {
  const names = Array.from({ length: nodeCount }, (_, i) => `n${i}`)
  let messages = 0
  const nodes = await Promise.all(
    names.map(async (dest) => {
      const child = spawn(bin, args, { stdio: ['pipe', 'pipe', 'ignore'] })
      const send = (body: object): void =>
        void child.stdin.write(`${JSON.stringify({ src: 'c1', dest, body })}\n`)
      const lines = createInterface({ input: child.stdout })
      child.stdin.on('error', () => undefined)
      send({ type: 'init', msg_id: 0, node_id: dest, node_ids: names })
      await new Promise((resolve) => lines.once('line', resolve))
      return { child, send, lines }
    }),
  )
  for (const { send, lines } of nodes) {
    const sendEcho = (id: number): void => send({ type: 'echo', msg_id: id, echo: `Please echo ${id % 128}` })
    lines.on('line', (line) => {
      messages += 2
      sendEcho((JSON.parse(line) as { body: { in_reply_to: number } }).body.in_reply_to + 1)
    })
    sendEcho(1)
  }
  return new Promise((resolve) =>
    setTimeout(() => {
      for (const { child } of nodes) child.kill('SIGKILL')
      resolve(messages / seconds)
    }, seconds * 1000),
  )
}
