/** Checks that the nodes of a user's protocol can go on from copies of their states. */
import { UserError } from '../../contract/user-error.ts'
import type { CodeNodeSnapshot } from '../../core/protocol/_user-code/code-machine.ts'
import type { Replayer } from '../../core/replay/replayer.ts'
import { literal, textFor } from '../../core/text/catalogue-text.ts'
import { type WrittenRun, replayUntil } from '../replay/replayed-run.ts'

const comparedEventCount = 2_000

/** Refuses a state that has a function or a class instance. */
export function checkCopyable({ protocol, nodes }: Replayer): void {
  if (protocol.code === undefined) return
  for (const [node, { memory }] of nodes) {
    const { failure, isReported } = (memory ?? {}) as Partial<CodeNodeSnapshot>
    // A failed step is in the trace, and a failed copy is not.
    if (failure && isReported === false)
      throw new UserError(textFor('run.continue.uncopyableState', { node, reason: literal(failure.message) }))
  }
}

/** Also refuses copies that do not repeat the next recorded events, since no copy has the module's variables. */
export async function checkCopies(run: WrittenRun, replayer: Replayer): Promise<void> {
  if (replayer.protocol.code === undefined) return
  checkCopyable(replayer)
  const { difference } = await replayUntil(run, Infinity, {
    states: { before: () => structuredClone(replayer.saved), put: () => undefined },
    untilSeq: replayer.seq + comparedEventCount,
  })
  if (difference === null) return
  // A run of another build may differ there without any copy.
  const uncopied = await replayUntil(run, Infinity, { untilSeq: difference.seq })
  if (uncopied.difference === null)
    throw new UserError(textFor('run.continue.copyDiffers', { node: difference.node }))
}
