import { join } from 'node:path'
import { temporaryFolder } from '../../src/platform/node/folders.ts'
import { rootFolder } from '../../src/platform/node/shipped.ts'
import { baselineRelease } from './baseline-release.ts'
import { commandSeconds } from './command-seconds.ts'
import type { Figure } from './figure.ts'
import { ratioInTurns } from './ratio-in-turns.ts'

/** `faultline report` against the release that FAULTLINE_BASELINE names. The crash comes late, so most of the run is replayed. */
export async function reportBench(report: (figure: Figure) => void): Promise<void> {
  const baseline = baselineRelease('0.6.0')
  if (baseline === undefined) return
  const folder = temporaryFolder()
  try {
    for (const seconds of [12, 120]) {
      const faults = [{ kind: 'crash', target: 'leader', atMs: 800 * seconds, untilMs: 900 * seconds }]
      const settings = ['--set', `durationSeconds=${seconds}`, '--set', `faults=${JSON.stringify(faults)}`]
      // Each side reports on a run of its own, so that neither has to convert one.
      const cpuIn = (root: string, side: string) => {
        const path = join(folder.path, `${side}-${seconds}.faultline`)
        commandSeconds(root, ['run', 'leader-dies', '--driver', 'simulated', ...settings, '-o', path])
        return () => Promise.resolve(commandSeconds(root, ['report', path, '-o', `${path}.html`]).cpu)
      }
      report({
        name: `HTML report of a run of ${seconds} s, CPU s`,
        ...(await ratioInTurns([cpuIn(rootFolder, 'now'), cpuIn(baseline.folder, 'then')], 3)),
        unit: `of ${baseline.version}`,
        limit: { is: 'below', value: 1.5 },
      })
    }
  } finally {
    folder.remove()
  }
}
