/**
 * The submissions that the app has graded, in the data folder. Each has a copy of its file, and a record with its origins
 * and its grade. That grade is a cache: it is used only by the build and for the labs that computed it.
 */
import { joinPath, makeFolder, pathExists, readText, remove, writeAtomically } from '#platform/files.ts'
import type { KeptClass, KeptSubmission, SubmissionOrigin } from '../../../contract/grading.ts'
import { record } from '../../../contract/guard/field.ts'
import { keptSubmissionGuard, rejectedFilesGuard } from '../../../contract/guard/teacher-points-guard.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { submissionExtension, submissionId } from '../../../contract/submission-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { RejectedSubmission, SubmissionGrade } from '../../../core/lab/grading/submission.ts'
import type { SeedRange } from '../../../core/lab/program.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { diskReadProblem, withDiskErrors } from '../../../platform/disk-problem.ts'
import { namesIn } from '../../data-folder.ts'
import { storedFormats } from '../../stored-formats.ts'
import { VersionedFile, type StoredFormat } from '../../versioned-file.ts'

/** What releases up to 0.12.0 stored for each submission. It holds until the teacher decides for the whole class. */
export interface EarlierChoices {
  readonly seeds: SeedRange | null
  readonly isRegrade: boolean
}

const noChoices: EarlierChoices = { seeds: null, isRegrade: false }

interface SubmissionRecord {
  readonly origins: readonly SubmissionOrigin[]
  readonly choices: EarlierChoices
  /** ISO 8601, UTC. */
  readonly addedAt: string
  /** The lab, and all else that decided the grade. */
  readonly basis: { readonly lab: string; readonly hash: string }
  readonly grade: unknown
}

const number = storedFormats.keptSubmission
const recordFormat: StoredFormat<SubmissionRecord> = {
  number,
  migrations: [],
  validate: (content) => validateWith(keptSubmissionGuard, content),
}
const rejectedFormat: StoredFormat<{ readonly files: readonly RejectedSubmission[] }> = {
  number,
  migrations: [],
  validate: (content) => validateWith(record({ files: rejectedFilesGuard }), content),
}

const folderName = 'submissions'

/** Each kept submission with its lab, and the time at which it was added. */
export function arrivalsIn(dataFolder: string): { id: string; lab: string; addedAt: string }[] {
  return new ClassStore(
    dataFolder,
    () => '',
    () => undefined,
  )
    .records()
    .map(({ id, basis, addedAt }) => ({ id, lab: basis.lab, addedAt }))
}

export class ClassStore {
  readonly #folder: string
  readonly #basisOf: (lab: string) => string
  readonly #report: (notice: CatalogueText) => void

  /** `basisOf` gives a hash that changes whenever the grades of a lab may. */
  constructor(dataFolder: string, basisOf: (lab: string) => string, report: (notice: CatalogueText) => void) {
    this.#folder = joinPath(dataFolder, folderName)
    this.#basisOf = basisOf
    this.#report = report
  }

