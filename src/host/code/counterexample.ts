/** Shrinks a failing seed of a user's protocol and saves the result as a run. */
import { joinPath } from '#platform/files.ts'
import { yieldToEventLoop } from '#platform/threads.ts'
import type { Engines } from '../../core/campaign/code-seed.ts'
import { shrinkSeed, type Failure, type ShrunkSeed } from '../../core/debug/shrink/shrink-seed.ts'
import type { RunSize } from '../../core/debug/shrink/shrink.ts'
import type { CatalogueText } from '../../core/text/catalogue-text.ts'
import { runFileExtension } from '../recording/unfinished-runs.ts'
import { runExperiment, saveAs } from '../run/run-experiment.ts'

export type { Failure }

/** A file, or a folder in which the run is saved under its id, such as the library's. */
export type Destination = { readonly file: string } | { readonly folder: string }

export interface Counterexample {
  readonly id: string
  readonly path: string
  /** The violation as it occurs in this run; shrinking changes its times and values. */
  readonly sentence: CatalogueText | null
  /** Null if the run was not shrunk: a run with an exception simply ends at the exception. */
  readonly sizes: { readonly before: RunSize; readonly after: RunSize } | null
  /** Whether shrinking used up its budget. */
  readonly isCutShort: boolean
}

/** Takes about 20 seconds with a Raft in the sandbox, which is as long as a student should wait. */
export const sandboxEventsMax = 200_000

/** The search uses the fast engine, if any. The saved run always comes from the sandbox, like every replay of it. */
export async function saveCounterexample(
  failure: Failure,
  destination: Destination,
  { fast, reference }: Engines,
  isStopped: () => boolean = () => false,
): Promise<Counterexample> {
  const onProgress = async (): Promise<'stop' | 'continue'> => {
    await yieldToEventLoop()
    return isStopped() ? 'stop' : 'continue'
  }
  const eventsMax = fast === undefined ? sandboxEventsMax : Infinity
  const shrunk = await shrinkSeed(failure, await (fast ?? reference)(), onProgress, eventsMax)
  const saved = await save(shrunk, failure, destination)
  // The engines can differ, and a smaller run may depend on that although the seed's own does not.
  return shrunk !== null && saved.sentence === null ? save(null, failure, destination) : saved
}

async function save(
  shrunk: ShrunkSeed | null,
  { experiment, check }: Failure,
  destination: Destination,
): Promise<Counterexample> {
  const pathOf = (id: string): string =>
    'file' in destination ? destination.file : joinPath(destination.folder, id + runFileExtension)
  const { record } = await runExperiment(shrunk?.experiment ?? experiment, {
    output: saveAs(pathOf),
    beforeSave: (checked) =>
      shrunk === null
        ? checked
        : {
            ...checked,
            shrunk: {
              check,
              rule: null,
              before: shrunk.before,
              ...(shrunk.isCutShort && { isCutShort: true }),
            },
          },
  })
  return {
    id: record.id,
    path: pathOf(record.id),
    sentence:
      record.verdicts.find((candidate) => candidate.check === check && candidate.answer === 'illegal')
        ?.sentence ?? null,
    sizes: shrunk && { before: shrunk.before, after: shrunk.after },
    isCutShort: shrunk?.isCutShort === true,
  }
}
