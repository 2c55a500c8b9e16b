/** The published anomalies of real engines, run from the templates as a user would: installed, and never as root. */
import { execFile } from 'node:child_process'
import { delimiter, dirname, isAbsolute } from 'node:path'
import { promisify } from 'node:util'
import {
  ensureFilefrag,
  ensureMongodb,
  ensurePostgres,
  ensureZookeeper,
} from '../../../../build/bootstrap/database-servers.ts'
import { ensureRedisServer } from '../../../../build/bootstrap/redis-server.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import { powerLossProblem } from '../../../../src/tools/systems/drivers/power/power-probe.ts'
import type { Installation } from '../../../package/installed-tarball.ts'

export type Engine = keyof typeof engines

export interface SystemCase {
  readonly engine: Engine
  readonly name: string
  readonly experiment: string
  /** Settings, besides the experiment's, with which the anomaly appears. */
  readonly broken: readonly string[]
  /** Each of these removes it. Only the last rules out every violation, so the tests use that. */
  readonly fixes: readonly string[]
}

export interface Outcome {
  readonly code: number
  readonly answer: 'ok' | 'illegal' | 'unknown'
  readonly labels: readonly string[]
  readonly result: { readonly data: { readonly lostWrites: number; readonly text: string } }
  readonly faults: readonly { readonly effect: { readonly bytesDropped?: number } | null }[]
  /** The user's home and temporary folder. */
  readonly home: string
}

interface TestOutcome {
  readonly reason: string | null
  readonly tested: { readonly failovers: number }
  readonly rounds: readonly Omit<Outcome, 'code' | 'home'>[]
}

const engines = {
  redis: { ensure: ensureRedisServer, client: 'ioredis@6.2.0' },
  'redis-lock': { ensure: ensureRedisServer, client: 'ioredis@6.2.0' },
  postgres: { ensure: ensurePostgres, client: 'pg@8.23.1' },
  mongodb: { ensure: ensureMongodb, client: 'mongodb@7.10.1' },
  zookeeper: { ensure: ensureZookeeper, client: 'node-zookeeper-client@1.1.3' },
}

const row = (
  engine: Engine,
  name: string,
  experiment: string,
  fixes: string[],
  broken: string[] = [],
): SystemCase => ({ engine, name, experiment, fixes, broken })

export const systemCases: readonly SystemCase[] = [
  // With wait=1, Sentinel may still promote the one replica that lacks a write.
  row('redis', 'lost writes', 'experiment', ['wait=1', 'wait=2']),
  row('redis', 'lost writes despite min-replicas-to-write', 'experiment', [], ['minReplicas=1']),
  row('redis', 'lost writes after a power loss', 'power-loss', ['appendfsync=always']),
  row('redis-lock', 'lost updates', 'experiment', ['fencing=true']),
  row('postgres', 'lost commits', 'experiment', ['synchronous=true']),
  row('postgres', 'lost update', 'lost-update', ['isolation=repeatable-read']),
  row('postgres', 'write skew', 'write-skew', ['isolation=serializable']),
  row('mongodb', 'rolled-back writes', 'experiment', ['majority=true']),
  // With readConcern=majority no read is dirty, but one may be stale, which the same check reports.
  row('mongodb', 'dirty read', 'dirty-read', ['readConcern=linearizable']),
  row('mongodb', 'stale read', 'stale-read', ['readConcern=linearizable']),
  row('zookeeper', 'stale read', 'experiment', ['barrier=true']),
  row('zookeeper', 'lost writes after a power loss', 'power-loss', ['forceSync=true']),
]

const execute = promisify(execFile)

/** Finds or installs the engines, one at a time. Returns the path of each one that is available. */
export async function ensureEngines(wanted: readonly Engine[]): Promise<Map<Engine, string>> {
  const paths = new Map<Engine, string>()
  for (const engine of wanted) {
    const { path, reason } = await engines[engine].ensure()
    if (path === undefined) process.stderr.write(`skipped: ${reason}\n`)
    else paths.set(engine, path)
  }
  return paths
}

/** The cases whose engine is available, without those of power loss where the file system cannot show it. */
export async function runnableCases(paths: ReadonlyMap<Engine, string>): Promise<SystemCase[]> {
  if (paths.size === 0) return []
  await ensureFilefrag()
  const problem = await powerLossProblem()
  if (problem !== null) process.stderr.write(`skipped: power loss, because ${formatText(problem, 'en')}\n`)
  return systemCases.filter(
    ({ engine, experiment }) => paths.has(engine) && (problem === null || experiment !== 'power-loss'),
  )
}

/** Installs the engines' clients, and returns the functions that use a template, each time as a new user. */
export async function systemRunner(installation: Installation, paths: ReadonlyMap<Engine, string>) {
  const clients = [...paths.keys()].map((engine) => engines[engine].client)
  const flags = ['--prefix', installation.folder, '--prefer-offline', '--no-audit', '--ignore-scripts']
  await execute('npm', ['install', ...flags, ...clients], { cwd: installation.folder })
  const folders = [...paths.values()].filter((path) => isAbsolute(path)).map((path) => dirname(path))
  async function faultline(engine: Engine, args: readonly string[]) {
    const { options, home } = installation.newUser()
    const env = { ...options.env, PATH: [options.env.PATH, ...folders, process.env.PATH].join(delimiter) }
    await execute('faultline', ['init', '--system', engine], { ...options, env })
    const {
      code = 0,
      stdout,
      stderr,
    } = await execute('faultline', args, { ...options, env, maxBuffer: Infinity }).then(
      (output) => ({ ...output, code: 0 }),
      (error: unknown) => error as { code?: number; stdout: string; stderr: string },
    )
    if (code === 1 || stdout === '') throw new Error(stderr)
    return { code, stdout, home }
  }
  return {
    /** Runs a template's experiment with some settings. */
    run: async ({ engine, experiment }: SystemCase, settings: readonly string[]): Promise<Outcome> => {
      const sets = settings.flatMap((setting) => ['--set', `config.${setting}`])
      const args = ['run', `${experiment}.json`, '--system', `./${engine}.ts`, '--json', ...sets]
      const { code, stdout, home } = await faultline(engine, args)
      return { ...(JSON.parse(stdout) as Outcome), code, home }
    },
    /** Tests a template under faults that Faultline chooses. */
    test: async (engine: Engine, args: readonly string[]) => {
      const { code, stdout } = await faultline(engine, [
        'test',
        '--system',
        `./${engine}.ts`,
        '--json',
        ...args,
      ])
      return { ...(JSON.parse(stdout) as TestOutcome), code }
    },
    check: (engine: Engine, args: readonly string[]) =>
      faultline(engine, ['system', 'check', `./${engine}.ts`, ...args]),
  }
}
