/** The tree of branches that a run belongs to. */
import type { RunBranch, RunFamily } from '../../contract/run.ts'
import { branchDifference, branchOf } from '../../core/debug/branch/branch.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { overallAnswer } from '../../core/report/document.ts'
import { openRunFile } from '../recording/run-file.ts'
import { branchesOf, type BranchNote } from './branch-notes.ts'
import { repeatable } from './replay-setup.ts'

/**
 * Reads the tree from the run's oldest available ancestor, which records all its descendants. `pathOf` returns null
 * for a missing run.
 */
export function runFamily(id: string, pathOf: (run: string) => string | null): RunFamily {
  const top = topOf(id, pathOf)
  const file = openRunFile(pathOf(top)!, 'trusting')
  try {
    const { experiment, verdicts } = file.record
    const root = { id: top, name: experiment.name, answer: overallAnswer(verdicts) }
    const notes = branchesOf(file)
    const branches = notes.length === 0 ? [] : grown(top, repeatable(file.record), notes)
    return { root, branches: branches.map((branch) => ({ ...branch, isKept: pathOf(branch.id) !== null })) }
  } finally {
    file.close()
  }
}

function topOf(id: string, pathOf: (run: string) => string | null): string {
  const seen = new Set<string>()
  let top = id
  // An untrusted file may be its own ancestor.
  while (!seen.has(top)) {
    seen.add(top)
    const file = openRunFile(pathOf(top)!, 'trusting')
    file.close()
    const above = file.record.parent?.id
    if (above === undefined || pathOf(above) === null) return top
    top = above
  }
  return id
}

/** Derives each branch's differences from its parent's experiment. Entries without a parent are dropped. */
function grown(
  top: string,
  experiment: Experiment,
  notes: readonly BranchNote[],
): readonly Omit<RunBranch, 'isKept'>[] {
  const experiments = new Map([[top, experiment]])
  return notes.flatMap(({ id, of, name, atUs, answer, change }) => {
    const above = experiments.get(of)
    if (above === undefined || experiments.has(id)) return []
    experiments.set(id, branchOf(above, atUs / 1000, change))
    return { id, of, name, atUs, answer, difference: branchDifference(above, atUs / 1000, change) }
  })
}
