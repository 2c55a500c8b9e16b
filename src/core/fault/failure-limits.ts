/** A protocol's assumptions about which nodes fail, and how many at one time. */
import type { Prng } from '../base/prng.ts'
import type { Fault, Target } from '../model/fault.ts'
import type { NodeId } from '../model/identity.ts'
import { kindOfFault } from './kinds/index.ts'
import { expandTarget, isSelector } from './selector.ts'

export interface FailureLimits {
  readonly neverFail?: readonly NodeId[]
  readonly downAtOnce?: number
  /** A restarted node counts as down until the network has been free of faults for this long; null: for ever. */
  readonly recoveryMs: number | null
}

type NodeFailure = Fault & { readonly target: Target }

/** A period in which a node is crashed, paused or recovering. A selector stands for a node that is not known yet. */
interface Outage {
  readonly node: Target
  readonly untilMs: number
}

function hasFailureLimits({ neverFail = [], downAtOnce }: FailureLimits): boolean {
  return neverFail.length > 0 || downAtOnce !== undefined
}

/** Whether the node may crash or pause while those in `down` are down or recovering. */
function mayGoDown(
  { neverFail = [], downAtOnce = Infinity }: FailureLimits,
  node: NodeId,
  down: readonly NodeId[],
): boolean {
  return !neverFail.includes(node) && new Set([...down, node]).size <= downAtOnce
}

/**
 * Aims each crash and pause at named nodes that may go down at that time, and drops it if there is none. Selectors are
 * replaced, because they could resolve to any node. The result is in time order.
 */
export function withinFailureLimits(
  faults: readonly Fault[],
  limits: FailureLimits,
  nodes: readonly NodeId[],
  random: Prng,
): Fault[] {
  if (!hasFailureLimits(limits)) return [...faults]
  const outages: Outage[] = []
  return inTimeOrder(faults).flatMap((fault): Fault[] => {
    if (!isNodeFailure(fault)) return [fault]
    const untilMs = recoveredMs(fault, faults, limits)
    const chosen: NodeId[] = []
    for (const target of expandTarget(fault.target, nodes)) {
      const down = downAt(fault.atMs, outages)
      const allowed = nodes.filter((node) => !chosen.includes(node) && mayGoDown(limits, node, down))
      if (allowed.length === 0) break
      const node = allowed.includes(target) ? target : random.pick(allowed)
      chosen.push(node)
      outages.push({ node, untilMs })
    }
    return chosen.map((target) => ({ ...fault, target }))
  })
}

/** The limit that the schedule exceeds if its selectors resolve in the worst way, or null. */
export function exceededFailureLimit(
  faults: readonly Fault[],
  limits: FailureLimits,
  nodes: readonly NodeId[],
): 'neverFail' | 'downAtOnce' | null {
  if (!hasFailureLimits(limits)) return null
  const { neverFail = [], downAtOnce = Infinity } = limits
  const outages: Outage[] = []
  for (const fault of inTimeOrder(faults).filter(isNodeFailure)) {
    const targets = expandTarget(fault.target, nodes)
    if (neverFail.some((node) => targets.some((target) => target === node || isSelector(target))))
      return 'neverFail'
    const untilMs = recoveredMs(fault, faults, limits)
    outages.push(...targets.map((node) => ({ node, untilMs })))
    const down = downAt(fault.atMs, outages)
    const count = new Set(down.filter((node) => !isSelector(node))).size + down.filter(isSelector).length
    if (Math.min(count, nodes.length) > downAtOnce) return 'downAtOnce'
  }
  return null
}

function isNodeFailure(fault: Fault): fault is NodeFailure {
  return (
    'target' in fault && fault.kind !== 'partition' && kindOfFault(fault.kind).unavailability !== undefined
  )
}

/** The time from which the fault's targets count as up again. A paused node keeps its state, so it need not recover. */
function recoveredMs(
  { kind, untilMs }: Fault,
  faults: readonly Fault[],
  { recoveryMs }: FailureLimits,
): number {
  if (untilMs === null || kind === 'pause') return untilMs ?? Infinity
  if (recoveryMs === null) return Infinity
  let endMs = untilMs + recoveryMs
  for (const fault of inTimeOrder(faults.filter((other) => kindOfFault(other.kind).group === 'network')))
    if (fault.atMs < endMs) endMs = Math.max(endMs, (fault.untilMs ?? Infinity) + recoveryMs)
  return endMs
}

function downAt(atMs: number, outages: readonly Outage[]): Target[] {
  return outages.filter(({ untilMs }) => untilMs >= atMs).map(({ node }) => node)
}

function inTimeOrder(faults: readonly Fault[]): Fault[] {
  return faults.toSorted((a, b) => a.atMs - b.atMs)
}
