/** Checks the history of a history step, and decides which answers are correct. */
import type { LabHistory } from '../../contract/lab.ts'
import { UserError } from '../../contract/user-error.ts'
import type { LabAnswer } from '../../core/lab/grading/answers.ts'
import { legalHistory, type HistoryStep } from '../../core/lab/lab.ts'
import { problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'

/** The maximum number of operations shown. A history in a lab is short. */
const operationsMax = 1_000

/** The operations of a step's history, and the checkers' verdicts. */
export async function checkedHistory(step: HistoryStep): Promise<LabHistory> {
  // Most commands and threads that read labs never check a history, so they do not load the tools.
  const { tools } = await import('../tools.ts')
  const check = tools.find((tool) => tool.checkHistoryStep)?.checkHistoryStep
  if (check === undefined) throw new UserError(textFor('app.needsHistories'))
  return check(step, operationsMax)
}

/** Without a verdict, no answer is right or wrong. */
export function isDecided({ verdicts }: Pick<LabHistory, 'verdicts'>): boolean {
  return (
    verdicts.some(({ answer }) => answer === 'illegal') || verdicts.every(({ answer }) => answer === 'ok')
  )
}

export function isCorrectAnswer({ correct }: HistoryStep, history: LabHistory, answer: LabAnswer): boolean {
  if (answer === legalHistory) return history.verdicts.every((verdict) => verdict.answer === 'ok')
  const cited = counterexampleOf(history)
  // A history can have several counterexamples, so the author's list may go beyond the one that the checker found.
  const accepted = typeof correct === 'object' && cited.length > 0 ? correct : cited
  return accepted.includes(Number(answer))
}

/**
 * A checker cites a cycle together with the operations that wrote its values. A student who is told that one of those is
 * the wrong answer must not then see it marked.
 */
export function withMarkedOperations(step: HistoryStep, history: LabHistory): LabHistory {
  const verdicts = history.verdicts.map((verdict) => {
    const { cycle, operations } = verdict.witness
    if (cycle === undefined) return verdict
    const marked = operations.filter(
      (index) => cycle.some(({ from }) => from === index) || isCorrectAnswer(step, history, index),
    )
    return { ...verdict, witness: { ...verdict.witness, operations: marked } }
  })
  return { ...history, verdicts }
}

/**
 * The operations that a checker cites and that the student can see. The shrunk set counts too, even where the
 * explanation uses other operations: it is a counterexample, and earlier releases cited it.
 */
function counterexampleOf({ verdicts, operations }: LabHistory): number[] {
  const cited = verdicts.flatMap(({ answer, witness }) => {
    const { core = [] } = (witness.data ?? {}) as { readonly core?: readonly number[] }
    return answer === 'illegal' ? [...witness.operations, ...core] : []
  })
  return [...new Set(cited)].filter((index) => index < operations.length)
}

/**
 * Returns the reason why the step cannot be passed or contradicts its history, or null if it is sound. `stepPath` is
 * the step's path in the lab file.
 */
export async function historyProblem(step: HistoryStep, stepPath: string): Promise<CatalogueText | null> {
  let history: LabHistory
  try {
    history = await checkedHistory(step)
  } catch (error) {
    if (error instanceof UserError) return problemAt(stepPath, error.sentence)
    throw error
  }
  return keyProblem(step, history, stepPath) ?? reasonsProblem(step, history, stepPath)
}

function keyProblem({ correct }: HistoryStep, history: LabHistory, stepPath: string): CatalogueText | null {
  const violated = history.verdicts.find(({ answer }) => answer === 'illegal')
  const undecided = history.verdicts.find(({ answer }) => answer === 'unknown')
  if (violated === undefined && undecided !== undefined)
    return problemAt(stepPath, textFor('labFile.historyUndecided', { problem: undecided.sentence }))
  if (violated === undefined)
    return correct === legalHistory ? null : problemAt(`${stepPath}.correct`, textFor('labFile.historyLegal'))
  if (correct === legalHistory)
    return problemAt(
      `${stepPath}.correct`,
      textFor('labFile.historyNotLegal', { problem: violated.sentence }),
    )
  const cited = counterexampleOf(history)
  if (cited.length === 0)
    return problemAt(stepPath, textFor('labFile.counterexampleNotShown', { operationsMax }))
  if (correct === undefined) return null
  const last = history.operations.length - 1
  if (correct.some((index) => index > last))
    return problemAt(`${stepPath}.correct`, textFor('labFile.indexOutOfRange', { last }))
  if (correct.some((index) => cited.includes(index))) return null
  return problemAt(
    `${stepPath}.correct`,
    textFor('labFile.answerMissesCounterexample', { cited: cited.join(', ') }),
  )
}

function reasonsProblem(step: HistoryStep, history: LabHistory, stepPath: string): CatalogueText | null {
  const last = history.operations.length - 1
  for (const [position, { answer }] of (step.wrongAnswers ?? []).entries()) {
    const path = `${stepPath}.wrongAnswers[${position}].answer`
    if (answer !== legalHistory && answer.some((index) => index > last))
      return problemAt(path, textFor('labFile.indexOutOfRange', { last }))
    const accepted = [answer].flat().find((one) => isCorrectAnswer(step, history, one))
    if (accepted !== undefined)
      return problemAt(path, textFor('labFile.wrongAnswerAccepted', { answer: accepted }))
  }
  return null
}
