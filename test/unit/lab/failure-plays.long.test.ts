/** The failures of the labs' wrong attempts on the board. */
import { expect, test } from 'vitest'
import { failurePlay } from '../../../src/core/board/code-failure.ts'
import { trustedEngine } from '../../../src/drivers/code/trusted-source.ts'
import { isSoak } from '../../soak.ts'
import { fullyShrunk, labCounterexample, replayed, wrongLines } from './failure-plays.ts'
import { programmingStages } from './programming-stages.ts'

const inLongTier = ['sets matchIndex to the length of its own log', 'persists nothing', 'never commits']
/** Its failure lies in the timers, which the board holds. */
const timed = 'sends no heartbeats'

const attempts = programmingStages().flatMap((stage) =>
  stage.wrongAttempts
    .filter(({ name }) => isSoak || inLongTier.includes(name))
    .map((attempt) => ({ stage, attempt, title: `${stage.name}, which ${attempt.name},` })),
)

test.each(attempts)('$title fails on the board, and the solution does not', async ({ stage, attempt }) => {
  const { experiment, check } = await labCounterexample(stage, attempt)
  const code = experiment.code!
  const engine = trustedEngine(code.source)
  const failure = fullyShrunk(failurePlay(experiment, check, engine), code, engine)
  expect(failure.recurs).toBe(attempt.name !== timed)
  expect(failure.moves.length).toBeLessThan(100)
  const wrong = await replayed(failure, code)
  const right = await replayed(failure, { ...code, source: stage.solution })
  expect(wrong.made).not.toContain(null)
  expect(right.violations()).toEqual([])
  const { clients } = wrong.play.position
  expect(clients.filter(({ operations }) => operations.length === 0)).toEqual([])
  if (failure.kind === 'liveness') {
    expect(failure.opensAt).toBe(0)
    expect(clients.at(-1)!.operations.at(-1)!.outcome).not.toBe('ok')
  } else if (failure.recurs) expect(wrong.violations(check)[0]?.check).toBe(check)
  if (attempt.name !== inLongTier[0]) return
  const [line] = wrongLines(code.source, stage.solution)
  expect(failure.moves.length).toBeLessThanOrEqual(10)
  expect(wrong.made.at(-1)!.steps[0]!.changes).toContainEqual(
    expect.objectContaining({ label: expect.stringMatching(/^followers\.n\d\.matchIndex$/) as string, line }),
  )
})
