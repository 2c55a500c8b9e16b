import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { engineFlags } from '../../build/launcher/engine-flags.mjs'
import { ensureRedisServer } from '../../build/bootstrap/redis-server.ts'
import type { CampaignPlan } from '../../src/contract/campaign.ts'
import { required } from '../../src/core/base/assert.ts'
import { turningPoints } from '../../src/core/debug/turning-point.ts'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { Campaign, type CampaignOptions } from '../../src/host/campaigns/campaign.ts'
import { WarmWorkers } from '../../src/host/campaigns/warm-workers.ts'
import { readPresets } from '../../src/host/presets/presets.ts'
import { validExperiment } from '../../src/host/experiments/experiment-text.ts'
import { openQueue } from '../../src/tools/queue/redis/queue.ts'
import { readyFaultIds } from '../../src/core/comparison/grid-rows.ts'
import { cellsOf, type Cell } from '../../src/host/campaigns/cells.ts'
import { seedArguments, seedResult } from '../../src/host/campaigns/seed-result.ts'
import { planOf as tablePlanOf, sandbox } from '../unit/comparison/fault-tables.ts'
import { RealRedis } from '../real-redis.ts'
import type { Figure } from './figure.ts'
import { ratioInTurns, type Pair } from './ratio-in-turns.ts'

type Report = (figure: Figure) => void

const rounds = 3
const entry = fileURLToPath(new URL('../../src/cli/index.ts', import.meta.url))

/** Measures the cost of distributing seeds to threads and through Redis, in wall-clock time. */
export async function campaignBench(report: Report): Promise<void> {
  const { path, remove } = temporaryFolder()
  try {
    await compare(
      'two threads, of one',
      0.9,
      [() => rate({ workers: 2 }), () => rate({ workers: 1 })],
      report,
    )
    await compareWarmThreads(report)
    await measureFaultFreeRuns(report)
    await compareWithRedis(path, report)
    await measureMemory(join(path, 'campaign'), report)
    await measureBranches(report)
  } finally {
    remove()
  }
}

/** The processor time of a table of three systems and five faults, with and without its rows' runs without faults. */
export async function measureFaultFreeRuns(report: Report): Promise<void> {
  const plan = tablePlanOf(['raft', 'multi-paxos', 'two-phase-commit'], readyFaultIds(sandbox), 5)
  const cells = cellsOf(plan)
  const bare = cells.map(({ faultFree: _, ...cell }) => cell)
  const secondsOf = (own: readonly Cell[]) => (): Promise<number> => {
    const before = process.threadCpuUsage()
    for (let seed = plan.seeds.from; seed <= plan.seeds.upTo; seed++)
      for (const cell of own.keys()) seedResult(...seedArguments(plan, own, [cell, seed]))
    const { user, system } = process.threadCpuUsage(before)
    return Promise.resolve((user + system) / 1e6)
  }
  await secondsOf(cells)()
  const ratio = await ratioInTurns([secondsOf(cells), secondsOf(bare)], rounds)
  report({
    name: 'a table with its runs without faults, of one without',
    unit: '×',
    limit: { is: 'below', value: 1.2 },
    ...ratio,
  })
}

/** V8 compiles and collects garbage on threads of its own, so one simulating thread keeps more than one core busy. */
async function compareWarmThreads(report: Report): Promise<void> {
  const threads = new WarmWorkers()
  const warm = (workers: number) => () => rate({ workers, takeWorker: (signal) => threads.take(signal) })
  try {
    for (const name of ['new', 'warm']) {
      const [startMs, before] = [performance.now(), process.cpuUsage()]
      await warm(1)()
      const { user, system } = process.cpuUsage(before)
      const value = (user + system) / 1000 / (performance.now() - startMs)
      report({ name: `cores busy with one ${name} thread`, value, unit: '', limit: null, detail: '' })
    }
    await warm(2)()
    await compare('two warm threads, of one', 1.3, [warm(2), warm(1)], report)
  } finally {
    await threads.close()
  }
}

/**
 * A campaign starts its own threads, so each round starts new Redis workers too. Workers that have served a campaign
 * before run compiled code from the first seed, and get a row of their own.
 */
