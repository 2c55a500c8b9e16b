/** Reads of the run in which a test found a failure. Its play outlasts it, so each is null if the run has been deleted. */
import type { FoundPlay } from '../../../contract/code-board.ts'
import type { Sequence } from '../../../core/narrative/sequence/sequence.ts'
import { apiClient } from '../../api/api-client.ts'

export const readSequence = (run: string, check: string): Promise<Sequence | null> =>
  unlessDeleted(run, apiClient().request('runs.sequence', run, check))

export const readShorterPlay = (run: string, check: string): Promise<FoundPlay | null> =>
  unlessDeleted(run, apiClient().request('code.shrinkPlay', run, check))

async function unlessDeleted<T>(run: string, request: Promise<T>): Promise<T | null> {
  try {
    return await request
  } catch (error) {
    if ((await apiClient().request('runs.list')).some(({ id }) => id === run)) throw error
    return null
  }
}
