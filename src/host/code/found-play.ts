/** Turns a failed run of a user's protocol into a play, and shrinks it in slices. It runs the code. */
import type { FoundPlay } from '../../contract/code-board.ts'
import { manifestOf, requirementsGuard } from '../../contract/guard/code-guard.ts'
import { jsonDifference } from '../../core/base/json-difference.ts'
import { failurePlay } from '../../core/board/code-failure.ts'
import { shrinkFailure } from '../../core/board/code-shrink.ts'
import type { Manifest } from '../../core/code/manifest.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import type { FailurePlay } from '../../core/lab/board/code-board.ts'
import type { Requirements } from '../../core/lab/program.ts'
import type { Violation } from '../../core/lab/board/saved-play.ts'
import { loadSandbox } from '../../drivers/code/load-code.ts'

export interface FailedRun extends Violation {
  readonly run: string
  readonly experiment: Experiment
}

let search: { readonly run: string; readonly steps: Generator<FailurePlay, FailurePlay> } | null = null

/** Goes on with the search of the previous call if that was about the same run. Otherwise it starts from `found`, or from the run. */
export async function findPlay(
  { run, experiment, check, sentence }: FailedRun,
  found: FailurePlay | null,
  sliceMs: number,
): Promise<FoundPlay> {
  const code = experiment.code!
  const engine = await loadSandbox(code.source)
  if (search?.run !== run)
    search = { run, steps: shrinkFailure(found ?? failurePlay(experiment, check, engine), code, engine) }
  const untilMs = performance.now() + sliceMs
  let step = search.steps.next()
  while (step.done !== true && performance.now() < untilMs) step = search.steps.next()
  if (step.done === true) search = null
  const requirements = imposedRequirements(code.manifest, manifestOf(engine.call('describe')))
  return { ...step.value, run, source: code.source, requirements, sentence, isMinimal: step.done === true }
}

/** Null if the run was tested as its source declares. */
function imposedRequirements(tested: Manifest, declared: Manifest): Requirements | null {
  const names = Object.keys(requirementsGuard.entries) as (keyof Requirements)[]
  const isLab = tested.recoveryMs !== null && tested.workload !== 'custom'
  if (!isLab || names.every((name) => jsonDifference(tested[name], declared[name]) === null)) return null
  return Object.fromEntries(
    names.flatMap((name) => (name in tested ? [[name, tested[name]]] : [])),
  ) as Requirements
}
