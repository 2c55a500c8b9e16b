/** The channels with which a student exports a lab report. */
import { exportFile } from '../../contract/export-formats.ts'
import type { AppApi } from '../../contract/channels.ts'
import type { LibraryThread } from './lab-library.ts'
import type { LabProgressStore } from './progress/lab-progress.ts'
import type { LabRegistry } from './lab-registry.ts'
import type { LiveSteps } from './live-steps.ts'
import { submissionName, submissionOf, workToSubmit } from './grading/submission.ts'
import type { FileContent } from '../../contract/api.ts'

/** Turns a report into a PDF. */
export type PdfPrinter = (html: FileContent) => Promise<FileContent | null>

export type LabReportApi = Pick<AppApi, 'labs.report' | 'labs.reportDraft' | 'labs.reportPdf'>

export function labReportApi(
  registry: LabRegistry,
  progress: LabProgressStore,
  library: LibraryThread,
  liveSteps: LiveSteps,
  pdf: PdfPrinter | undefined,
): LabReportApi {
  // The report is made from a submission, so that it is the one that the teacher gets.
  const draft: LabReportApi['labs.reportDraft'] = async (id, language, student, studentId = '') => {
    await liveSteps.finish(registry.find(id))
    const { lab, author, runsOf } = workToSubmit(registry, progress, id, { student, studentId })
    const submission = await submissionOf(lab, progress.of(lab.id), author, library, runsOf)
    const revisions = registry.revisions.filter((revision) => revision.id === lab.id)
    return library.call(
      'labReport',
      JSON.stringify(submission),
      revisions,
      submissionName(lab, submission),
      language,
    )
  }
  const report: LabReportApi['labs.report'] = async (id, format, ...rest) => {
    const { name, [format]: content } = await draft(id, ...rest)
    return exportFile(format, `${name}.${format}`, content)
  }
  return {
    'labs.report': report,
    'labs.reportDraft': draft,
    'labs.reportPdf': async (id, ...rest) =>
      pdf === undefined ? null : pdf(await report(id, 'html', ...rest)),
  }
}
