/** The checks of `labs check-file` that are too slow, or too strict, to apply whenever a lab is loaded. */
import { joinPath } from '#platform/files.ts'
import { UserError } from '../../../contract/user-error.ts'
import { fileBytesMax } from '../../../contract/text-file.ts'
import type { Lab } from '../../../core/lab/lab.ts'
import { positionProblems } from '../../../core/board/position-problem.ts'
import { playProblems } from '../../../core/board/puzzle-problem.ts'
import { problemAt, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import { loadCode } from '../../../drivers/code/load-code.ts'
import { boardOfPosition } from '../../plays/lab-positions.ts'
import { readTextFile } from '../../user-json.ts'
import { verifyIncidents, type IncidentVerification } from './incident-verification.ts'
import { historyProblem } from '../lab-history.ts'
import { solutionsOf } from './lab-solutions.ts'
import { checkTexts } from './lab-text-check.ts'
import { verifyExperiments, type SeedCounts, type StepVerification } from './lab-verification.ts'
import { readLab } from '../labs.ts'
import { verifyPrograms, type ProgramVerification } from './program-verification.ts'

export interface LabFileCheck {
  readonly lab: Lab
  readonly experiments: readonly StepVerification[]
  readonly incidents: readonly IncidentVerification[]
  readonly programs: readonly ProgramVerification[]
  /** Each problem makes the lab invalid, and begins with its path in the file. */
  readonly problems: readonly CatalogueText[]
  readonly warnings: readonly CatalogueText[]
}

/** The number of students whose versions of a puzzle are played. */
export const puzzleStudents = 50

/** Throws a `UserError` if the file cannot be read as a lab. The experiment steps `working` are known to pass, and left out. */
export async function checkLabFile(
  path: string,
  counts?: SeedCounts,
  { testsCode = true, working = [] as readonly string[] } = {},
): Promise<LabFileCheck> {
  const lab = readLab(path)
  try {
    const text = readTextFile(path, fileBytesMax.lab)
    const solutions = solutionsOf(text, lab)
    const { problems, warnings } = await checkTexts(lab, joinPath(path, '..'))
    for (const [index, step] of lab.steps.entries()) {
      const problem = step.kind === 'history' ? await historyProblem(step, `steps[${index}]`) : null
      if (problem !== null) problems.push(problem)
    }
    problems.push(
      ...playProblems(lab, counts?.solution ?? puzzleStudents),
      ...positionProblems(lab, boardOfPosition),
    )
    for (const step of lab.steps) if (step.kind === 'experiment') await loadCode(step.experiment)
    for (const id of working) solutions.delete(id)
    const experiments = verifyExperiments(lab, solutions, counts)
    const incidents = verifyIncidents(lab, counts?.solution)
    const programs = testsCode ? await verifyPrograms(lab, text, joinPath(path, '..')) : []
    const results = [...experiments, ...programs]
    return {
      lab,
      experiments,
      incidents,
      programs,
      problems: [...problems, ...[...results, ...incidents].flatMap((result) => result.problems)],
      warnings: [...warnings, ...results.flatMap((result) => result.warnings)],
    }
  } catch (error) {
    throw error instanceof UserError ? new UserError(problemAt(path, error.sentence)) : error
  }
}