  read(): KeptClass {
    this.#joinCopies()
    const bases = new Map<string, string>()
    return {
      submissions: this.records().map(({ id, ...stored }) =>
        kept(id, stored, bases.getOrInsertComputed(stored.basis.lab, this.#basisOf)),
      ),
      rejected: this.#rejectedFile().content?.files ?? [],
    }
  }

  /** In the order in which they were added. */
  records(): (SubmissionRecord & { readonly id: string })[] {
    return namesIn(this.#folder)
      .filter((name) => name.endsWith(submissionExtension))
      .map((name) => name.slice(0, -submissionExtension.length))
      .filter(isSubmissionId)
      .map((id) => ({ id, ...this.#record(id) }))
      .toSorted((a, b) => a.addedAt.localeCompare(b.addedAt))
  }

  find(id: string): KeptSubmission & { readonly text: string; readonly choices: EarlierChoices } {
    const path = this.#path(id, submissionExtension)
    if (!pathExists(path)) throw new UserError(textFor('grades.noLongerInClass'))
    const stored = this.#record(id)
    const content = withDiskErrors(path, () => readText(path), diskReadProblem)
    return { ...kept(id, stored, this.#basisOf(stored.basis.lab)), choices: stored.choices, text: content }
  }

  /** Without a grade, the submission waits for its lab. */
  add(content: string, origin: SubmissionOrigin, lab: string, grade: SubmissionGrade | null): void {
    withDiskErrors(this.#folder, () => makeFolder(this.#folder))
    const id = submissionId(content)
    const file = this.#recordFile(id)
    file.write({
      origins: withOrigin(file.content?.origins ?? [], origin),
      choices: file.content?.choices ?? noChoices,
      addedAt: new Date().toISOString(),
      ...(grade === null ? { basis: { lab, hash: '' }, grade } : this.#cached(grade)),
    })
    writeAtomically(this.#path(id, submissionExtension), content)
  }

  choicesOf(id: string): EarlierChoices {
    return this.#record(id).choices
  }

  setGrade(id: string, grade: SubmissionGrade): void {
    const file = this.#recordFile(id)
    file.write({ ...this.#record(id, file), ...this.#cached(grade) })
  }

  remove(id: string): void {
    for (const path of [this.#path(id, submissionExtension), this.#path(id, '.json')])
      withDiskErrors(path, () => remove(path))
  }

  setRejected(files: readonly RejectedSubmission[]): void {
    withDiskErrors(this.#folder, () => makeFolder(this.#folder))
    this.#rejectedFile().write({ files })
  }

  /** A record's copy may know other uploaders. Its grade is only a cache, so that is no news. */
  #joinCopies(): void {
    const copied = namesIn(this.#folder).flatMap((name) => /^([\da-f]{16}).+\.json$/.exec(name)?.[1] ?? [])
    for (const id of new Set(copied))
      this.#recordFile(id).joinCopies(
        (own, copy) => ({ ...own, origins: own.origins.reduce(withOrigin, [...copy.origins]) }),
        () => undefined,
      )
    this.#rejectedFile().joinCopies(
      (own, copy) => ({
        files: [
          ...own.files,
          ...copy.files.filter(({ file }) => own.files.every((one) => one.file !== file)),
        ],
      }),
      this.#report,
    )
  }

  #cached(grade: SubmissionGrade): Pick<SubmissionRecord, 'basis' | 'grade'> {
    return { basis: { lab: grade.lab, hash: this.#basisOf(grade.lab) }, grade }
  }

  /** A submission whose record is lost is graded again. */
  #record(id: string, file = this.#recordFile(id)): SubmissionRecord {
    return (
      file.content ?? {
        origins: [{ file: id + submissionExtension }],
        choices: noChoices,
        addedAt: new Date(0).toISOString(),
        basis: { lab: '', hash: '' },
        grade: null,
      }
    )
  }

  #recordFile(id: string): VersionedFile<SubmissionRecord> {
    return new VersionedFile(this.#path(id, '.json'), recordFormat)
  }

  #rejectedFile(): VersionedFile<{ readonly files: readonly RejectedSubmission[] }> {
    return new VersionedFile(this.#path('unreadable', '.json'), rejectedFormat)
  }

  #path(name: string, extension: string): string {
    return joinPath(this.#folder, name + extension)
  }
}

function kept(id: string, { origins, basis, grade }: SubmissionRecord, currentBasis: string): KeptSubmission {
  return { id, origins, grade: basis.hash === currentBasis ? (grade as SubmissionGrade) : null }
}

/** A sync tool's copy of a submission has a longer name, and the same content. */
function isSubmissionId(name: string): boolean {
  return /^[\da-f]{16}$/.test(name)
}

/** One origin per uploader. A copy that came without one, as by email, is the same submission. */
function withOrigin(origins: readonly SubmissionOrigin[], added: SubmissionOrigin): SubmissionOrigin[] {
  const uploads = origins.filter(({ uploader }) => uploader !== undefined)
  if (added.uploader === undefined) return uploads.length > 0 ? uploads : [added]
  return [...uploads.filter(({ uploader }) => uploader!.id !== added.uploader!.id), added]
}
