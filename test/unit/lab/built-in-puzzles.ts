import type { PuzzleStep } from '../../../src/core/lab/board/puzzle.ts'
import { readLabs } from '../../../src/host/labs/labs.ts'

export function builtInPuzzles(): { lab: string; step: PuzzleStep }[] {
  return readLabs((problem) => {
    throw new Error(problem)
  }).flatMap(({ id, steps }) => steps.flatMap((step) => (step.kind === 'puzzle' ? [{ lab: id, step }] : [])))
}
