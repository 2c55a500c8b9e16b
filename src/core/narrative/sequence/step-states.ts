/** Replays a run of a user's protocol to find how each step changed its node's state. The trace has only the views. */
import { stateChanges, type StateChange } from '../../code/node-state.ts'
import type { NodeId } from '../../model/identity.ts'
import type { CodeNodeSnapshot } from '../../protocol/_user-code/code-machine.ts'
import { Replayer, type ReplaySetup } from '../../replay/replayer.ts'
import type { TraceEvent } from '../../trace/event.ts'
import type { TraceStep } from './trace-steps.ts'

/** A node's saved state before and after a step that changed it. For a restart, `before` is the state at the crash. */
export interface StatePair {
  readonly before: string
  readonly after: string
}

/** By the `seq` of each of these steps. Saving a state takes time in proportion to its size. */
export function statesOfSteps(
  trace: Iterable<TraceEvent>,
  setup: ReplaySetup,
  steps: readonly TraceStep[],
): Map<number, StatePair> {
  const replayer = new Replayer(setup)
  const inputs = steps.filter(({ event }) => ['delivered', 'fired', 'started'].includes(event.kind))
  const lanes = new Map(inputs.map(({ event, lane }) => [event.seq, lane]))
  const lastSeq = inputs.reduce((last, { event }) => Math.max(last, event.seq), 0)
  const pairs = new Map<number, StatePair>()
  const beforeCrash = new Map<NodeId, string | undefined>()
  const stateOf = (node: NodeId): string | undefined =>
    (replayer.nodes.get(node)?.memory as CodeNodeSnapshot | null | undefined)?.saved?.state
  for (const event of trace) {
    if (event.seq > lastSeq) break
    if (event.kind === 'crashed') beforeCrash.set(event.node, stateOf(event.node))
    const lane = lanes.get(event.seq) ?? null
    const before =
      lane === null ? undefined : event.kind === 'started' ? beforeCrash.get(lane) : stateOf(lane)
    replayer.observe(event)
    const after = lane === null ? undefined : stateOf(lane)
    if (before !== undefined && after !== undefined && before !== after)
      pairs.set(event.seq, { before, after })
  }
  return pairs
}

/** The net changes of consecutive steps of one node. */
export function changesOfStates(pairs: readonly StatePair[]): StateChange[] {
  return pairs.length === 0 ? [] : stateChanges(pairs[0]!.before, pairs.at(-1)!.after)
}
