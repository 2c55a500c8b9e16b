/** Records in a run file which branches descend from it. */
import * as v from 'valibot'
import { branchGuard } from '../../contract/guard/branch-guard.ts'
import { choice, id, numberWithin, record, text } from '../../contract/guard/field.ts'
import { UserError } from '../../contract/user-error.ts'
import type { RunParent } from '../../core/branch/branch.ts'
import type { Answer } from '../../core/model/verdict.ts'
import { runAnswer } from '../../core/narrative/result/run-answer.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { writeExtras, openRunFile, type RunFile } from '../recording/run-file.ts'

const kind = 'branch'

/**
 * The record of a branch in its ancestors' files. It has enough data to rerun the branch if the branch's file is
 * deleted.
 */
export interface BranchNote extends Pick<RunParent, 'atUs' | 'change' | 'fingerprint'> {
  readonly id: string
  /** The id of the branch's parent, which is this run or one of its descendants. */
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
 * Records a branch in the file of its parent and of every ancestor that `pathOf` finds. This does not change a run's
 * hash. Files that cannot be written are skipped.
 */
export function noteBranch(
  branch: RunRecord,
  parentPath: string,
  pathOf: (run: string) => string | null,
): void {
  const note = noteOf(branch)
  if (note === null) return
  const visited = new Set<string>()
  // The visited set guards against a cycle of parents in untrusted files.
  for (let path: string | null = parentPath; path !== null && !visited.has(path);) {
    visited.add(path)
    const parentId = noteAndGetParent(path, note)
    path = parentId === null ? null : pathOf(parentId)
  }
}

/** Null if the run is no branch. */
export function noteOf(branch: RunRecord): BranchNote | null {
  const { parent } = branch
  if (parent === undefined) return null
  return {
    id: branch.id,
    of: parent.id,
    name: branch.experiment.name,
    recordedAt: branch.recordedAt,
    atUs: parent.atUs,
    change: parent.change,
    fingerprint: branch.fingerprint,
    answer: runAnswer(branch),
  }
}

/** Records the branch in that file if it is writable, and returns the id of that run's own parent. */
function noteAndGetParent(path: string, note: BranchNote): string | null {
  let parentId: string | null = null
  try {
    const file = openRunFile(path, 'trusting')
    parentId = file.record.parent?.id ?? null
    const seq = file.allExtras(kind).length + 1
    file.close()
    const bytes = new TextEncoder().encode(JSON.stringify(note))
    writeExtras(path, kind, [{ seq, atUs: note.atUs, bytes }])
  } catch (error) {
    if (!(error instanceof UserError)) throw error
  }
  return parentId
}

/** A run's descendants, oldest first. Malformed entries are ignored, because the file is untrusted. */
export function branchesOf(file: RunFile): BranchNote[] {
  return file.allExtras(kind).flatMap(({ bytes }) => {
    try {
      const parsed = v.safeParse(noteGuard, JSON.parse(new TextDecoder().decode(bytes)))
      return parsed.success ? [parsed.output] : []
    } catch {
      return []
    }
  })
}
