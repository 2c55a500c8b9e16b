/** The points that a teacher has given for free text, in one file of the data folder. */
import { numberWithin, record } from '../../../contract/guard/field.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { teacherPointsGuard } from '../../../contract/guard/teacher-points-guard.ts'
import type { StoredTeacherPoints } from '../../../contract/lab.ts'
import { storedFormats } from '../../stored-formats.ts'
import { withEntry, type FreeTextId } from '../../../core/lab/grading/teacher-points.ts'
import { VersionedFile, type StoredFormat } from '../../versioned-file.ts'

type Content = Pick<StoredTeacherPoints, 'entries'>

const format: StoredFormat<Content> = {
  number: storedFormats.teacherPoints,
  migrations: [],
  validate: (content) => validateWith(teacherPointsGuard, content),
  // The current points were given later.
  merge: (current, restored) => ({
    entries: current.entries.reduce(
      (entries, entry) => withEntry(entries, entry, entry.points),
      restored.entries,
    ),
  }),
}

export class TeacherPointsStore {
  readonly #path: string
  #file: VersionedFile<Content> | null = null

  constructor(path: string) {
    this.#path = path
  }

  /** It is opened on first use, so that it cannot prevent a start. */
  get file(): VersionedFile<Content> {
    return (this.#file ??= new VersionedFile(this.#path, format))
  }

  read(): StoredTeacherPoints {
    return { entries: this.file.content?.entries ?? [], problem: this.file.problem }
  }

  set(id: FreeTextId, points: number | null): void {
    if (points !== null) validateWith(record({ points: numberWithin(0, id.pointsMax) }), { points })
    this.file.write({ entries: withEntry(this.read().entries, id, points) })
  }
}
