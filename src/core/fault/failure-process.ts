/** Expands `random-failures` into crashes: one alternating renewal process with exponential times per node. */
import { prng, type Prng } from '../base/prng.ts'
import type { Fault } from '../model/fault.ts'
import { nodeIdsOf, type NamedNodes, type NodeId } from '../model/identity.ts'
import { isSelector, resolveTarget } from './selector.ts'
import { targetedSite, type Placement } from '../model/settings/sites.ts'

export type RandomFailures = Fault & { readonly kind: 'random-failures' }

export interface FailureContext extends NamedNodes, Placement {
  readonly seed: number
  readonly durationSeconds: number
}

/** Validation refuses more expected crashes than this, so that the expanded schedule fits in an experiment file. */
export const expectedCrashesMax = 5000

/** The schedule with each `random-failures` fault replaced by its crashes. A longer run only adds crashes at the end. */
export function expandRandomFailures(faults: readonly Fault[], context: FailureContext): Fault[] {
  const streams = new Map<number, number>()
  return faults.flatMap((fault) => {
    if (fault.kind !== 'random-failures') return [fault]
    // Streams are named by start time, so that adding or removing another fault does not change these crashes.
    streams.set(fault.atMs, (streams.get(fault.atMs) ?? 0) + 1)
    const stream = `random-failures ${fault.atMs} ${streams.get(fault.atMs)}`
    const cluster = nodeIdsOf(context).map((node) => ({
      node,
      up: true,
      leads: false,
      epoch: 0,
      isBackup: false,
    }))
    return resolveTarget(fault.target, cluster, prng(context.seed, stream), context.sites).flatMap((node) =>
      crashesOf(node, fault, context.durationSeconds * 1000, prng(context.seed, `${stream} ${node}`)),
    )
  })
}

/** An upper bound on the mean number of crashes: a selector counts as all nodes. */
export function expectedCrashes(
  { target, atMs, untilMs, mttfMs, mttrMs }: RandomFailures,
  { nodes, durationSeconds, sites }: Omit<FailureContext, 'seed'>,
): number {
  const lengthMs = Math.max(0, Math.min(untilMs ?? Infinity, durationSeconds * 1000) - atMs)
  return (
    ((isSelector(target) ? nodes : (targetedSite(target, sites)?.nodes.length ?? 1)) * lengthMs) /
    (mttfMs + mttrMs)
  )
}

function crashesOf(target: NodeId, fault: RandomFailures, durationMs: number, random: Prng): Fault[] {
  const { mttfMs, mttrMs } = fault
  const exponential = (meanMs: number): number => -meanMs * Math.log(1 - random.unit())
  const endMs = Math.min(fault.untilMs ?? Infinity, durationMs)
  const crashes: Fault[] = []
  // The process starts in its stationary state. Exponential times are memoryless, so the first period needs no special
  // distribution.
  let elapsedMs = random.chance(mttrMs / (mttfMs + mttrMs)) ? 0 : exponential(mttfMs)
  // The limit only matters for a draft that validation refuses.
  for (let count = 0; count < 2 * expectedCrashesMax; count++) {
    // Whole milliseconds hide the last digits of Math.log, in which JavaScript engines differ.
    const atMs = fault.atMs + Math.round(elapsedMs)
    if (atMs >= endMs) break
    elapsedMs += exponential(mttrMs)
    const repairMs = fault.atMs + Math.round(elapsedMs)
    const untilMs = repairMs < endMs ? repairMs : fault.untilMs
    const previous = crashes.at(-1)
    if (previous?.untilMs === atMs) crashes[crashes.length - 1] = { ...previous, untilMs }
    else if (repairMs > atMs) crashes.push({ kind: 'crash', target, atMs, untilMs })
    elapsedMs += exponential(mttfMs)
  }
  return crashes
}
