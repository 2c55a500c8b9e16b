/** Tests distributed campaigns with a real Redis and worker processes that get killed. */
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Queue } from 'bullmq'
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { ensureRedisServer } from '../../../../build/bootstrap/redis-server.ts'
import type { CampaignReport } from '../../../../src/host/campaigns/campaign-text.ts'
import { isCampaignRunning, renewPresence } from '../../../../src/tools/queue/redis/campaign-presence.ts'
import { queueName } from '../../../../src/tools/queue/redis/queue-pool.ts'
import { parseRedisAddress } from '../../../../src/tools/queue/redis/redis-address.ts'
import { RedisLink } from '../../../../src/tools/queue/redis/redis-link.ts'
import { cliProgram } from '../../../bundle.ts'
import { RealRedis } from '../../../real-redis.ts'
import { isSoak } from '../../../soak.ts'
import { scratchFolder } from '../../../unit/host/scratch-folder.ts'
import { examplePath } from '../../../unit/code/sources.ts'

const { path: program, reason } = await ensureRedisServer()
if (reason !== undefined) process.stderr.write(`skipped: ${reason}\n`)

/** Half of the runs have an injected bug, so that violations go through the queue too. */
const grid = ['--grid', 'mutant=null,answers-reads-locally', '--grid', 'loss=0,10']
const seeds = ['--seeds', '1..100', ...grid, '--swarm']
const progressPattern = /^[1-9]\d* of 400 runs/m
const faults = [{ kind: 'crash', target: 'leader', atMs: 400, untilMs: 600 }]
const workload = { kind: 'kv', clients: 4, ratePerSecond: 100 }
const experiment = { name: 'Short', protocol: 'raft', nodes: 3, durationSeconds: 2, workload, faults }
const experimentFolder = mkdtempSync(join(tmpdir(), 'faultline-queue-'))
const experimentFile = join(experimentFolder, 'short.json')
writeFileSync(experimentFile, JSON.stringify(experiment))
afterAll(() => rmSync(experimentFolder, { recursive: true }))
const plan = { experiment, source: 'short', grid: [], seeds: { from: 1, upTo: 2 }, swarm: false }

