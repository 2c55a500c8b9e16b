import { realpathSync, statSync } from 'node:fs'
import { basename, join } from 'node:path'
import { handInKind } from '../contract/guard/submission-guard.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'
import { onDisk } from '../platform/disk-problem.ts'
import { isFolder, isThere, namesIn } from '../platform/node/files.ts'
import { handInEnding } from '../host/labs/submission.ts'
import { fileStart } from '../host/written-json.ts'

export interface SubmissionFiles {
  readonly files: string[]
  /** Everything else that was found. */
  readonly skipped: string[]
}

/** Searches folders recursively. A file that is named directly always counts as a submission; each counts once. */
export function findSubmissions(paths: readonly string[]): SubmissionFiles {
  const found: SubmissionFiles = { files: [], skipped: [] }
  // Also ends a cycle of symbolic links.
  const seen = new Set<string>()
  const visit = (path: string, isNamed: boolean): void => {
    const real = isThere(path) ? realpathSync(path) : path
    if (seen.has(real)) return
    seen.add(real)
    if (!isNamed && (isMetadata(path) || !isThere(path))) found.skipped.push(path)
    else if (isFolder(path))
      for (const name of onDisk(path, () => namesIn(path)).sort()) visit(join(path, name), false)
    else (isNamed || isSubmission(path) ? found.files : found.skipped).push(path)
  }
  for (const path of paths) {
    if (!isThere(path)) throw new Refusal(phrase`${path}: there is no such file or folder.`)
    visit(path, true)
  }
  return found
}

/** Left by git and by macOS archives, whose `._name.handin` is not a submission. */
function isMetadata(path: string): boolean {
  return /^(\.git$|__MACOSX$|\._)/.test(basename(path))
}

/** By its name, so that a damaged submission is reported, or by its content, so that a renamed one is graded. */
function isSubmission(path: string): boolean {
  if (!statSync(path).isFile()) return false
  if (path.toLowerCase().endsWith(handInEnding)) return true
  try {
    return fileStart(path).includes(handInKind)
  } catch {
    // It may be one: grading reports why it cannot be read.
    return true
  }
}
