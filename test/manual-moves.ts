import type { AppApi } from '../src/contract/channels.ts'
import { manualRows, momentBefore, type SteeredRun } from '../src/core/branch/undo.ts'
import { eventPositionOf } from '../src/core/trace/move-row.ts'

/** The user's moves, each with the moment to which Undo returns. A fault or heal counts once it has its event. */
export function manualMoves({ moveRows, ...run }: SteeredRun) {
  return manualRows(moveRows)
    .filter((row) => row.kind === 'intervention' || eventPositionOf(row) !== null)
    .map((row) => ({ row, before: momentBefore(row, run) }))
}

/** Those of a saved run, or of the run in progress. */
export async function movesOf(api: Pick<AppApi, 'session.get' | 'runs.open'>, runId: string) {
  const frame = await api['session.get']()
  const isInProgress = frame?.state.runId === runId && frame.state.phase !== 'done'
  return manualMoves(
    isInProgress ? { ...frame.state, moveRows: frame.moveRows ?? [] } : await api['runs.open'](runId),
  )
}
