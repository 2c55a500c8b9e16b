import { join } from 'node:path'
import { ensureEtcd } from '../../build/bootstrap/etcd-server.ts'
import { LocalCluster } from '../../src/tools/systems/drivers/etcd/local-cluster.ts'
import type { ProxyMethod } from '../../src/tools/systems/drivers/network/tcp-proxy.ts'
import { runExternal } from '../../src/tools/systems/drivers/run-external.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { withSystem } from '../../src/tools/systems/host/system-experiment.ts'
import { runExperiment, saveAs } from '../../src/host/run/run-experiment.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { resourcesFolder } from '../../src/platform/node/shipped.ts'
import { installTarball } from '../package/installed-tarball.ts'
import {
  ensureEngines,
  runnableCases,
  systemRunner,
  type Outcome,
} from '../tools/systems/package/system-cases.ts'
import { numberText, type Figure } from './figure.ts'
import { heapBytes } from './maelstrom-bench.ts'
import { ratioInTurns } from './ratio-in-turns.ts'

const seconds = 6
const runsPerCase = 5

/** Measures the cost of the proxy, and of checking a real system through an adapter. */
export async function systemsBench(report: (figure: Figure) => void): Promise<void> {
  if ((await ensureEtcd()).path !== undefined)
    report({
      name: '3 etcd members through the proxy, writes/s',
      ...(await ratioInTurns([() => etcdRate(), () => etcdRate('none')], 3)),
      unit: 'of direct',
      limit: { is: 'above', value: 0.6 },
    })
  if (!(await ensureEngines(['redis'])).has('redis')) return
  const busy = await runRedis(null)
  report({
    name: 'Redis with Sentinel, recorded and checked',
    value: busy.operations / (seconds + busy.checkSeconds),
    unit: 'ops/s',
    limit: null,
    detail: `${busy.operations} in ${seconds} s, and ${numberText(busy.checkSeconds)} s to check`,
  })
  report({
    name: 'heap growth per operation',
    value: busy.bytes / busy.laterOperations,
    unit: 'bytes',
    limit: null,
    detail: `over ${busy.laterOperations} operations`,
  })
  const idle = await runRedis(2)
  report({
    name: 'heap growth at 2 ops/s',
    value: idle.bytes / 1024,
    unit: 'KiB',
    limit: null,
    detail: `over ${idle.laterOperations} operations`,
  })
}

/** Counts the runs in which each published anomaly appears, and those with its fix. `FAULTLINE_ENGINE` chooses one engine. */
export async function anomaliesBench(report: (figure: Figure) => void): Promise<void> {
  const engines = ['redis', 'redis-lock', 'postgres', 'mongodb', 'zookeeper'] as const
  const chosen = process.env.FAULTLINE_ENGINE
  const paths = await ensureEngines(engines.filter((engine) => chosen === undefined || engine === chosen))
  const installation = await installTarball()
  try {
    const { run } = await systemRunner(installation, paths)
    for (const systemCase of await runnableCases(paths)) {
      const variants = [systemCase.broken, ...systemCase.fixes.map((fix) => [fix])]
      const rounds: string[][] = []
      while (rounds.length < runsPerCase) {
        const round: string[] = []
        // One at a time, because a starved cluster shows nothing.
        for (const settings of variants) round.push(await answerOf(run(systemCase, settings)))
        rounds.push(round)
      }
      for (const [index, settings] of variants.entries()) {
        const answers = rounds.map((round) => round[index]!)
        // A run that ends with an error shows neither the anomaly nor that the fix works.
        const counted = index === 0 ? ['illegal'] : ['illegal', 'error']
        report({
          name: [`${systemCase.engine}: ${systemCase.name}`, ...settings].join(', '),
          value: answers.filter((answer) => counted.includes(answer)).length,
          unit: `of ${runsPerCase} runs`,
          limit: index === 0 ? { is: 'above', value: runsPerCase - 2 } : { is: 'below', value: 1 },
          detail: answers.join(' '),
        })
      }
    }
  } finally {
    installation.remove()
  }
}

/** A run that ends with an error is one more outcome, so that the other counts are kept. */
async function answerOf(outcome: Promise<Outcome>): Promise<string> {
  try {
    return (await outcome).answer
  } catch (error) {
    process.stderr.write(`${String(error)}\n`)
    return 'error'
  }
}

async function etcdRate(method?: ProxyMethod): Promise<number> {
  const workload = { kind: 'kv', clients: 16, ratePerSecond: null, mix: { read: 0, write: 1, cas: 0 } }
  const experiment = validExperiment({ name: 'etcd', protocol: 'etcd', workload, durationSeconds: seconds })
  let count = 0
  const sink = {
    take(events: readonly { kind: string; outcome?: unknown }[]) {
      count += events.filter(({ kind, outcome }) => kind === 'completed' && outcome === 'ok').length
    },
    shorten() {},
  }
  await runExternal(experiment, (context) => new LocalCluster(context, method), sink, {})
  return count / seconds
}

/** `bytes` and `laterOperations` are what was added between a third of the run and its end. */
async function runRedis(ratePerSecond: number | null) {
  const { file, launch } = await withSystem(join(resourcesFolder, 'systems/redis/redis.ts'), {
    workload: { kind: 'register', clients: 24, keys: 16, ratePerSecond },
    durationSeconds: seconds,
  })
  const folder = temporaryFolder()
  const samples: { operations: number; bytes: number; atMs: number }[] = []
  let operations = 0
  try {
    await runExperiment(validExperiment(file), {
      launch,
      output: saveAs(() => join(folder.path, 'run.faultline')),
      onEvent(event) {
        if (event.kind === 'completed' && event.outcome === 'ok') operations++
      },
      onProgress({ phase, nowUs }) {
        const isDue =
          samples.length === 0
            ? nowUs > (seconds * 1_000_000) / 3
            : samples.length === 1 && phase === 'checking'
        if (isDue) samples.push({ operations, bytes: heapBytes(), atMs: performance.now() })
      },
    })
    const [first, last] = [samples[0]!, samples[1]!]
    return {
      operations,
      checkSeconds: (performance.now() - last.atMs) / 1000,
      bytes: last.bytes - first.bytes,
      laterOperations: last.operations - first.operations,
    }
  } finally {
    folder.remove()
  }
}
