import type { RunSummary } from '../../contract/run.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { branchesOf } from '../branch/branch-notes.ts'
import { summaryOf } from '../recording/recorded-run.ts'
import { openRunFile, readExperiment, type RunFile } from '../recording/run-file.ts'
import { resolvedOrigin } from '../recording/run-origin.ts'

/** A run file's entry in the list of runs. Closes the file. */
export function summarizeAndClose(file: RunFile): RunSummary {
  try {
    return summaryOf(file.record, file.trace.length, file.majorEvents)
  } finally {
    file.close()
  }
}

/** Relates each branch to its parent, or to an ancestor if that is not among the runs. They are newest first. */
export function withResolvedOrigins(
  runs: readonly RunSummary[],
  pathOf: (id: string) => string,
): RunSummary[] {
  const readable = new Set(runs.map(({ id }) => id))
  const experimentOf = (id: string): Experiment | null =>
    readable.has(id) ? readExperiment(pathOf(id)) : null
  return runs.map((run, index) => {
    if (run.origin === undefined) return run
    const origin = resolvedOrigin(run.origin, experimentOf)
    if (origin.kind !== 'branch' || run.moves === undefined || readable.has(origin.parentId))
      return { ...run, origin }
    const ancestor = runs
      .slice(index + 1)
      .find(
        ({ id, seed, protocol, moves }) =>
          moves !== undefined &&
          seed === run.seed &&
          protocol === run.protocol &&
          hasDescendant(pathOf(id), run.id),
      )
    return { ...run, origin: { ...origin, ...(ancestor && { ancestorId: ancestor.id }) } }
  })
}

function hasDescendant(path: string, id: string): boolean {
  const file = openRunFile(path, 'trusting')
  try {
    return branchesOf(file).some((note) => note.id === id)
  } finally {
    file.close()
  }
}
