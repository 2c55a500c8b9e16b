/** Runs a state-space exploration on a recorded run and formats its result. */
import { eventsAheadMax, type ExploreResult, type ExploredStep } from '../../contract/run.ts'
import { UserError } from '../../contract/user-error.ts'
import { isRepeatable } from '../../core/branch/branch.ts'
import { explore } from '../../core/debug/explore/explore.ts'
import { allFaults } from '../../core/experiment/all-faults.ts'
import type { BranchChange } from '../../core/branch/branch.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { protocolOf } from '../../core/protocol/protocol-of.ts'
import type { ExplorationProgress } from '../../core/debug/explore/explorer.ts'
import type { Language } from '../../core/text/language.ts'
import { problemAt, textFor, type CatalogueText } from '../../core/text/catalogue-text.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { describeEvent } from '../../core/narrative/describe-event.ts'
import { narrate, type Explain } from '../../core/narrative/narration.ts'
import { formatText } from '../../core/text/format.ts'
import { yieldOrAbort } from '../../platform/event-loop.ts'
import type { RunRecord } from '../recording/recorded-run.ts'
import { replayableExperiment } from '../replay/replay-setup.ts'
import { requireReproducible } from '../replay/run-version.ts'

/** This many states take a few hundred megabytes. */
const statesMax = 500_000

export interface ExploreRequest {
  readonly atUs: number
  /** The depth bound, in events. */
  readonly steps: number
  /** The maximum number of crashes on a path. */
  readonly crashes: number
  /** The time limit. */
  readonly seconds: number
}

export const defaultExploreBounds = { crashes: 0, seconds: 20 }

interface ExploreOptions {
  readonly signal?: AbortSignal | undefined
  readonly onProgress?: (stats: ExplorationProgress) => void
}

/**
 * Searches for an invariant violation within the next events after a given time in a simulated run. Rejects runs and
 * times that cannot be explored.
 */
export async function exploreRun(
  record: RunRecord,
  { atUs, steps, crashes, seconds }: ExploreRequest,
  { signal, onProgress }: ExploreOptions = {},
): Promise<ExploreResult> {
  const experiment = replayableExperiment(record)
  checkExplorable(record, experiment, atUs)
  checkRange('steps', steps, 1, eventsAheadMax)
  checkRange('crashes', crashes, 0, experiment.nodes)
  await requireReproducible(record, signal)
  const untilMs = performance.now() + seconds * 1000
  const bounds = { events: steps, crashes, states: statesMax }
  const { violation, change, ...stats } = await explore(experiment, atUs, bounds, async (progress) => {
    onProgress?.(progress)
    await yieldOrAbort(signal)
    return performance.now() < untilMs
  })
  if (violation === null) return { ...stats, violation }
  const { id: check, rule } = violation.invariant
  const protocol = protocolOf(experiment)
  const explain: Explain = (note, node) => protocol.explain(note, node)
  return {
    ...stats,
    violation: { check, rule, sentence: violation.sentence, steps: stepsOf(violation.way, explain), change },
  }
}

function checkExplorable(record: RunRecord, experiment: Experiment, atUs: number): void {
  if (!isRepeatable(record)) throw new UserError(textFor('run.exploreNeedsSimulation'))
  const endUs = record.durationUs
  if (!(atUs >= 0 && atUs <= endUs))
    throw new UserError(
      textFor('run.timeOutOfRange', { seconds: atUs / 1_000_000, endSeconds: endUs / 1_000_000 }),
    )
  const hasByzantineNode = allFaults(experiment).some(
    ({ kind, atMs, untilMs }) =>
      kind === 'byzantine' && atMs * 1000 <= atUs && (untilMs ?? Infinity) * 1000 > atUs,
  )
  if (hasByzantineNode)
    throw new UserError(textFor('run.cannotExploreByzantine', { seconds: atUs / 1_000_000 }))
}

function checkRange(name: string, value: number, min: number, max: number): void {
  if (!Number.isInteger(value) || value < min || value > max)
    throw new UserError(problemAt(name, textFor('validation.wholeNumberOutOfRange', { value, min, max })))
}

/** The steps to a violation: the nodes' inputs, and those of their notes that have a description. */
function stepsOf(path: readonly TraceEvent[], explain: Explain): ExploredStep[] {
  const steps: { readonly event: ExploredStep['event']; readonly then: ExploredStep['then'][number][] }[] = []
  for (const event of path) {
    if (event.kind === 'wrote' || event.kind === 'synced' || event.kind === 'sent') continue
    if (event.kind === 'noted') steps.at(-1)?.then.push(...narrate(event, explain))
    else {
      const types = event.kind === 'delivered' ? { [event.id]: event.message!.type } : {}
      steps.push({ event: describeEvent(event, explain, types)[0]!, then: [] })
    }
  }
  return steps
}

/** The JSON result, with its texts translated. */
export interface ExplorationJson extends Pick<ExploreResult, 'states' | 'depth'> {
  readonly violation: {
    readonly check: string
    readonly rule: string
    readonly sentence: string
    readonly steps: readonly { readonly event: string; readonly then: readonly string[] }[]
    readonly change: BranchChange | null
  } | null
}

export function explorationJson(
  { states, depth, violation }: ExploreResult,
  language: Language,
): ExplorationJson {
  const format = (item: CatalogueText): string => formatText(item, language)
  if (violation === null) return { states, depth, violation }
  const { check, rule, change } = violation
  const steps = violation.steps.map(({ event, then }) => ({ event: format(event), then: then.map(format) }))
  return { states, depth, violation: { check, rule, sentence: format(violation.sentence), steps, change } }
}

/** The result as text. */
export function explorationLines(result: ExploreResult, steps: number, language: Language): string[] {
  const { states, depth, violation } = explorationJson(result, language)
  if (violation === null)
    return [
      formatText(
        textFor(`explore.${result.isWhole ? 'nothing' : 'bound'}`, { steps, states, depth }),
        language,
      ),
    ]
  const { check, sentence: reason } = violation
  return [
    formatText(textFor('explore.broken', { check, sentence: reason, states }), language),
    ...violation.steps.flatMap(({ event, then }, i) => [
      `${String(i + 1).padStart(3)}  ${event}`,
      ...then.map((item) => `       ${item}`),
    ]),
  ]
}
