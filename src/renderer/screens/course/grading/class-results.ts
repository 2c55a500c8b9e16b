/** The graded submissions of a class, with the points that the teacher has given for free text. */
import { fromByteArray } from 'base64-js'
import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { FileContent } from '../../../../contract/api.ts'
import type { StoredTeacherPoints } from '../../../../contract/lab.ts'
import { reasonOf } from '../../../../contract/user-error.ts'
import { checkSize, fileBytesMax } from '../../../../contract/text-file.ts'
import { submissionExtension, type FoundFile } from '../../../../contract/submission-file.ts'
import { withoutFalseUploaders, type RosterEntry } from '../../../../core/lab/grading/canvas-download.ts'
import { withComparisonRemarks } from '../../../../core/lab/grading/class-table.ts'
import type { Lab } from '../../../../core/lab/lab.ts'
import type { SeedRange } from '../../../../core/lab/program.ts'
import type { RejectedSubmission, SubmissionGrade } from '../../../../core/lab/grading/submission.ts'
import {
  noDecisions,
  withAcceptance,
  withDecisions,
  withEntry,
  type FreeTextId,
} from '../../../../core/lab/grading/teacher-points.ts'
import { textFor, verbatim } from '../../../../core/text/catalogue-text.ts'
import { apiClient as host } from '../../../api/api-client.ts'
import type { ChosenFile } from '../../../kit/files/file-dialog.ts'
import { sendParts } from '../../../stores/library/send-file.ts'
import { useSettings } from '../../../stores/ui/settings.ts'
import { findSubmissions } from './chosen-submissions.ts'
import '../../../kit/text/grade-words.ts'

interface GradingChoices {
  readonly seeds?: SeedRange | undefined
  readonly isRegrade?: boolean
  readonly zipEncoding?: string
}

/** A browser has six connections to the server, and Stop needs one of them. */
const httpRequestsMax = 5

type FileResult = SubmissionGrade | RejectedSubmission

