import { spawn } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { textbookCluster, sandboxOf } from '../../src/core/experiment/sandbox.ts'
import { isRoleNote } from '../../src/core/model/note.ts'
import { sandboxSpeed } from '../../src/core/model/settings/speed.ts'
import { createHost } from '../../src/host/host.ts'
import { runExperiment } from '../../src/host/run/run-experiment.ts'
import { frameWith } from '../runtime/frame-with.ts'
import { numberText, type Figure } from './figure.ts'

const sandbox = sandboxOf({ ...textbookCluster('raft'), name: 'Sandbox' })
const [warmUpMs, measuredMs] = [4_000, 10_000]
const [busyProcesses, runs] = [8, 10]

/** The host's CPU time for the default sandbox at its own speed, as a fraction of that in real time. */
export async function slowedBench(report: (figure: Figure) => void): Promise<void> {
  const [slowed, real] = [await coresAt(sandboxSpeed), await coresAt(1)]
  report({
    name: 'CPU time of a sandbox, 10× slower',
    value: slowed / real,
    unit: 'of real time',
    limit: { is: 'below', value: 0.5 },
    detail: `${numberText(100 * slowed)} % of a core, against ${numberText(100 * real)} %`,
  })
}

async function coresAt(speed: number): Promise<number> {
  const dataFolder = mkdtempSync(join(tmpdir(), 'faultline-bench-'))
  const host = await createHost({ dataFolder, shell: 'browser' })
  try {
    // A shell serializes every frame.
    host.listen('session', (frame) => void JSON.stringify(frame))
    await host.api['session.start'](sandbox, speed)
    await frameWith(host, ({ state }) => state.phase === 'running')
    const runFor = async (ms: number): Promise<number> => {
      const fromMs = performance.now()
      await frameWith(host, () => performance.now() - fromMs >= ms)
      return performance.now() - fromMs
    }
    await runFor(warmUpMs)
    const before = process.cpuUsage()
    const elapsedMs = await runFor(measuredMs)
    const { user, system } = process.cpuUsage(before)
    return (user + system) / 1_000 / elapsedMs
  } finally {
    await host.close()
    rmSync(dataFolder, { recursive: true, force: true })
  }
}

/** Slowed Raft sandboxes with one crash of the leader, five at a time and beside busy processes. */
export async function slowedBusyBench(report: (figure: Figure) => void): Promise<void> {
  const busy = Array.from({ length: busyProcesses }, () => spawn(process.execPath, ['-e', 'for (;;);']))
  try {
    const counts: number[] = []
    for (let seed = 1; seed <= runs; seed += 5)
      counts.push(...(await Promise.all([0, 1, 2, 3, 4].map((i) => lastTermOf(seed + i)))))
    report({
      name: `runs without a needless election, beside ${busyProcesses} busy processes`,
      // One election at the start, and one after the crash.
      value: counts.filter((term) => term === 2).length,
      unit: `of ${runs}`,
      limit: { is: 'above', value: 0.9 * runs - 1 },
      detail: `last terms ${counts.join(' ')}`,
    })
  } finally {
    for (const child of busy) child.kill('SIGKILL')
  }
}

async function lastTermOf(seed: number): Promise<number> {
  const crash = { kind: 'crash', target: 'leader', atMs: 1_000, untilMs: 2_000 } as const
  let term = 0
  await runExperiment(
    { ...sandbox, seed, durationSeconds: 2.5, faults: [...sandbox.faults, crash] },
    {
      speed: sandboxSpeed,
      skipsBlame: true,
      onEvent(event) {
        if (event.kind === 'noted' && isRoleNote(event.note)) term = Math.max(term, event.note.epoch)
      },
    },
  )
  return term
}
