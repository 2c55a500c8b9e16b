import { turn } from '#platform/threads.ts'
import { Refusal } from '../contract/refusal.ts'
import { phrase } from '../core/model/sentence.ts'

/** In the midst of long work: others have their turn, and a signal to stop is heard; it ends the work with a refusal. */
export async function breath(signal: AbortSignal | undefined): Promise<void> {
  await turn()
  refuseWhenStopped(signal)
}

export function refuseWhenStopped(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new Refusal(phrase`The run was stopped.`)
}
