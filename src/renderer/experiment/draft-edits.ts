import type { Draft } from '../../contract/draft.ts'
import { configProblem } from '../../core/experiment/validation/config-problem.ts'
import { detectorProblem } from '../../core/experiment/validation/detector-problem.ts'
import { completedExperiment } from '../../core/experiment/experiment-of.ts'
import { checksProblem } from '../../core/experiment/validation/experiment-problem.ts'
import type { Experiment } from '../../core/experiment/experiment.ts'
import { isBaseLatency } from '../../core/fault/base-latency.ts'
import type { Fault } from '../../core/model/fault.ts'
import { cards } from '../../core/protocol/cards.ts'
import type { Card } from '../../core/protocol/contract.ts'

export function blankDraft(): Draft {
  const [card] = cards as readonly [Card]
  return { experiment: completedExperiment({ name: '', protocol: card.id }, card), rejected: {} }
}

/**
 * The experiment under another protocol. Settings that the protocol cannot use are reset. Faults and interventions are
 * always kept: the editor flags those that no longer fit.
 */
export function withProtocol(experiment: Experiment, card: Card): Experiment {
  const { secret: _secret, code: _code, nodeNames: _names, ...kept } = experiment
  const { workload } = experiment
  const { min, max, default: nodesDefault } = card.nodeCount
  const fitsNodes =
    experiment.nodes >= min &&
    experiment.nodes <= max &&
    configProblem({ config: {}, nodes: experiment.nodes }, card) === null
  const nodes = fitsNodes ? experiment.nodes : nodesDefault
  const known = Object.fromEntries(
    Object.entries(experiment.config).filter(
      ([name, value]) => configProblem({ config: { [name]: value }, nodes, unsafe: true }, card) === null,
    ),
  )
  const next: Experiment = {
    ...kept,
    protocol: card.id,
    nodes,
    mutant: null,
    config: configProblem({ ...experiment, config: known, nodes }, card) === null ? known : {},
    workload: card.workloads.includes(workload.kind) ? workload : { ...workload, kind: card.workloads[0]! },
  }
  return {
    ...next,
    checks: checksProblem(next, card) === null ? next.checks : null,
    detector: detectorProblem({ ...next, unsafe: true }, card) === null ? (next.detector ?? null) : null,
  }
}

/** The schedule with that one-way latency on all links for the whole run. Null removes it. */
export function withLatency(faults: readonly Fault[], meanMs: number | null): readonly Fault[] {
  const known = faults.find(isBaseLatency)
  if (meanMs === null) return faults.filter((fault) => fault !== known)
  if (known !== undefined) return faults.map((fault) => (fault === known ? { ...known, meanMs } : fault))
  return [{ kind: 'delay', links: 'all', meanMs, jitterMs: 0, atMs: 0, untilMs: null }, ...faults]
}

/** The draft with another experiment. Rejected text follows its fault to a new index, and is dropped if its value changed. */
export function withExperiment({ experiment: before, rejected }: Draft, experiment: Experiment): Draft {
  const movedPath = (path: string): string =>
    before.faults.length === experiment.faults.length
      ? path
      : path.replace(
          /^faults\[(\d+)\]/,
          (_, index: string) => `faults[${experiment.faults.indexOf(before.faults[Number(index)]!)}]`,
        )
  const isGone = (path: string): boolean =>
    path.startsWith('faults[-1]') || (path.startsWith('config.') && before.protocol !== experiment.protocol)
  const kept = Object.entries(rejected).flatMap(([path, text]): [string, string][] => {
    const moved = movedPath(path)
    return isGone(moved) || valueAt(before, path) !== valueAt(experiment, moved) ? [] : [[moved, text]]
  })
  return { experiment, rejected: Object.fromEntries(kept) }
}

function valueAt(experiment: Experiment, path: string): unknown {
  const keys = path.split(/[.[\]]+/)
  return keys.reduce<unknown>((value, key) => (value as Record<string, unknown> | null)?.[key], experiment)
}
