import { maelstromKinds, maelstromSettings } from '../model/external/maelstrom-settings.ts'
import type { ExperimentFile } from './experiment-file.ts'

/**
 * Merges the file's workload over Maelstrom's defaults (one client per node, no retries), if it is a Maelstrom test.
 */
export function withMaelstromWorkload(
  file: ExperimentFile,
  nodes: number,
): NonNullable<ExperimentFile['workload']> {
  const { workload: given = {} } = file
  const settings = maelstromSettings(file)
  // Validation reports a setting that is out of range.
  if (settings === null || !Object.hasOwn(maelstromKinds, settings.workload)) return given
  const timeoutMs = settings.workload === 'lin-kv' ? Math.max(1_000, 10 * Number(settings.latencyMs)) : 5_000
  return {
    kind: maelstromKinds[settings.workload],
    clients: nodes,
    ratePerSecond: 5,
    keys: 10,
    targeting: 'home',
    ...given,
    policy: { timeoutMs, giveUpMs: timeoutMs, retries: 0, ...given.policy },
  }
}
