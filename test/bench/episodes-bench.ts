import { execFile, spawn } from 'node:child_process'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { resourcesFolder, rootFolder } from '../../src/platform/node/shipped.ts'
import { cliProgram } from '../bundle.ts'
import { bugs } from '../inputs/raft-store/adapter.mjs'
import { ensureEngines, type Outcome as RunOutcome } from '../tools/systems/package/system-cases.ts'
import type { Figure } from './figure.ts'

interface Outcome {
  readonly verdict: string
  readonly seconds: number
  readonly lostWrites: number
}

const raftStore = join(rootFolder, 'test/inputs/raft-store/adapter.mjs')
const secondsMax = 120
const passesWanted = 10
const busyProcesses = 4

/** Measures what the default `faultline test --system` finds, and whether it passes a correct system. */
export async function episodesBench(report: (figure: Figure) => void): Promise<void> {
  const names = Object.keys(bugs as object)
  const outcomes = await inTurns(names.map((bug) => () => test(raftStore, `config.bug=${bug}`)))
  const isFound = ({ verdict, seconds }: Outcome): boolean => verdict === 'illegal' && seconds <= secondsMax
  report({
    name: 'bugs of the Raft store, found within two minutes',
    value: outcomes.filter(isFound).length,
    unit: `of ${names.length}`,
    limit: { is: 'above', value: 7 },
    detail: outcomes
      .map((outcome, i) => `${names[i]} ${isFound(outcome) ? `${outcome.seconds} s` : outcome.verdict}`)
      .join(', '),
  })
  const correct = Array.from({ length: passesWanted }, () => () => test(raftStore, 'config.bug=none'))
  const reportPasses = (name: string, passes: readonly Outcome[]): void =>
    report({
      name,
      value: passes.filter(({ verdict }) => verdict === 'ok').length,
      unit: `of ${passesWanted}`,
      limit: { is: 'above', value: passesWanted - 1 },
      detail: passes.map(({ verdict }) => verdict).join(' '),
    })
  reportPasses('passes of the correct store', await inTurns(correct))
  const busy = Array.from({ length: busyProcesses }, () =>
    spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }),
  )
  try {
    reportPasses(
      `passes, all at once beside ${busyProcesses} busy processes`,
      await Promise.all(correct.map((run) => run())),
    )
  } finally {
    for (const child of busy) child.kill()
  }
  if (!(await ensureEngines(['redis'])).has('redis')) return
  const sentinel = await test(join(resourcesFolder, 'systems/redis/redis.ts'), 'config.downAfterMs=30000')
  report({
    name: 'Sentinel with its default timeout',
    value: sentinel.lostWrites,
    unit: 'writes lost',
    limit: { is: 'above', value: 0 },
    detail: `${sentinel.verdict} after ${sentinel.seconds} s`,
  })
}

/** The runs mostly wait, so a few go side by side. */
async function inTurns(runs: readonly (() => Promise<Outcome>)[]): Promise<Outcome[]> {
  const outcomes: Outcome[] = []
  const queue = runs.entries()
  const work = async (): Promise<void> => {
    for (const [index, run] of queue) outcomes[index] = await run()
  }
  await Promise.all(Array.from({ length: Math.min(3, availableParallelism() + 1) }, work))
  return outcomes
}

async function test(adapter: string, setting: string): Promise<Outcome> {
  const data = temporaryFolder()
  const startMs = performance.now()
  const words = [...cliProgram, 'test', '--system', adapter, '--set', setting, '--json']
  const options = { env: { ...process.env, FAULTLINE_DATA: data.path }, maxBuffer: Infinity }
  const { out, err } = await new Promise<{ out: string; err: string }>((resolve) =>
    execFile(process.execPath, words, options, (_, out, err) => resolve({ out, err })),
  )
  data.remove()
  const seconds = Math.round((performance.now() - startMs) / 1000)
  if (out === '') throw new Error(err)
  const { verdict, reason, rounds } = JSON.parse(out) as {
    verdict: string
    reason: string
    rounds: Pick<RunOutcome, 'result'>[]
  }
  if (verdict === 'unknown') process.stderr.write(`${setting}: ${reason}\n`)
  return { verdict, seconds, lostWrites: rounds.at(-1)!.result.data.lostWrites ?? 0 }
}
