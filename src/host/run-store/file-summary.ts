import type { RunSummary } from '../../contract/run.ts'
import { allFaults } from '../../core/experiment/all-faults.ts'
import type { Fault } from '../../core/model/fault.ts'
import { branchesOf } from '../branch/branch-notes.ts'
import { summaryOf } from '../recording/recorded-run.ts'
import type { RunFile } from '../recording/run-file.ts'
import { resolvedOrigin } from '../recording/run-origin.ts'

/** All that the list of runs needs of a file. */
export interface ListedRun {
  readonly summary: RunSummary
  readonly faults: readonly Fault[]
  /** The ids of the branches that are noted in it. */
  readonly descendants: readonly string[]
}

/** Closes the file. */
export function listAndClose(file: RunFile): ListedRun {
  try {
    return {
      summary: summaryOf(file.record, file.trace.length, file.majorEvents),
      faults: allFaults(file.record.experiment),
      descendants: branchesOf(file).map(({ id }) => id),
    }
  } finally {
    file.close()
  }
}

/** Relates each branch to its parent, or to its newest ancestor if that is not among the runs. They are newest first. */
export function withResolvedOrigins(runs: readonly ListedRun[]): RunSummary[] {
  const faults = new Map(runs.map((run) => [run.summary.id, run.faults]))
  const ancestors = new Map<string, string>()
  const resolved = runs.toReversed().map(({ summary, descendants }) => {
    const ancestorId = ancestors.get(summary.id)
    if (summary.moves !== undefined) for (const id of descendants) ancestors.set(id, summary.id)
    if (summary.origin === undefined) return summary
    const origin = resolvedOrigin(summary.origin, (id) => faults.get(id) ?? null)
    const isOrphan = origin.kind === 'branch' && summary.moves !== undefined && !faults.has(origin.parentId)
    return { ...summary, origin: { ...origin, ...(isOrphan && ancestorId !== undefined && { ancestorId }) } }
  })
  return resolved.toReversed()
}
