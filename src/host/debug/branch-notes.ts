import * as v from 'valibot'
import { branchGuard } from '../../contract/guard/branch-guard.ts'
import { choice, id, numberWithin, record, text } from '../../contract/guard/field.ts'
import { Refusal } from '../../contract/refusal.ts'
import type { RunParent } from '../../core/debug/branch/branch.ts'
import type { Answer } from '../../core/model/verdict.ts'
import { overallAnswer } from '../../core/report/document.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { keepBeside, openRunFile, type RunFile } from '../recording/run-file.ts'

const kind = 'branch'

/** What a run's file remembers of a branch: enough to carry it out again, wherever its own file went. */
export interface BranchNote extends Pick<RunParent, 'atUs' | 'change' | 'fingerprint'> {
  readonly id: string
  /** The run that it was branched off: this one, or another branch of it. */
  readonly of: string
  readonly name: string
  readonly recordedAt: string
  readonly answer: Answer
}

const noteGuard = record({
  id,
  of: id,
  name: text(200),
  recordedAt: text(40, 1),
  atUs: numberWithin(0, Number.MAX_SAFE_INTEGER),
  change: branchGuard,
  fingerprint: text(200, 1),
  answer: choice(['ok', 'illegal', 'unknown']),
}) satisfies v.GenericSchema<unknown, BranchNote>

/**
 * Hangs a branch into the tree that the file of its parent holds, and those of all before it that `pathOf` knows. The hash of
 * a run is not touched; a file that cannot be written remembers nothing.
 */
export function noteBranch(
  branch: RunRecord,
  parentPath: string,
  pathOf: (run: string) => string | null,
): void {
  const { parent } = branch
  if (parent === undefined) return
  const note: BranchNote = {
    id: branch.id,
    of: parent.id,
    name: branch.experiment.name,
    recordedAt: branch.recordedAt,
    atUs: parent.atUs,
    change: parent.change,
    fingerprint: branch.fingerprint,
    answer: overallAnswer(branch.verdicts),
  }
  const told = new Set<string>()
  // Whoever wrote a file may have made it its own ancestor.
  for (let path: string | null = parentPath; path !== null && !told.has(path);) {
    told.add(path)
    const above = runAbove(path, note)
    path = above === null ? null : pathOf(above)
  }
}

/** Notes the branch in that file, if it can be written, and gives the run that it was branched off itself. */
function runAbove(path: string, note: BranchNote): string | null {
  let above: string | null = null
  try {
    const file = openRunFile(path, 'trusting')
    above = file.record.parent?.id ?? null
    const seq = file.allKept(kind).length + 1
    file.close()
    const bytes = new TextEncoder().encode(JSON.stringify(note))
    keepBeside(path, kind, [{ seq, atUs: note.atUs, bytes }])
  } catch (error) {
    if (!(error instanceof Refusal)) throw error
  }
  return above
}

/** The branches of a run and theirs, oldest first. What is none is left out: the file may come from anywhere. */
export function branchesOf(file: RunFile): BranchNote[] {
  return file.allKept(kind).flatMap(({ bytes }) => {
    try {
      const reading = v.safeParse(noteGuard, JSON.parse(new TextDecoder().decode(bytes)))
      return reading.success ? [reading.output] : []
    } catch {
      return []
    }
  })
}