describe.skipIf(program === undefined)('a campaign distributed through Redis', () => {
  let folder = ''
  let redis: RealRedis
  const running: Command[] = []

  beforeEach(async () => {
    folder = scratchFolder()
    redis = await RealRedis.start(program!, folder)
  })
  afterEach(async () => {
    vi.unstubAllEnvs()
    for (const command of running.splice(0)) await command.end('SIGKILL')
    await redis.kill()
  })

  function faultline(...parameters: string[]): Command {
    const command = new Command(parameters)
    running.push(command)
    return command
  }
  const worker = (): Command => faultline('campaign-worker', '--queue', redis.address, '--workers', '1')
  const campaign = (...parameters: string[]): Command =>
    faultline('campaign', ...parameters, '--queue', redis.address, '--json')

  /** The report of the same campaign on local threads. */
  let localReport: CampaignReport | undefined
  async function local(): Promise<CampaignReport> {
    localReport ??= await reportOf(faultline('campaign', experimentFile, ...seeds, '--json'))
    expect(localReport).toMatchObject({ runs: 400 })
    expect(localReport.groups.length).toBeGreaterThan(1)
    return localReport
  }

  test('counts every seed once although a worker is killed', async () => {
    const killed = worker()
    const mainCampaign = campaign(experimentFile, ...seeds)
    await mainCampaign.waitForStderr(progressPattern)
    await killed.end('SIGKILL')
    worker()
    worker()
    expect(await reportOf(mainCampaign)).toEqual(await local())
  })

  const withoutLog = ['loses its data', []] as const
  const withLog = ['restores its append-only file', ['--appendonly', 'yes']] as const
  test.each<readonly [string, readonly string[]]>(isSoak ? [withoutLog, withLog] : [withoutLog])(
    'loses no finished run when Redis is killed and %s',
    async (_, redisArgs) => {
      await redis.kill()
      redis = await RealRedis.start(program!, folder, ...redisArgs)
      worker()
      const mainCampaign = campaign(experimentFile, ...seeds)
      await mainCampaign.waitForStderr(progressPattern)
      await redis.kill()
      await mainCampaign.waitForStderr(/is not responding/)
      await redis.start()
      expect(await reportOf(mainCampaign)).toEqual(await local())
    },
  )

  test('can be stopped and resumed, through the queue or locally', async () => {
    const campaignPath = join(folder, 'kept')
    const workerProcess = worker()
    const first = campaign(experimentFile, ...seeds, '--out', campaignPath)
    await first.waitForStderr(progressPattern)
    await first.end('SIGINT')
    expect(await first.code).toBe(130)
    const second = campaign('--resume', campaignPath)
    await second.waitForStderr(progressPattern)
    await second.end('SIGINT')
    await workerProcess.end('SIGINT')
    expect(await workerProcess.code).toBe(0)
    expect(await reportOf(faultline('campaign', '--resume', campaignPath, '--json'))).toEqual(await local())
  })

  test('carries the source of a protocol file to a worker', async () => {
    const args = [examplePath('starter'), '--seeds', '4', '--grid', 'mutant=null,forgets', '--swarm']
    worker()
    const report = await reportOf(campaign(...args))
    expect(report).toEqual(await reportOf(faultline('campaign', ...args, '--workers', '1', '--json')))
    expect(report.groups.length).toBeGreaterThan(0)
  })

  test('stops a worker of another version, naming both versions', async () => {
    const link = await openLink()
    const queue = new Queue(queueName, { connection: link.client })
    const put = (program: string, versions: string, owner: string) =>
      queue.add(program, { plan, versions, places: [[0, 1]] }, { jobId: `${owner}.${program}` })
    const { version } = JSON.parse(readFileSync('package.json', 'utf8')) as { version: string }

    // This job's owner is gone, so it must not block the queue.
    await put('0.0.1', 'raft 00000000', 'faultline-that-is-gone')
    const workerProcess = worker()
    expect(await reportOf(campaign(experimentFile, '--seeds', '1..3'))).toMatchObject({ passed: 3 })

    await put('0.0.2', 'raft 00000000', link.id)
    expect(await workerProcess.code).toBe(1)
    expect(workerProcess.stderr).toContain(
      `was started with Faultline 0.0.2, this program has Faultline ${version}. `,
    )
    expect(await queue.getWaitingCount()).toBe(1)
    await queue.remove(`${link.id}.0.0.2`)

    await put(version, 'raft 00000000', link.id)
    const other = worker()
    expect(await other.code).toBe(1)
    expect(other.stderr).toMatch(/was started with raft 00000000, this program has [0-9a-f]{16}\. /)
    expect(other.stderr).not.toContain('    at ')
    await queue.close()
    link.close()
  })

  test('gives up on an unreachable Redis after a timeout', async () => {
    const link = await openLink(500)
    const end = link.guard(new Promise(() => undefined), undefined)
    await Promise.all([
      redis.kill(),
      expect(end).rejects.toThrow(`${redis.address}: has not responded for 0.5 s`),
    ])
    link.close()
  })

  test('reports a missing or wrong password in one line, without printing the password', async () => {
    await redis.kill()
    redis = await RealRedis.start(program!, folder, '--requirepass', 'right')
    const withoutPassword = faultline('campaign-worker', '--queue', redis.address)
    expect(await withoutPassword.code).toBe(1)
    expect(withoutPassword.stderr).toMatch(
      /^faultline: redis:.*: requires a password, expected it in the address.*\n$/,
    )
    const wrong = redis.address.replace('//', '//:wrong@')
    const withWrongPassword = faultline('campaign', experimentFile, '--seeds', '1..3', '--queue', wrong)
    expect(await withWrongPassword.code).toBe(1)
    expect(withWrongPassword.stderr).toBe(`faultline: ${redis.address}: rejected the password\n`)
  })

  test.runIf(isSoak)(
    'reports an unresponsive Redis, and stops on one Ctrl+C before or after noticing it',
    async () => {
      const [early, late] = [worker(), worker()]
      const mainCampaign = campaign(experimentFile, ...seeds, '--out', join(folder, 'kept'))
      await Promise.all([
        early.waitForStderr(/waiting for jobs/),
        late.waitForStderr(/waiting for jobs/),
        mainCampaign.waitForStderr(progressPattern),
      ])
      redis.suspend()
      await early.end('SIGINT')
      await Promise.all([
        late.waitForStderr(/is not responding/),
        mainCampaign.waitForStderr(/is not responding/),
      ])
      await mainCampaign.end('SIGINT')
      expect([await early.code, await mainCampaign.code]).toEqual([0, 130])
      expect(mainCampaign.stderr).toContain('--resume')
      redis.resume()
      await late.waitForStderr(/is responding again/)
      expect(await reportOf(campaign(experimentFile, '--seeds', '1..3'))).toMatchObject({ passed: 3 })
    },
  )

  test('needs no admin permission, and takes the password from the environment', async () => {
    const link = await openLink()
    await link.client.acl('SETUSER', 'default', '>p@ss', '-@admin')
    vi.stubEnv('FAULTLINE_REDIS_PASSWORD', 'p@ss')
    worker()
    expect(await reportOf(campaign(experimentFile, '--seeds', '1..3'))).toMatchObject({ passed: 3 })
    expect(await isCampaignRunning(link, link.id)).toBe(false)
    await renewPresence(link)
    expect(await isCampaignRunning(link, link.id)).toBe(true)
    link.close()
  })

  async function openLink(unreachableTimeoutMs?: number): Promise<RedisLink> {
    const link = new RedisLink(parseRedisAddress(redis.address), () => undefined, unreachableTimeoutMs)
    await link.open()
    return link
  }
})

/** Returns the report without the fields that vary between executions. */
async function reportOf(command: Command): Promise<CampaignReport> {
  const {
    seconds: _,
    workers: __,
    ...report
  } = JSON.parse(await command.result) as CampaignReport & {
    readonly seconds: number
    readonly workers: number | null
  }
  return report
}

/** A CLI command running as a child process. */
class Command {
  readonly result: Promise<string>
  readonly code: Promise<number | null>
  readonly #child: ChildProcess
  #stdout = ''
  #stderr = ''

  constructor(parameters: readonly string[]) {
    const child = spawn(process.execPath, [...cliProgram, ...parameters])
    child.stdout.on('data', (text) => (this.#stdout += String(text)))
    child.stderr.on('data', (text) => (this.#stderr += String(text)))
    this.#child = child
    this.code = once(child, 'close').then(([code]) => code as number | null)
    this.result = this.code.then(() => this.#stdout)
  }

  get stderr(): string {
    return this.#stderr
  }

  /** Waits until stderr matches the pattern. */
  async waitForStderr(pattern: RegExp): Promise<void> {
    while (!pattern.test(this.#stderr)) await once(this.#child.stderr!, 'data')
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    this.#child.kill(signal)
    await this.code
  }
}
