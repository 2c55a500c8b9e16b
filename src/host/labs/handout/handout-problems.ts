/** Why a lab cannot be handed out. It takes seconds, so the app runs it on another thread. */
import { joinPath } from '#platform/files.ts'
import type { EditedLabProblem } from '../../../contract/lab-editor.ts'
import { fileBytesMax } from '../../../contract/text-file.ts'
import { UserError } from '../../../contract/user-error.ts'
import { pointsOf } from '../../../core/lab/grading/score.ts'
import { textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { readPresets } from '../../presets/presets.ts'
import { readTextFile } from '../../user-json.ts'
import { readEditedLab } from '../editor/lab-drafts.ts'
import { problemInLab } from '../editor/lab-problems.ts'
import { LabError } from '../files/lab-error.ts'
import { parseLab } from '../files/lab-file.ts'
import { imageBytesMax, imageExtensions, missingImages } from '../files/lab-images.ts'
import { checkLabFile } from '../verification/lab-check.ts'

/** The problems that `check-file` finds, except those of a task without points, and the pictures that students would miss. The tasks `working` have passed their trial in the editor. */
export async function handoutProblems(
  path: string,
  working: readonly string[] = [],
): Promise<EditedLabProblem[]> {
  const edited = readEditedLab(path)
  const located = (text: CatalogueText): EditedLabProblem => problemInLab(edited, text)
  const unreadable = readingProblems(path)
  if (unreadable.length > 0) return unreadable.map(located)
  // With counts of its own, even the usual ones, the trial leaves out the rows that are only shown.
  const { experiments, incidents, programs, problems } = await checkLabFile(path, {}, { working })
  const tasks = [...experiments, ...incidents, ...programs]
  const ofTasks = new Set(tasks.flatMap((task) => task.problems))
  const failed = tasks
    .filter(({ step }) => pointsOf(step) > 0)
    .flatMap((task) => task.problems.slice(0, 1).map(located))
    .map((one) => ({ ...one, problem: textFor('handout.taskFails', { problem: one.problem }) }))
  return [...problems.filter((problem) => !ofTasks.has(problem)).map(located), ...failed]
}

function readingProblems(path: string): readonly CatalogueText[] {
  const sources = { presets: readPresets(() => undefined), folder: joinPath(path, '..') }
  const limits = { megabytes: imageBytesMax / 1e6, extensions: imageExtensions.join(', ') }
  try {
    const lab = parseLab(readTextFile(path, fileBytesMax.lab), sources)
    return missingImages(lab).map((target) => textFor('handout.pictureUnusable', { target, ...limits }))
  } catch (error) {
    if (!(error instanceof UserError)) throw error
    return error instanceof LabError ? error.problems : [error.sentence]
  }
}
