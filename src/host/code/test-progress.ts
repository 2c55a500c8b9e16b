import type { CodeProgress } from '../../contract/code.ts'
import type { CodeTest } from '../../core/campaign/code-test.ts'
import { shortRunsPerSeed } from '../../core/campaign/short-runs/short-runs.ts'

/** The progress of a sandboxed test of `total` seeds. A seed's short runs count as much as its own run. */
export function testProgress(
  { seeds: done, shortRuns = 0 }: Pick<CodeTest, 'seeds' | 'shortRuns'>,
  total: number,
): CodeProgress {
  if (shortRuns === 0) return { kind: 'testing', done, of: total }
  const part = (done + shortRuns / shortRunsPerSeed.sandbox) / (2 * total)
  return { kind: 'testing', done, of: total, shortRuns, part }
}
