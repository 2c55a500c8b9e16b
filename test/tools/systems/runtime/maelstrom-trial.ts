import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { expect } from 'vitest'
import type { MaelstromLaunch } from '../../../../src/contract/launch.ts'
import { formatText } from '../../../../src/core/text/format.ts'
import type { TraceEvent } from '../../../../src/core/trace/event.ts'
import { validExperiment } from '../../../../src/host/experiments/experiment-text.ts'
import {
  maelstromExperiment,
  type MaelstromOptions,
} from '../../../../src/tools/systems/host/maelstrom-experiment.ts'
import { runExperiment } from '../../../../src/host/run/run-experiment.ts'
import { isRunning } from '../../../../src/platform/node/process-state.ts'
import { scaledTimeout } from '../../../patience.ts'

const inRepository = (path: string): string => fileURLToPath(new URL(`../../../../${path}`, import.meta.url))

export const misbehaving = inRepository('test/inputs/maelstrom/misbehaving.mjs')

export function launchOf(bin: string, ...args: string[]): MaelstromLaunch {
  return { system: 'maelstrom', bin, args, setupTimeoutMs: scaledTimeout(60_000) }
}

/** Returns the launch options of a bundled sample, such as `js/echo.mjs` or `python/echo.py`. */
export function sample(name: string, ...args: string[]): MaelstromLaunch {
  const path = inRepository(`resources/maelstrom/${name}`)
  return name.endsWith('.py')
    ? launchOf('python3', '-B', path, ...args)
    : launchOf(process.execPath, path, ...args)
}

/**
 * Runs until `operations` operations have succeeded, so that a busy machine makes the run longer instead of smaller.
 */
export async function runMaelstromTrial(
  options: MaelstromOptions,
  launch: MaelstromLaunch,
  { operations = 300, ...change }: { operations?: number; faults?: object[]; deeds?: object[] } = {},
) {
  const defaults = maelstromExperiment({
    nodeCount: 3,
    rate: 2_000,
    timeLimit: 600,
    recoveryTime: 0,
    seed: 1,
    ...options,
  })
  const policy = { ...defaults.workload.policy, timeoutMs: 60_000, giveUpMs: 60_000 }
  const experiment = validExperiment({ ...defaults, workload: { ...defaults.workload, policy }, ...change })
  const events: TraceEvent[] = []
  let okCount = 0
  const { record } = await runExperiment(experiment, {
    launch,
    onEvent(event) {
      events.push(event)
      if (event.kind === 'completed' && event.outcome === 'ok') okCount++
    },
    shouldFinish: () => okCount >= operations,
    onAborted: (reason) => expect.unreachable(formatText(reason, 'en')),
  })
  const answers = Object.fromEntries(record.verdicts.map(({ check, answer }) => [check, answer]))
  return { record, events, answers }
}

/** Waits until none of the processes listed in the file is left. Returns how many there were. */
export async function expectNoOrphan(pidFile: string): Promise<number> {
  const pids = readFileSync(pidFile, 'utf8').trim().split('\n').map(Number)
  await expect.poll(() => pids.filter(isAlive), { timeout: scaledTimeout(20_000) }).toEqual([])
  return pids.length
}

/** In a container without an init process, a killed orphan stays a zombie. */
function isAlive(pid: number): boolean {
  try {
    return process.platform === 'linux'
      ? !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
      : isRunning(pid)
  } catch {
    return false
  }
}
