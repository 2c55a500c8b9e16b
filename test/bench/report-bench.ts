import { join } from 'node:path'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { commandSeconds } from './command-seconds.ts'
import type { Figure } from './figure.ts'
import { ratioInTurns } from './ratio-in-turns.ts'

/** `faultline report` on a long run against a short one. The crash comes late, so most of the run is replayed. */
export async function reportBench(report: (figure: Figure) => void): Promise<void> {
  const folder = temporaryFolder()
  function reporterOf(seconds: number): () => Promise<number> {
    const faults = [{ kind: 'crash', target: 'leader', atMs: 800 * seconds, untilMs: 900 * seconds }]
    const settings = ['--set', `durationSeconds=${seconds}`, '--set', `faults=${JSON.stringify(faults)}`]
    const path = join(folder.path, `${seconds}.faultline`)
    commandSeconds(rootFolder, ['run', 'leader-dies', '--driver', 'simulated', ...settings, '-o', path])
    return () => Promise.resolve(commandSeconds(rootFolder, ['report', path, '-o', `${path}.html`]).cpu)
  }
  try {
    report({
      name: 'HTML report of a run of 120 s, CPU s',
      ...(await ratioInTurns([reporterOf(120), reporterOf(12)], 3)),
      unit: 'of a run of 12 s',
      limit: { is: 'below', value: 3.2 },
    })
  } finally {
    folder.remove()
  }
}
