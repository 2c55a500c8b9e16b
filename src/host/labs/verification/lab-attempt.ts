/** Simulates a student's attempt at an experiment step: a model solution, or a typical wrong attempt. */
import type { Experiment } from '../../../core/experiment/experiment.ts'
import { runSetup } from '../../../core/experiment/run-setup.ts'
import type { Fault } from '../../../core/model/fault.ts'
import type { NodeId } from '../../../core/model/identity.ts'
import { Simulation } from '../../../core/simulator/simulation.ts'
import type { TraceEvent } from '../../../core/trace/event.ts'
import type { MoveRow } from '../../../core/trace/move-row.ts'

export interface Attempt {
  /** The step's experiment with the student's settings. */
  readonly experiment: Experiment
  /** Injected by hand, in addition to the experiment's schedule. `groups` may name `leader` and `follower`. */
  readonly faults: readonly Fault[]
  /** The time at which the student clicks Finish. Null if the run ends by itself. */
  readonly finishAtMs: number | null
}

/** The trace, and the experiment as the app would record it: with the injected faults in its schedule, and its actual length. */
export function simulateAttempt({ experiment, faults, finishAtMs }: Attempt): {
  experiment: Experiment
  events: TraceEvent[]
  moveRows: MoveRow[]
} {
  const events: TraceEvent[] = []
  const simulation = new Simulation(runSetup(experiment), (event) => events.push(event))
  const injected: Fault[] = []
  for (const fault of [...faults].sort((a, b) => a.atMs - b.atMs)) {
    simulation.advance(Math.round(fault.atMs * 1000))
    const nodes = simulation.view()
    const [leader] = nodes
      .filter(({ up, view }) => up && view?.leads === true)
      .sort((a, b) => b.view!.epoch - a.view!.epoch)
    const ids = nodes.map(({ node }) => node)
    injected.push(withRolesResolved(fault, ids, leader?.node ?? null))
    simulation.inject(injected.at(-1)!)
  }
  if (finishAtMs !== null) {
    simulation.advance(Math.round(finishAtMs * 1000))
    simulation.finish()
  }
  simulation.run()
  const durationSeconds = Math.min(experiment.durationSeconds, (finishAtMs ?? Infinity) / 1000)
  return {
    experiment: { ...experiment, durationSeconds, faults: [...experiment.faults, ...injected] },
    events,
    moveRows: simulation.takeMoveRows(),
  }
}

/** Replaces `leader` and `follower` in a partition's groups. Each `follower` is the next node that no group names. */
export function withRolesResolved(fault: Fault, nodes: readonly NodeId[], leader: NodeId | null): Fault {
  if (fault.kind !== 'partition' || fault.groups === undefined) return fault
  const named = fault.groups.flat()
  const followers = nodes.filter((node) => node !== leader && !named.includes(node))
  const resolve = (name: string): string =>
    (name === 'leader' ? leader : name === 'follower' ? followers.shift() : name) ?? name
  return { ...fault, groups: fault.groups.map((group) => group.map(resolve)) }
}