async function compareWithRedis(folder: string, report: Report): Promise<void> {
  const { path: redisPath, reason } = await ensureRedisServer()
  if (redisPath === undefined) return console.error(`skipped: ${reason}`)
  const redis = await RealRedis.start(redisPath, folder)
  const queue = await openQueue(redis.address, console.error)
  const local = (): Promise<number> => rate({ workers: 2 })
  const queued = (): Promise<number> => rate({ pool: queue.pool })
  const fresh = (): Promise<number> => withWorkers(redis.address, queued)
  try {
    await compare('two threads, of two new Redis workers', 0.7, [local, fresh], report)
    await withWorkers(redis.address, async () => {
      await queued()
      await compare('two threads, of two warm Redis workers', 0.45, [local, queued], report)
    })
  } finally {
    queue.close()
    await redis.kill()
  }
}

/** Runs `use` with two worker processes of one thread each. */
async function withWorkers<T>(address: string, use: () => Promise<T>): Promise<T> {
  const args = [...engineFlags, entry, 'campaign-worker', '--queue', address, '--workers', '1']
  const workers = [spawn(process.execPath, args), spawn(process.execPath, args)]
  const exits = workers.map((worker) => once(worker, 'exit'))
  try {
    await Promise.all(workers.map((worker) => once(worker.stderr, 'data')))
    return await use()
  } finally {
    for (const worker of workers) worker.kill('SIGTERM')
    await Promise.all(exits)
  }
}

async function measureMemory(path: string, report: Report): Promise<void> {
  const seeds = 10_000
  const campaign = Campaign.create(planOf(seeds, 1), path)
  let earlyBytes = 0
  await campaign.run({
    workers: 2,
    onProgress: ({ done }) => {
      if (done === seeds / 5) earlyBytes = process.memoryUsage().rss
    },
  })
  campaign.close()
  const lateBytes = process.memoryUsage().rss
  report({
    name: 'memory after 10,000 seeds, of that after 2,000',
    value: lateBytes / earlyBytes,
    unit: '',
    limit: { is: 'below', value: 1.1 },
    detail: `${Math.round(earlyBytes / 1e6)} MB, then ${Math.round(lateBytes / 1e6)} MB`,
  })
}

/** Measures how fast a violating run is branched with new seeds at different times. */
async function measureBranches(report: Report): Promise<void> {
  const { experiment } = required(
    readPresets(console.error).find(({ id }) => id === 'lost-write'),
    'There is a preset in which a write is lost.',
  )
  const startMs = performance.now()
  const found = required(await turningPoints(experiment, ['linearizable']), 'The write is lost.')
  const seconds = (performance.now() - startMs) / 1000
  const count = found.curve.reduce((sum, { futures }) => sum + futures, 0)
  report({
    name: 'branches of a failing run',
    value: count / seconds,
    unit: '/s',
    limit: null,
    detail: `${count} of ${experiment.durationSeconds} s each, on one core`,
  })
}

async function compare(name: string, minimum: number, rates: Pair, report: Report): Promise<void> {
  const limit = { is: 'above', value: minimum } as const
  report({ name, ...(await ratioInTurns(rates, rounds)), unit: '', limit })
}

/** Returns the seeds per second, counted from the first result. */
async function rate(options: CampaignOptions): Promise<number> {
  const campaign = Campaign.create(planOf(1_000, 3), null)
  let found = 0
  await campaign.run({ ...options, onProgress: ({ perSecond }) => (found = perSecond ?? 0) })
  campaign.close()
  return found
}

function planOf(seeds: number, durationSeconds: number): CampaignPlan {
  const experiment = validExperiment({
    name: 'Bench',
    protocol: 'raft',
    nodes: 5,
    durationSeconds,
    workload: { kind: 'kv', clients: 4, ratePerSecond: 20 },
    faults: [{ kind: 'crash', target: 'leader', atMs: 400, untilMs: 800 }],
  })
  return { experiment, source: 'bench', grid: [], seeds: { from: 1, upTo: seeds }, swarm: false }
}
