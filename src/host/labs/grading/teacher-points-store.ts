/** A teacher's decisions, in one file of the data folder. */
import { parentFolder } from '#platform/files.ts'
import { marksKind } from '../../../contract/file-marks.ts'
import { isObject } from '../../../contract/guard/field.ts'
import { refuseNewerFormat } from '../../../contract/guard/newer-format.ts'
import { validateWith } from '../../../contract/guard/validate.ts'
import { teacherPointsGuard } from '../../../contract/guard/teacher-points-guard.ts'
import type { StoredTeacherPoints } from '../../../contract/lab.ts'
import { marksFileFormat, mergedDecisions } from '../../../contract/merged-marks.ts'
import { versionOf } from '../../../contract/merged-texts.ts'
import { UserError } from '../../../contract/user-error.ts'
import { storedFormats } from '../../stored-formats.ts'
import { follows, joinedVectors, withEdit, type VersionVector } from '../../../core/base/version-vector.ts'
import type { MarkSheet } from '../../../core/lab/grading/marks.ts'
import {
  noDecisions,
  returnsKeepingInTime,
  withAcceptance,
  type LabReturn,
  type TeacherDecisions,
} from '../../../core/lab/grading/teacher-points.ts'
import type { SeedRange } from '../../../core/lab/program.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { parseJson } from '../../user-json.ts'
import { VersionedFile, type StoredFormat } from '../../versioned-file.ts'
import { arrivalsIn } from './class-store.ts'

export const teacherPointsFileName = 'teacher-points.json'

interface StoredDecisions extends TeacherDecisions {
  readonly writes?: VersionVector
}

const withSeeds = (content: unknown): object => ({ seeds: [], ...(content as object) })

const format: StoredFormat<StoredDecisions> = {
  number: storedFormats.teacherPoints,
  migrations: [
    (content) => ({ ...(content as object), acceptedRevisions: [] }),
    (content) => ({ ...(content as object), sheets: [], returns: [], acceptedSubmissions: [] }),
    withSeeds,
  ],
  validate: (content) => validateWith(teacherPointsGuard, content),
  merge: joined,
  longList: 'sheets',
}

/** Every use joins what a sync tool has put in the file's place, or beside it. */
export class TeacherPointsStore {
  readonly #path: string
  readonly #report: (notice: CatalogueText) => void
  readonly #writer = crypto.randomUUID().slice(0, 8)
  #file: VersionedFile<StoredDecisions> | null = null
  /** It is ahead of the file while a join cannot be written. */
  #content: StoredDecisions | null = null

  constructor(path: string, report: (notice: CatalogueText) => void = () => undefined) {
    this.#path = path
    this.#report = report
  }

  /** It is opened on first use, so that it cannot prevent a start. */
  get file(): VersionedFile<StoredDecisions> {
    return (this.#file ??= new VersionedFile(this.#path, format))
  }

  read(): StoredTeacherPoints {
    const { writes: _writes, ...decisions } = this.#current()
    return { ...decisions, problem: this.file.problem }
  }

  /** As of the last use. Undefined if the teacher has never chosen any for that lab. */
  seedsOf(lab: string): SeedRange | null | undefined {
    return (this.#content ?? this.#current()).seeds.find((choice) => choice.lab === lab)?.range
  }

  chooseSeeds(lab: string, range: SeedRange | null): void {
    const last = this.#current().seeds.find((choice) => choice.lab === lab)
    if (last !== undefined && last.range?.join() === range?.join()) return
    // A colleague's clock may be ahead.
    const chosenAtMs = Math.max(Date.now(), last === undefined ? 0 : Date.parse(last.chosenAt) + 1)
    this.merge({ seeds: [{ lab, range, chosenAt: new Date(chosenAtMs).toISOString() }] })
  }

  /** Adds to the stored decisions, by the rule for two writers. */
  merge(added: Partial<TeacherDecisions>): void {
    this.#change((current) => mergedDecisions(current, { ...noDecisions, ...added }))
  }

  /** The same for a colleague's decisions, whose returns make no submission of this class late. */
  mergeFile(added: TeacherDecisions): void {
    const current = this.#current()
    const merged = mergedDecisions(current, added)
    const kept = this.#keepingInTime(current, merged, 'now')
    this.#change(() => kept)
    const count = kept.returns
      .slice(merged.returns.length)
      .flatMap(({ submissions }) => submissions)
      .filter((id) => !merged.acceptedSubmissions.includes(id)).length
    if (count > 0) this.#report(textFor('file.keptInTime', { count }))
  }

  /** Returns those sheets as they are stored. */
  mark(sheets: readonly MarkSheet[]): MarkSheet[] {
    this.merge({ sheets })
    const ids = new Set(sheets.map(({ submission }) => submission))
    return this.#content!.sheets.filter(({ submission }) => ids.has(submission))
  }

  accept(
    list: 'acceptedRevisions' | 'acceptedSubmissions',
    ids: readonly string[],
    isAccepted: boolean,
  ): void {
    this.#change((current) => ({ ...current, [list]: withAcceptance(current[list], ids, isAccepted) }))
  }

  /** The lab's next submissions are those of another class. */
  forgetReturns(lab: string): void {
    if (this.#current().returns.some((other) => other.lab === lab))
      this.#change((current) => ({
        ...current,
        returns: current.returns.filter((other) => other.lab !== lab),
      }))
  }

