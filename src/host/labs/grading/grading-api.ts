/** The channels with which a teacher grades a class, and returns it. */
import { bytesOf } from '#platform/bytes.ts'
import { joinPath } from '#platform/files.ts'
import { appVersion, buildId } from '#platform/shipped.ts'
import type { ApiSection, AppApi } from '../../../contract/channels.ts'
import type { GradingChoices } from '../../../contract/grading.ts'
import { submissionExtension, submissionText } from '../../../contract/submission-file.ts'
import { decodeText, fileBytesMax } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { textFor } from '../../../core/text/catalogue-text.ts'
import { hashOf } from '../../../core/base/hash.ts'
import { noFeedback, withFeedback } from '../../../core/lab/grading/marks.ts'
import type { SubmissionGrade } from '../../../core/lab/grading/submission.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { problemAt } from '../../../core/text/catalogue-text.ts'
import type { Uploads } from '../../run-store/uploads.ts'
import type { LibraryThread } from '../lab-library.ts'
import type { LabRegistry } from '../lab-registry.ts'
import { findLab } from '../labs.ts'
import { ClassStore } from './class-store.ts'
import { revisionsFor, submittedLabId } from './submitted-lab.ts'
import { parseMarksFile, type TeacherPointsStore } from './teacher-points-store.ts'

export type GradingApi = ApiSection<'grading'> &
  Pick<AppApi, 'labs.grade' | 'labs.revisions' | 'labs.teacherPoints'>

export function gradingApi(
  { folder, teacherPoints }: { readonly folder: string; readonly teacherPoints: TeacherPointsStore },
  registry: LabRegistry,
  { call }: LibraryThread,
  uploads: Uploads,
): GradingApi {
  const revisionsOf = (id: string): Lab[] => registry.gradingRevisionsOf(id)
  const labsFor = (id: string | null): readonly Lab[] =>
    revisionsFor(id, revisionsOf) ?? registry.gradingRevisions
  const store = new ClassStore(joinPath(folder, 'submissions'), (lab) =>
    hashOf([appVersion(), buildId(), registry.gradingStampOf(lab)].join()),
  )

  /** The damaged version may be the one that was solved, or have corrected a key. */
  function withVersionRemark(grade: SubmissionGrade): SubmissionGrade {
    const problem = registry.copyProblems.get(grade.lab)
    if (problem === undefined) return grade
    const remark = textFor('myLabs.damagedVersion', { problem })
    const { remarks, routineRemarks = [] } = grade
    return {
      ...grade,
      remarks: [...remarks, remark],
      routineRemarks: [...routineRemarks, { remark, note: remark }],
    }
  }

  /** A lab whose only version is damaged grades nothing, so its submissions seem to be of an unknown one. */
  function withDamagedVersion(error: unknown): never {
    const [problem] = registry.copyProblems.values()
    if (problem === undefined || !(error instanceof UserError)) throw error
    throw new UserError(textFor('myLabs.notGraded', { error: error.sentence, problem }))
  }

  async function regrade(id: string, changed: GradingChoices | null): Promise<SubmissionGrade> {
    const { text: content, choices } = store.find(id)
    const { seeds, isRegrade } = changed ?? choices
    const file = { name: id + submissionExtension, mediaType: '', encoding: 'utf8', content } as const
    const grade = await call('grade', file, labsFor(submittedLabId(content)), {
      seeds: seeds ?? undefined,
      isRegrade,
    }).then(withVersionRemark, withDamagedVersion)
    store.setGrade(id, { seeds, isRegrade }, { ...grade, id })
    return { ...grade, id }
  }

  async function graded(id: string) {
    const { text, grade: cached, choices } = store.find(id)
    const grade = cached ?? (await regrade(id, null))
    return { text, labs: revisionsOf(grade.lab), steps: grade.steps, isRegrade: choices.isRegrade }
  }

  return {
    'labs.grade': async (file, seeds = null, isRegrade = false, origin) => {
      const sent = 'upload' in file ? await uploads.takeContent(file.upload, fileBytesMax.submission) : file
      const grade = await call('grade', sent, labsFor(submittedLabId(sent.content, sent.encoding)), {
        seeds: seeds ?? undefined,
        isRegrade,
      }).then(withVersionRemark, withDamagedVersion)
      if (origin !== undefined)
        store.add(submissionText(bytesOf(sent.content, sent.encoding)), origin, { seeds, isRegrade }, grade)
      return grade
    },
    'labs.revisions': async (id) => revisionsOf(findLab(labsFor(id), id).id),
    'labs.teacherPoints': async () => teacherPoints.read(),
    'grading.class': async () => {
      registry.refresh()
      return store.read()
    },
    'grading.regrade': regrade,
    'grading.setRejected': async (files) => store.setRejected(files),
    'grading.remove': async (ids, lab) => {
      for (const id of ids) store.remove(id)
      if (lab !== null) teacherPoints.forgetReturns(lab)
    },
    'grading.mark': async (sheets) => teacherPoints.mark(sheets),
    'grading.mergeMarks': async ({ name, content, encoding }) => {
      try {
        const added = parseMarksFile(decodeText(bytesOf(content, encoding), fileBytesMax.inApp))
        teacherPoints.merge(added)
        return added.sheets
      } catch (error) {
        throw error instanceof UserError ? new UserError(problemAt(name, error.sentence)) : error
      }
    },
    'grading.accept': async (list, ids, isAccepted) => teacherPoints.accept(list, ids, isAccepted),
    'grading.noteReturn': async (returned) => teacherPoints.merge({ returns: [returned] }),
    'grading.stepPage': async (id, step, language) => call('stepPage', await graded(id), step, language),
    'grading.report': async (id, feedback, language, showsKeys) => {
      const work = await graded(id)
      const steps = work.steps.map((step) =>
        withFeedback(step, feedback.find((given) => given.step === step.step) ?? noFeedback),
      )
      return call('returnedReport', { ...work, steps }, { language, showsKeys })
    },
    'grading.openRun': async (id, step) => call('previewSubmitted', await graded(id), step),
  }
}
