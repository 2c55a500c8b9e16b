/** Verifies the programming steps of a lab: the skeleton loads but fails, the model solution passes, wrong attempts fail. */
import { validateWith } from '../../../contract/guard/validate.ts'
import { labGuard, type ProgrammingStepSpec } from '../../../contract/guard/lab-guard.ts'
import { UserError } from '../../../contract/user-error.ts'
import type { Lab, LabCheckItem, ProgrammingStep } from '../../../core/lab/lab.ts'
import { problemAt, textFor, type CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { CodeTester } from '../../code/code-tester.ts'
import { stepTester } from '../../code/step-test.ts'
import { parseJson } from '../../user-json.ts'
import { migrateLab } from '../files/lab-migration.ts'
import { feedbackText } from './lab-verification.ts'
import { readSourceFile } from '../files/program-file.ts'
import { testProgram } from '../grading/program-test.ts'

export interface ProgramVerification {
  readonly step: ProgrammingStep
  /** The problems that make the lab invalid. */
  readonly problems: CatalogueText[]
  readonly warnings: CatalogueText[]
  /** The results that are as expected, with the feedback that a student gets. */
  readonly results: CatalogueText[]
}

/** One entry for each programming step. `lab` must have been read from `text`, in `folder`. */
export async function verifyPrograms(lab: Lab, text: string, folder: string): Promise<ProgramVerification[]> {
  const verifications: ProgramVerification[] = []
  const tester = stepTester()
  try {
    for (const [index, spec] of validateWith(labGuard, migrateLab(parseJson(text))).steps.entries()) {
      const step = lab.steps[index]!
      if (spec.kind !== 'programming' || step.kind !== 'programming') continue
      const verification: ProgramVerification = { step, problems: [], warnings: [], results: [] }
      await trySkeleton(`steps[${index}].skeleton`, tester, verification)
      await tryAttempts(spec, `steps[${index}]`, { lab, folder, tester }, verification)
      verifications.push(verification)
    }
  } finally {
    await tester.close()
  }
  return verifications
}

async function trySkeleton(
  path: string,
  tester: CodeTester,
  { step, problems, results }: ProgramVerification,
): Promise<void> {
  const readResult = await tester.read(step.skeleton.file, step.skeleton.source)
  if (readResult.kind === 'refused') return void problems.push(problemAt(path, readResult.sentence))
  const { passed, sentence: result } = await decidedTest(tester, step, step.skeleton.source)
  if (passed) problems.push(problemAt(path, textFor('labProgram.unexpectedPass')))
  else results.push(textFor('labProgram.skeletonFails', { reason: result }))
}

async function tryAttempts(
  { solution: file, wrongAttempts = [] }: ProgrammingStepSpec,
  path: string,
  { lab, folder, tester }: { readonly lab: Lab; readonly folder: string; readonly tester: CodeTester },
  { step, problems, warnings, results }: ProgramVerification,
): Promise<void> {
  if (file === undefined)
    return void warnings.push(problemAt(path, textFor('labFile.skippedWithoutSolution')))
  const solution = readSourceFile(`${path}.solution`, file, folder)
  const model = await decidedTest(tester, { ...step, skeleton: { file, source: solution } }, solution)
  if (model.passed) results.push(textFor('labProgram.modelSolution', { problem: model.sentence }))
  else problems.push(problemAt(`${path}.solution`, model.sentence))
  for (const [index, attempt] of wrongAttempts.entries()) {
    const { name, seed, feedback = '' } = attempt
    const attemptPath = `${path}.wrongAttempts[${index}]`
    if (seed !== undefined && (seed < step.seeds[0] || seed > step.seeds[1]))
      throw new UserError(
        problemAt(
          `${attemptPath}.seed`,
          textFor('labProgram.seedNotInStep', { seed, seeds: step.seeds.join('..') }),
        ),
      )
    const source = wrongSource(attempt, attemptPath, { file, source: solution })
    const result = await decidedTest(
      tester,
      seed === undefined ? step : { ...step, seeds: [seed, seed] },
      source,
    )
    const texts = lab.languages.map((language) => feedbackText([result], language))
    if (result.passed) problems.push(problemAt(attemptPath, textFor('labProgram.unexpectedPass')))
    else if (texts.some((message) => message.includes(feedback)))
      results.push(textFor('labFile.wrongAttemptFails', { name, feedback: result.sentence }))
    else
      problems.push(
        problemAt(
          `${attemptPath}.feedback`,
          textFor('labProgram.feedbackDiffers', { feedback: result.sentence }),
        ),
      )
  }
}

/** An unfinished test shows neither that a solution passes nor that a wrong attempt fails. */
async function decidedTest(tester: CodeTester, step: ProgrammingStep, source: string): Promise<LabCheckItem> {
  const result = await testProgram(tester, step, source)
  if (result.isUnfinished === true) throw new UserError(problemAt(step.id, result.sentence))
  return result
}

/** The model solution with the edits of a wrong attempt. */
export function wrongSource(
  attempt: NonNullable<ProgrammingStepSpec['wrongAttempts']>[number],
  path: string,
  { file, source }: ProgrammingStep['skeleton'],
): string {
  return [attempt, ...(attempt.also ?? [])].reduce((edited, edit, index) => {
    const parts = edited.split(edit.replace)
    if (parts.length === 2) return parts.join(edit.with)
    const place = index === 0 ? `${path}.replace` : `${path}.also[${index - 1}].replace`
    throw new UserError(
      problemAt(place, textFor('labProgram.notUniqueInFile', { count: parts.length - 1, file })),
    )
  }, source)
}
