/** The crashes of a run, each with the node's memory before it and after the restart. */
import type { Experiment } from '../../core/experiment/experiment.ts'
import { crashesOf, type Crash } from '../../core/lab/run/crashes.ts'
import { memoryChanges, type MemoryChange } from '../../core/lab/run/memory-changes.ts'
import type { NodeView } from '../../core/model/display/node-view.ts'
import { replayUntil, type WrittenRun } from './replayed-run.ts'

export interface RunCrashes {
  /** The `seq` of the last event that was recorded. */
  readonly seq: number
  /** `memory` is null until the restarted node has taken its first step, and if the replay differs from the recording. */
  readonly crashes: readonly (Crash & { readonly memory: readonly MemoryChange[] | null })[]
}

/** `experiment` has the manual faults, which the head of a run in progress lacks. */
export async function runCrashes(run: WrittenRun, experiment: Experiment): Promise<RunCrashes> {
  const { length: seq } = run.trace
  const crashes = crashesOf(experiment, run.trace)
  const [before, after] = [new Map<Crash, NodeView>(), new Map<Crash, NodeView>()]
  if (crashes.some(({ startSeq }) => startSeq !== null))
    await replayUntil(run, Infinity, {
      toleratesDivergence: true,
      observer: {
        fromUs: 0,
        observe(event, { nodes }) {
          for (const crash of crashes) {
            const isRestored = event.seq >= (crash.startSeq ?? Infinity) && !after.has(crash)
            if (!isRestored && event.seq !== crash.seq - 1) continue
            const view = nodes.get(crash.node)?.view() ?? null
            if (view !== null) (isRestored ? after : before).set(crash, view)
          }
        },
      },
    })
  const memoryOf = (crash: Crash): MemoryChange[] | null =>
    before.has(crash) && after.has(crash) ? memoryChanges(before.get(crash)!, after.get(crash)!) : null
  return { seq, crashes: crashes.map((crash) => ({ ...crash, memory: memoryOf(crash) })) }
}
