import type { Json } from '../../base/json.ts'
import type { Fault } from '../../model/fault.ts'
import type { MessagePattern } from '../../model/intervention.ts'
import type { EventOf, TraceEvent } from '../../trace/event.ts'
import { allFaults } from '../../experiment/all-faults.ts'
import { branchOf, type BranchChange } from '../branch/branch.ts'
import { brokenUs, inVirtualTime, traceOf } from '../reproduce.ts'
import type { Experiment } from '../../experiment/experiment.ts'

/** From one event of a way to the next: what a node does about one is on its disk by then. */
const gapMs = 2

type Timer = NonNullable<BranchChange['timers']>[number]
type Handled = NonNullable<BranchChange['messages']>[number]

/** A way that was foreseen from a moment. */
export interface ExploredPath {
  readonly atUs: number
  /** Something was under way by then. */
  readonly hasMail: boolean
  readonly events: readonly TraceEvent[]
  /** The rule that breaks at its end. */
  readonly check: string
}

/**
 * It as a change of the run: its events happen one after the other, and all other messages come after them. Null: the run that comes out
 * keeps the rule on the way, because faults that last cannot be ended from outside, or time matters to a node.
 */
export function changeAlong(path: ExploredPath, experiment: Experiment): BranchChange | null {
  const base = inVirtualTime(experiment)
  const fromMs = path.atUs / 1000
  const moves = path.events.filter(({ kind }) => !['wrote', 'synced', 'sent', 'noted'].includes(kind))
  const spanMs = (moves.length + 1) * gapMs
  const slow = { kind: 'delay', links: 'all', meanMs: spanMs, jitterMs: 0 } as const
  const faults: Fault[] = [{ ...slow, atMs: fromMs, untilMs: fromMs + spanMs }]
  const timers: Timer[] = []
  const messages: Handled[] = path.hasMail
    ? [{ message: { count: null }, how: { kind: 'delay', byMs: spanMs } }]
    : []
  for (const [i, event] of moves.entries()) {
    const atMs = fromMs + (i + 1) * gapMs
    if (event.kind === 'fired') timers.push({ atMs, node: event.node, timer: event.timer })
    else if (event.kind === 'crashed') faults.push({ kind: 'crash', target: event.node, atMs, untilMs: null })
    else if (event.kind === 'delivered')
      messages.push({ atMs, message: patternOf(event), how: { kind: 'deliver' } })
    else return null
  }
  const later = allFaults(base).filter(({ atMs }) => atMs >= fromMs)
  const change = { faults: [...faults, ...later], timers, messages }
  const branch = branchOf(base, fromMs, change)
  const breaksUs = brokenUs(branch, [path.check], traceOf(branch)) ?? Infinity
  return breaksUs <= (fromMs + spanMs) * 1000 ? change : null
}

/** Plain members are enough to know a message by. */
function patternOf({ from, to, message }: EventOf<'delivered'>): MessagePattern {
  const { type, ...members } = message as unknown as { readonly type: string; readonly [name: string]: Json }
  const plain = Object.entries(members).filter(([, value]) => typeof value !== 'object')
  // In the order of run files, for the fingerprint's sake.
  plain.sort(([a], [b]) => (a < b ? -1 : 1))
  return { type, from, to, members: Object.fromEntries(plain) }
}
