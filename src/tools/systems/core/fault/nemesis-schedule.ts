/** Fault schedules in the manner of Jepsen's nemeses: each kind of fault alternates with a period without it. */
import { prng, type Prng } from '../../../../core/base/prng.ts'
import { unreachable } from '../../../../core/base/unreachable.ts'
import type { Fault, FaultAction, Target } from '../../../../core/model/fault.ts'
import type { NodeId } from '../../../../core/model/identity.ts'
import type { Nemesis } from '../../../../core/model/external/maelstrom-settings.ts'

export interface NemesisPlan {
  readonly nemeses: readonly Nemesis[]
  /** The mean time between the start of a fault and its end, and between its end and the next start. */
  readonly intervalMs: number
  readonly durationMs: number
  readonly nodes: readonly NodeId[]
  readonly seed: number
}

/** Returns the faults in order of time. The first fault of every nemesis starts in the first half of the run. */
export function nemesisSchedule({ nemeses, intervalMs, durationMs, nodes, seed }: NemesisPlan): Fault[] {
  const faults: Fault[] = []
  for (const nemesis of new Set(nemeses)) {
    const random = prng(seed, `nemesis ${nemesis}`)
    const waitMs = (max = 2 * intervalMs): number => random.integer(1, Math.max(1, Math.floor(max)))
    for (let atMs = waitMs(Math.min(2 * intervalMs, durationMs / 2)); atMs < durationMs;) {
      const untilMs = atMs + waitMs()
      const action = actionOf(nemesis, nodes, random)
      faults.push({ ...action, atMs, untilMs: untilMs < durationMs ? untilMs : null })
      atMs = untilMs + waitMs()
    }
  }
  return faults.sort((a, b) => a.atMs - b.atMs)
}

function actionOf(nemesis: Nemesis, nodes: readonly NodeId[], random: Prng): FaultAction {
  switch (nemesis) {
    case 'partition':
      return partitionOf(nodes, random)
    case 'one-way':
      return { kind: 'partition', shape: 'one-way', target: random.pick(nodes) }
    case 'kill':
      return { kind: 'crash', target: processTarget(nodes, random) }
    case 'pause':
      return { kind: 'pause', target: processTarget(nodes, random) }
    case 'loss':
    case 'duplicate':
      return { kind: nemesis, links: 'all', probability: 0.3 }
    default:
      return unreachable(nemesis)
  }
}

/** Jepsen's targets for kills and pauses. Fewer than three nodes have no minority, and their majority is all. */
function processTarget(nodes: readonly NodeId[], random: Prng): Target {
  const singleNode = random.pick(nodes)
  if (nodes.length === 1) return singleNode
  return random.pick(nodes.length < 3 ? [singleNode, 'all'] : [singleNode, 'minority', 'majority', 'all'])
}

/** Jepsen's targets: one node, a majority and a minority, or the majorities ring. */
function partitionOf(nodes: readonly NodeId[], random: Prng): FaultAction {
  const shape = random.pick(
    nodes.length < 4 ? (['isolate'] as const) : (['isolate', 'halves', 'ring'] as const),
  )
  return shape === 'isolate'
    ? { kind: 'partition', shape, target: random.pick(nodes) }
    : { kind: 'partition', shape }
}
