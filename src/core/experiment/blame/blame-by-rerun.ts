/** Blames each disruption, and any damage to the data, on the minimal sets of faults that reproduce it. */
import { lengthUs, overlapUs } from '../../measure/availability/spans.ts'
import type { FaultReport, Measures } from '../../measure/measures.ts'
import { recoveriesOf } from '../../measure/recovery.ts'
import { inferredBlame, type Blame, type InferenceReason } from '../../model/blame.ts'
import type { Disruption } from '../../model/disruption.ts'
import { linkConditions } from '../../model/link-condition.ts'
import { withTargetsPinned } from '../all-faults.ts'
import type { Experiment } from '../experiment.ts'
import type { RunAssessment } from '../run-checker.ts'
import { dataEffect, disruptionEffect, serviceEffect, type DataDamage, type Effect } from './effects.ts'
import { enumeratedMax, minimalSets } from './minimal-sets.ts'
import { Reruns, RerunUnavailable, type RerunOptions } from './reruns.ts'
import { restated } from './restatement.ts'

export interface BlameOptions extends RerunOptions {
  readonly damageOf: DataDamage
  /** False if the experiment does not repeat the run, so that all blame stays inferred. */
  readonly isRepeatable: boolean
}

/** The faults of a run. */
interface Schedule {
  readonly faults: readonly FaultReport[]
  /** The link conditions, which describe the network and stay in every re-run unless they alone have the effect. */
  readonly background: ReadonlySet<string>
}

/** Returns the measures with their blame. The budget goes to the data first, and then to the longest disruptions. */
export async function blameByRerun(
  experiment: Experiment,
  assessment: RunAssessment,
  options: BlameOptions,
): Promise<Measures> {
  const { measures } = assessment
  const { faults, disruptions, impact } = measures
  const isDamaged = options.damageOf(assessment) > 0
  if (!isDamaged && impact === null && disruptions.length === 0) return measures
  const pinned = withTargetsPinned(experiment, faults)
  const conditions = new Set(linkConditions(pinned))
  const background = new Set(
    faults.flatMap(({ fault }, i) => (conditions.has(pinned.faults[i]!) ? fault : [])),
  )
  const schedule = { faults, background }
  const reruns = new Reruns(pinned, measures.deadlineMs, options)
  const blameOf = <R>(effect: Effect<R>): Promise<Blame<R>> =>
    options.isRepeatable ? search(effect, schedule) : Promise.resolve(inferred(effect, 'not-simulated'))
  const dataBlame = isDamaged && (await blameOf(dataEffect(measures, options.damageOf, reruns)))
  const serviceBlame = impact !== null && (await blameOf(serviceEffect(measures, reruns)))
  const blamed = new Map<Disruption, Disruption>()
  for (const item of disruptions.toSorted((a, b) => lengthUs(b) - lengthUs(a))) {
    const rivals = disruptions.filter((other) => other.affects !== 'all' && overlapUs(other, item) > 0)
    let blame = await blameOf(disruptionEffect(item, rivals, measures.deadlineMs, reruns))
    // All of its requests may belong to its rivals as well.
    if (blame.reason === 'not-reproduced')
      blame = await blameOf(disruptionEffect(item, [], measures.deadlineMs, reruns))
    blamed.set(item, restated(item, blame, faults, experiment))
  }
  const result = {
    ...measures,
    disruptions: disruptions.map((item) => blamed.get(item)!),
    ...(dataBlame && { dataBlame }),
    ...(serviceBlame && { serviceBlame }),
  }
  return { ...result, recoveries: recoveriesOf(result) }
}

async function search<R>(effect: Effect<R>, { faults, background }: Schedule): Promise<Blame<R>> {
  if (faults.length === 0) return { method: 'rerun', sets: [[]] }
  const { shareMin = 1 / 2 } = effect
  const all = faults.map(({ fault }) => fault)
  const earlier = faults.filter(({ fromUs }) => fromUs < effect.untilUs)
  /** Null if all faults together do not reproduce the effect. */
  const setsAmong = async (fixed: ReadonlySet<string>, perturbedFromUs?: number) => {
    const candidates = earlier.map(({ fault }) => fault).filter((fault) => !fixed.has(fault))
    const sizeOf = (kept: readonly string[]): Promise<number> => {
      const chosen = new Set(kept)
      return effect.size({ faults: all.filter((id) => fixed.has(id) || chosen.has(id)), perturbedFromUs })
    }
    // The run itself shows that a single fault suffices.
    if (candidates.length > 1 && (await sizeOf(all)) === 0) return null
    return minimalSets(candidates, effect.suspects, async (kept) => {
      const size = await sizeOf(kept)
      return size > 0 && size >= shareMin * (await sizeOf(all))
    })
  }
  let blame: Blame<R> | null = null
  try {
    let sets = await setsAmong(background)
    const blamesNetwork = sets?.[0]?.length === 0 && background.size > 0
    if (blamesNetwork) sets = await setsAmong(new Set())
    if (sets === null || sets.length === 0) return inferred(effect, 'not-reproduced')
    const blamed = new Set(sets.flat())
    const events = earlier.filter(({ fault }) => !background.has(fault))
    const tried = all.length - background.size <= enumeratedMax ? all.filter((id) => !background.has(id)) : []
    const without: ({ readonly fault: string } & R)[] = []
    blame = { method: 'rerun', sets, without }
    for (const fault of all.filter((id) => blamed.has(id) || tried.includes(id)))
      without.push({ fault, ...(await effect.remainder({ faults: all.filter((id) => id !== fault) })) })
    if (blamesNetwork || events.length < 2 || events.length > enumeratedMax) return blame
    const perturbed = await setsAmong(background, events[0]!.fromUs)
    // If the effect vanishes under other timing, a fault may be in a set only because it moves the others' timing.
    const robust = sets.filter(
      (own) => perturbed?.some((set) => String(set) === String(own)) ?? own.length < 2,
    )
    return robust.length > 0 ? { ...blame, sets: robust } : { ...blame, dependsOnTiming: true }
  } catch (error) {
    if (!(error instanceof RerunUnavailable)) throw error
    return blame ?? inferred(effect, error.reason)
  }
}

function inferred<R>({ suspects }: Effect<R>, reason: InferenceReason): Blame<R> {
  return { ...inferredBlame(suspects), reason }
}