export const useClassResults = defineStore('class-results', () => {
  const graded = shallowRef<readonly SubmissionGrade[]>([])
  const rejected = shallowRef<readonly RejectedSubmission[]>([])
  const skipped = shallowRef<readonly string[]>([])
  /** The labs that the submissions name, each followed by its earlier revisions. */
  const revisions = shallowRef<readonly Lab[]>([])
  const labs = computed(() => revisions.value.filter(({ earlier }) => earlier === undefined))
  const progress = shallowRef<{ readonly done: number; readonly all: number; readonly part: number } | null>(
    null,
  )
  const stored = shallowRef<StoredTeacherPoints>({ ...noDecisions, problem: null })
  /** Opened files that the screen has yet to grade, with the options that it shows. */
  const waiting = shallowRef<readonly ChosenFile[]>([])
  let isStopped = false
  let lastUpload: Promise<unknown> = Promise.resolve()

  const grades = computed(() => gradesFor([]))

  /** A gradebook's students can show whether the files come from Canvas. */
  function gradesFor(roster: readonly RosterEntry[]): SubmissionGrade[] {
    const decided = graded.value.map((submission) => withDecisions(submission, stored.value))
    return withComparisonRemarks(withoutFalseUploaders(decided, roster))
  }

  async function grade(chosen: readonly ChosenFile[], choices: GradingChoices = {}): Promise<void> {
    graded.value = []
    rejected.value = []
    isStopped = false
    progress.value = { done: 0, all: chosen.length, part: 0 }
    try {
      stored.value = await host().request('labs.teacherPoints')
      const found = await findSubmissions(chosen, choices.zipEncoding)
      skipped.value = found.skipped
      const results = await gradeFiles(found.files, choices)
      graded.value = results.filter((result) => 'steps' in result)
      rejected.value = results.filter((result) => 'problem' in result)
      const ids = new Set(graded.value.map(({ lab }) => lab))
      revisions.value = (await Promise.all([...ids].map((id) => host().request('labs.revisions', id)))).flat()
    } finally {
      progress.value = null
    }
  }

  /** Keeps a request pending for each core of the host, which is this machine. */
  async function gradeFiles(files: readonly FoundFile[], choices: GradingChoices): Promise<FileResult[]> {
    const results: FileResult[] = []
    /** The part that is done of each file in progress, by its name in the request. */
    const parts = new Map<string, number>()
    let [begun, done] = [0, 0]
    const show = (): void => {
      const part = [...parts.values()].reduce((sum, each) => sum + each, done) / Math.max(1, files.length)
      progress.value = { done, all: files.length, part }
    }
    const stopListening = host().listen('grading', ({ name, part }) => {
      if (parts.has(name)) parts.set(name, part)
      show()
    })
    const gradeInTurn = async (): Promise<void> => {
      while (begun < files.length) {
        const index = begun++
        // The host does not accept a path as a file name.
        const name = `submission-${index}${submissionExtension}`
        parts.set(name, 0)
        show()
        results[index] = await gradeFile(files[index]!, name, choices)
        parts.delete(name)
        done++
        show()
      }
    }
    const requestsMax = useSettings().about?.shell === 'browser' ? httpRequestsMax : Infinity
    const length = Math.min(navigator.hardwareConcurrency, requestsMax)
    await Promise.all(Array.from({ length }, gradeInTurn)).finally(stopListening)
    return results
  }

  async function gradeFile(
    { file, uploader, read }: FoundFile,
    name: string,
    { seeds, isRegrade = false }: GradingChoices,
  ): Promise<FileResult> {
    const stopped = { file, problem: textFor('grades.stoppedBeforeGrading') }
    if (isStopped) return stopped
    try {
      const bytes = read()
      checkSize(bytes.length, fileBytesMax.submission)
      const result = await withSentFile(bytes, name, (sent) =>
        host().request('labs.grade', sent, seeds ?? null, isRegrade),
      )
      return { ...result, file, ...(uploader !== undefined && { uploader }) }
    } catch (error) {
      if (isStopped) return stopped
      // The host's message begins with the name.
      const message = error instanceof Error ? error.message : ''
      const problem = message.startsWith(name)
        ? verbatim(message.slice(name.length).replace(/^[:：] ?/, ''))
        : reasonOf(error)
      return { file, problem }
    }
  }

  /** The recording of a long live run can exceed a request. The host takes one upload at a time, so those wait in turn. */
  function withSentFile<T>(
    bytes: Uint8Array,
    name: string,
    use: (file: FileContent | { readonly upload: string }) => Promise<T>,
  ): Promise<T> {
    if (bytes.length <= fileBytesMax.inApp)
      return use({ name, mediaType: 'application/json', encoding: 'base64', content: fromByteArray(bytes) })
    const result = lastUpload.then(async () => {
      const upload = await sendParts(
        'runs',
        new File([bytes.slice()], name),
        () => !isStopped,
        () => undefined,
      )
      if (isStopped) throw new Error('The grading was stopped.')
      return use({ upload })
    })
    lastUpload = result.catch(() => undefined)
    return result
  }

  async function stop(): Promise<void> {
    isStopped = true
    await host().request('runs.cancel')
  }

  /** Null makes the points pending again. They count for the exports even if storing them fails. */
  async function givePoints(id: FreeTextId, points: number | null): Promise<void> {
    stored.value = { ...stored.value, entries: withEntry(stored.value.entries, id, points) }
    await host().request('labs.givePoints', id, points)
  }

  async function acceptRevision(revision: string, isAccepted: boolean): Promise<void> {
    await host().request('labs.acceptRevision', revision, isAccepted)
    const acceptedRevisions = withAcceptance(stored.value.acceptedRevisions, revision, isAccepted)
    stored.value = { ...stored.value, acceptedRevisions }
  }

  return {
    grades,
    gradesFor,
    stored,
    rejected,
    skipped,
    labs,
    revisions,
    progress,
    waiting,
    grade,
    stop,
    givePoints,
    acceptRevision,
  }
})
