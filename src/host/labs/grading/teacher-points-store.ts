/** The points that a teacher has given for free text and the revisions that they accept, in one file of the data folder. */
import { numberWithin, record } from '../../../contract/guard/field.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { teacherPointsGuard } from '../../../contract/guard/teacher-points-guard.ts'
import type { StoredTeacherPoints } from '../../../contract/lab.ts'
import { storedFormats } from '../../stored-formats.ts'
import {
  noDecisions,
  withAcceptance,
  withEntry,
  type FreeTextId,
  type TeacherDecisions,
} from '../../../core/lab/grading/teacher-points.ts'
import { VersionedFile, type StoredFormat } from '../../versioned-file.ts'

export const teacherPointsFileName = 'teacher-points.json'

const format: StoredFormat<TeacherDecisions> = {
  number: storedFormats.teacherPoints,
  migrations: [(content) => ({ ...(content as object), acceptedRevisions: [] })],
  validate: (content) => validateWith(teacherPointsGuard, content),
  // The current points were given later.
  merge: (current, restored) => ({
    entries: current.entries.reduce(
      (entries, entry) => withEntry(entries, entry, entry.points),
      restored.entries,
    ),
    acceptedRevisions: [...new Set([...restored.acceptedRevisions, ...current.acceptedRevisions])],
  }),
}

export class TeacherPointsStore {
  readonly #path: string
  #file: VersionedFile<TeacherDecisions> | null = null

  constructor(path: string) {
    this.#path = path
  }

  /** It is opened on first use, so that it cannot prevent a start. */
  get file(): VersionedFile<TeacherDecisions> {
    return (this.#file ??= new VersionedFile(this.#path, format))
  }

  read(): StoredTeacherPoints {
    this.file.refresh()
    return { ...(this.file.content ?? noDecisions), problem: this.file.problem }
  }

  set(id: FreeTextId, points: number | null): void {
    if (points !== null) validateWith(record({ points: numberWithin(0, id.pointsMax) }), { points })
    const { entries, acceptedRevisions } = this.read()
    this.file.write({ entries: withEntry(entries, id, points), acceptedRevisions })
  }

  accept(revision: string, isAccepted: boolean): void {
    const { entries, acceptedRevisions } = this.read()
    this.file.write({ entries, acceptedRevisions: withAcceptance(acceptedRevisions, revision, isAccepted) })
  }
}
