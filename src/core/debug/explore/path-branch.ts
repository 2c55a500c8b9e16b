/** Turns an explored path into a branch that reproduces it. */
import type { Json } from '../../base/json.ts'
import type { Fault } from '../../model/fault.ts'
import type { MessagePattern } from '../../model/intervention.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import { allFaults } from '../../experiment/all-faults.ts'
import { branchOf, type BranchChange } from '../../branch/branch.ts'
import { violationTimeUs, inVirtualTime, traceOf } from '../reproduce.ts'
import type { Experiment } from '../../experiment/experiment.ts'

/** The time between two events of a path, enough for a node's writes to become durable. */
const gapMs = 2

type Timer = NonNullable<BranchChange['timers']>[number]
type MessageIntervention = NonNullable<BranchChange['messages']>[number]

/** A path that the exploration found. */
export interface ExploredPath {
  readonly atUs: number
  /** Whether messages were in flight at the start of the path. */
  readonly hasMessages: boolean
  readonly events: readonly TraceEvent[]
  /** The id of the invariant that the path violates. */
  readonly check: string
}

/**
 * Returns a branch change that schedules the path's events in order and delays all other messages until after them.
 * Returns null if the resulting run does not violate the invariant. That can happen because an intervention cannot end
 * active faults, or because a node depends on timing.
 */
export function branchChangeForPath(path: ExploredPath, experiment: Experiment): BranchChange | null {
  const base = inVirtualTime(experiment)
  const fromMs = path.atUs / 1000
  const transitionEvents = path.events.filter(
    ({ kind }) => !['wrote', 'synced', 'sent', 'noted'].includes(kind),
  )
  const spanMs = (transitionEvents.length + 1) * gapMs
  const delayFault = { kind: 'delay', links: 'all', meanMs: spanMs, jitterMs: 0 } as const
  const faults: Fault[] = [{ ...delayFault, atMs: fromMs, untilMs: fromMs + spanMs }]
  const timers: Timer[] = []
  const messages: MessageIntervention[] = path.hasMessages
    ? [{ message: { count: null }, how: { kind: 'delay', byMs: spanMs } }]
    : []
  for (const [i, event] of transitionEvents.entries()) {
    const atMs = fromMs + (i + 1) * gapMs
    if (event.kind === 'fired') timers.push({ atMs, node: event.node, timer: event.timer })
    else if (event.kind === 'crashed') faults.push({ kind: 'crash', target: event.node, atMs, untilMs: null })
    else if (event.kind === 'delivered')
      messages.push({ atMs, message: patternOf(event), how: { kind: 'deliver' } })
    else return null
  }
  const laterFaults = allFaults(base).filter(({ atMs }) => atMs >= fromMs)
  const change = { faults: [...faults, ...laterFaults], timers, messages }
  const branch = branchOf(base, fromMs, change)
  const violatedAtUs = violationTimeUs(branch, [path.check], traceOf(branch)) ?? Infinity
  return violatedAtUs <= (fromMs + spanMs) * 1000 ? change : null
}

/** Returns a pattern that matches the message. Its scalar fields are enough to identify it. */
function patternOf({ from, to, message }: EventOf<'delivered'>): MessagePattern {
  const { type, ...members } = message as unknown as { readonly type: string; readonly [name: string]: Json }
  const scalars = Object.entries(members).filter(([, value]) => typeof value !== 'object')
  // Sorted as in run files, so that the fingerprint is stable.
  scalars.sort(([a], [b]) => (a < b ? -1 : 1))
  return { type, from, to, members: Object.fromEntries(scalars) }
}
