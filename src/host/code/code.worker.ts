/** Loads, tests, shrinks and plays a user's protocol, on a thread that its parent can end. */
import { thisThread } from '#platform/threads.ts'
import type { CodeReplayRequest, CodeViewRequest } from '../../contract/code-board.ts'
import { checkSeed, type Audit, type Engines, type SeedWork } from '../../core/campaign/code-seed.ts'
import type { Engine } from '../../core/code/engine.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { loadSandbox, prepareMarkedSandbox } from '../../drivers/code/load-code.ts'
import { serveCalls } from '../../platform/worker-call.ts'
import { readSource } from './read-source.ts'
import type { Destination, Failure } from './counterexample.ts'
import type { findPlay } from './found-play.ts'

let trusted: { readonly source: string; readonly engine: Engine } | null = null
let isShrinkingStopped = false

function enginesOf({ code }: Experiment, isTrusted: boolean): Engines {
  const { source } = code!
  const fast = async (): Promise<Engine> => {
    const { trustedEngine } = await import('../../drivers/code/trusted-source.ts')
    if (trusted?.source !== source) trusted = { source, engine: trustedEngine(source) }
    return trusted.engine
  }
  return { reference: () => loadSandbox(source), ...(isTrusted && { fast }) }
}

const calls = {
  read: readSource,
  seed: (experiment: SeedWork, audit: Audit, isTrusted: boolean) =>
    checkSeed(experiment, enginesOf(experiment, isTrusted), audit),
  async counterexample(failure: Failure, destination: Destination, isTrusted: boolean) {
    isShrinkingStopped = false
    const { saveCounterexample } = await import('./counterexample.ts')
    return saveCounterexample(
      failure,
      destination,
      enginesOf(failure.experiment, isTrusted),
      () => isShrinkingStopped,
    )
  },
  sequence: async (path: string, check: string) =>
    (await import('../replay/run-sequence.ts')).sequenceOfFile(path, check),
  view: async (request: CodeViewRequest) => (await import('./board-view.ts')).viewCode(request),
  replay: async (request: CodeReplayRequest) => (await import('./board-view.ts')).replayCode(request),
  prepareEdit: prepareMarkedSandbox,
  findPlay: async (...parameters: Parameters<typeof findPlay>) =>
    (await import('./found-play.ts')).findPlay(...parameters),
  stopShrinking: () => void (isShrinkingStopped = true),
}
export type CodeCalls = typeof calls
serveCalls(thisThread().port, calls)
