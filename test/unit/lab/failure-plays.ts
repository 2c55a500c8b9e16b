/** Takes a wrong attempt of a programming lab from its test to the board, as the app does. */
import { CodePlay } from '../../../src/core/board/code-play.ts'
import { shrinkFailure } from '../../../src/core/board/code-shrink.ts'
import { checkSeed } from '../../../src/core/campaign/code-seed.ts'
import { sourceLines } from '../../../src/core/code/bundle.ts'
import type { Engine } from '../../../src/core/code/engine.ts'
import type { ProtocolCode } from '../../../src/core/code/manifest.ts'
import { shrinkSeed } from '../../../src/core/debug/shrink/shrink-seed.ts'
import type { FailurePlay } from '../../../src/core/lab/board/code-board.ts'
import { loadMarkedSandbox } from '../../../src/drivers/code/load-code.ts'
import { trustedEngine } from '../../../src/drivers/code/trusted-source.ts'
import { sandboxEventsMax } from '../../../src/host/code/counterexample.ts'
import { wrongSource } from '../../../src/host/labs/verification/program-verification.ts'
import { testStage, type Stage } from './programming-stages.ts'

/** The counterexample that the lab saves: shrunk with the sandbox's budget, but natively. */
export async function labCounterexample({ step, solution }: Stage, attempt: Stage['wrongAttempts'][number]) {
  const source = wrongSource(attempt, '', { file: '', source: solution })
  const engine = trustedEngine(source)
  const engines = { reference: () => Promise.resolve(engine) }
  const { first } = await testStage(step, source, [attempt.seed!, attempt.seed!], undefined, (work) =>
    checkSeed(work, engines, work.shortRuns === undefined ? 'never' : 'on failure'),
  )
  const { check } = first!.finding!
  const shrunk = await shrinkSeed({ ...first!, check }, engine, undefined, sandboxEventsMax)
  return { experiment: (shrunk ?? first!).experiment, check }
}

export function fullyShrunk(failure: FailurePlay, code: ProtocolCode, engine: Engine) {
  const shrinking = shrinkFailure(failure, code, engine)
  for (let replays = 0; ; replays++) {
    const { value, done } = shrinking.next()
    if (done === true) return { ...value, replays }
  }
}

/** Makes the moves in the sandbox that marks lines. */
export async function replayed({ board, moves }: Pick<FailurePlay, 'board' | 'moves'>, code: ProtocolCode) {
  const play = new CodePlay(board, code, await loadMarkedSandbox(code.source))
  for (const [index, move] of moves.entries()) play.take(move, { linksLines: index === moves.length - 1 })
  return play
}

/** The lines of `wrong` that `right` does not have. A line that was deleted has left an empty one or none. */
export function wrongLines(wrong: string, right: string): number[] {
  const known = new Set(sourceLines(right))
  return sourceLines(wrong).flatMap((line, index) => (known.has(line) || line.trim() === '' ? [] : index + 1))
}