  #change(changed: (current: TeacherDecisions) => TeacherDecisions): void {
    const current = this.#current()
    this.#write({ ...changed(current), writes: current.writes ?? {} })
  }

  #write(content: StoredDecisions): void {
    this.file.write({ ...content, writes: withEdit(content.writes ?? {}, this.#writer) })
    this.#content = this.file.content
  }

  #current(): StoredDecisions {
    this.file.refresh()
    if (this.file.isNewer) return noDecisions
    const [before, stored, copies] = [this.#content, this.file.content ?? noDecisions, this.file.copies()]
    if (before === stored && copies.length === 0) return stored
    const versions = [...(before === null ? [] : [before]), ...copies.map(({ content }) => content)]
    const all = versions.reduce(joined, stored)
    const own = before ?? stored
    const result = (this.#content = this.#keepingInTime(own, all, 'return'))
    try {
      if (result !== stored) this.#write(result)
      for (const { path } of copies) this.file.retire(path)
      if (all !== stored) this.#report(textFor('file.marksJoined', { path: this.#path }))
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      if (!isSameWork(result, own)) this.#report(error.sentence)
    }
    return this.#content
  }

  /**
   * The class as it is `now`, or as it was at the other's `return`. A synced folder needs the latter, since it also brings the
   * files that the other computer got afterwards.
   */
  #keepingInTime<T extends TeacherDecisions>(own: TeacherDecisions, merged: T, time: 'now' | 'return'): T {
    const isNew = ({ lab }: LabReturn): boolean => own.returns.every((known) => known.lab !== lab)
    const returns = merged.returns.filter(isNew)
    if (returns.length === 0) return merged
    const submissions = arrivalsIn(parentFolder(this.#path)).filter(
      ({ lab, addedAt }) =>
        time === 'now' || returns.every((returned) => returned.lab !== lab || addedAt <= returned.returnedAt),
    )
    const added = returnsKeepingInTime(own.returns, merged.returns, submissions)
    return added.length === 0 ? merged : { ...merged, returns: [...merged.returns, ...added] }
  }
}

/**
 * Two versions of the file; `stored` itself if `other` adds nothing. Marks are always merged. A return or an acceptance can
 * be withdrawn, so those are taken from the version that has seen the other, if there is one.
 */
function joined(stored: StoredDecisions, other: StoredDecisions): StoredDecisions {
  const merged = mergedDecisions(stored, other)
  const { returns, acceptedRevisions, acceptedSubmissions } = laterOf(stored, other) ?? merged
  const result = { ...merged, returns, acceptedRevisions, acceptedSubmissions }
  return isSameWork(result, stored)
    ? stored
    : { ...result, writes: joinedVectors([stored.writes ?? {}, other.writes ?? {}]) }
}

function laterOf(first: StoredDecisions, second: StoredDecisions): StoredDecisions | null {
  if (first.writes === undefined || second.writes === undefined) return null
  if (follows(first.writes, second.writes)) return first
  return follows(second.writes, first.writes) ? second : null
}

function isSameWork(
  { writes: _first, ...first }: StoredDecisions,
  { writes: _second, ...second }: StoredDecisions,
): boolean {
  return versionOf(first) === versionOf(second)
}

/** Reads the file that **Save the marks** writes, or the file of another data folder. */
export function parseMarksFile(text: string): TeacherDecisions {
  const value = parseJson(text)
  const isSaved = isObject(value) && 'kind' in value && value.kind === marksKind
  if (!isSaved && !(isObject(value) && 'sheets' in value)) throw new UserError(textFor('grades.notMarksFile'))
  refuseNewerFormat(value, isSaved ? marksFileFormat : format.number)
  const { kind: _kind, format: _format, ...content } = value as { kind?: string; format?: unknown }
  const { writes: _writes, ...decisions } = format.validate(withSeeds(content))
  return decisions
}
