/** Suggests what-if variations of a run. */
import { allFaults } from '../../../core/experiment/all-faults.ts'
import type { BranchChange } from '../../../core/branch/branch.ts'
import type { Experiment } from '../../../core/experiment/experiment.ts'
import type { Fault } from '../../../core/model/fault.ts'
import { nodeIds } from '../../../core/model/identity.ts'
import { commaList } from '../../../core/narrative/name-list.ts'
import type { ProtocolInfo } from '../../../core/protocol/contract.ts'
import type { CatalogueText } from '../../../core/text/catalogue-text.ts'
import type { Incident } from '../../../core/trace/incident.ts'

/** A variation of a run: its question (`story.if-…`), and the change with its time. */
export interface WhatIf {
  readonly question: 'oneMore' | 'more' | 'forEver' | 'cutOff' | 'apart' | 'dead' | 'wiped' | 'slow' | 'lossy'
  readonly nodes: CatalogueText | string
  readonly atUs: number
  readonly change: BranchChange
}

const shownMax = 4
/** The maximum number of added crashes, limited so that the node names fit into the question. */
const extraCrashesMax = 4
/** On the live driver a scheduled fault takes effect a little late. */
const toleranceMs = 300
/** The delay between the first crash and the added ones. */
const extraCrashDelayMs = 1_000

/** Variations of the run's main fault: more severe, of another kind, or on another node. */
export function suggestWhatIfs(
  experiment: Experiment,
  info: Pick<ProtocolInfo, 'faultModel' | 'leaderless'>,
  incident: Pick<Incident, 'kind' | 'atUs' | 'nodes'> | null,
): readonly WhatIf[] {
  const planned = allFaults(experiment)
  const middleMs = Math.round(experiment.durationSeconds * 500)
  const incidentMs = incident === null ? middleMs : incident.atUs / 1000
  const incidentFaults = planned.filter(
    ({ kind, atMs }) => kind === incident?.kind && Math.abs(atMs - incidentMs) < toleranceMs,
  )
  const atMs = Math.max(0, Math.floor(Math.min(incidentMs, ...incidentFaults.map((fault) => fault.atMs))) - 1)
  const later = planned.filter((fault) => fault.atMs >= atMs)
  const others = later.filter((fault) => !incidentFaults.includes(fault))
  const endMs = incidentFaults[0]?.untilMs ?? null
  const [faultyNode] = incidentFaults.length === 1 && incident?.nodes.length === 1 ? incident.nodes : []

  const suggest = (
    question: WhatIf['question'],
    faults: readonly Fault[],
    nodes: WhatIf['nodes'] = '',
  ): WhatIf => ({
    question,
    nodes,
    atUs: atMs * 1000,
    change: { faults },
  })
  const startingAt = (ms: number) => ({ atMs: ms, untilMs: null })
  const networkSuggestions = [
    suggest('slow', [
      ...later,
      { kind: 'delay', links: 'all', meanMs: 50, jitterMs: 10, ...startingAt(atMs) },
    ]),
    suggest('lossy', [...later, { kind: 'loss', links: 'all', probability: 0.1, ...startingAt(atMs) }]),
  ]
  const defaultTarget = info.leaderless === true ? nodeIds(experiment.nodes)[0]! : 'leader'
  const isSingleNode = experiment.nodes === 1
  if (faultyNode === undefined || isSingleNode) {
    const isolation = {
      kind: 'partition',
      shape: 'isolate',
      target: defaultTarget,
      ...startingAt(atMs),
    } as const
    return [
      suggest(
        'dead',
        [...later, { kind: 'crash', target: defaultTarget, ...startingAt(atMs) }],
        defaultTarget,
      ),
      ...(isSingleNode ? [] : [suggest('apart', [...later, isolation], defaultTarget)]),
      ...networkSuggestions,
    ]
  }
  const times = { atMs: incidentFaults[0]!.atMs, untilMs: endMs }
  const otherNodes = nodeIds(experiment.nodes).filter((node) => node !== faultyNode)
  const tolerated = Math.max(0, info.faultModel.toleratedFailures(experiment.nodes))
  const extraCrashNodes = otherNodes.slice(0, Math.min(tolerated, extraCrashesMax))
  const crashes = extraCrashNodes.map((target): Fault => ({
    kind: 'crash',
    target,
    ...startingAt(times.atMs + extraCrashDelayMs),
  }))
  const isCrash = incident?.kind === 'crash'
  return [
    ...(extraCrashNodes.length > 0
      ? [
          suggest(
            extraCrashNodes.length === 1 ? 'oneMore' : 'more',
            [...later, ...crashes],
            commaList(extraCrashNodes),
          ),
        ]
      : []),
    ...(isCrash && endMs !== null
      ? [
          suggest(
            'forEver',
            [...others, { kind: 'crash', target: faultyNode, ...startingAt(times.atMs) }],
            faultyNode,
          ),
        ]
      : []),
    isCrash
      ? suggest(
          'cutOff',
          [...others, { kind: 'partition', shape: 'isolate', target: faultyNode, ...times }],
          faultyNode,
        )
      : suggest('dead', [...others, { kind: 'crash', target: faultyNode, ...times }], faultyNode),
    ...(isCrash
      ? [suggest('wiped', [...others, { kind: 'wipe', target: faultyNode, ...times }], faultyNode)]
      : []),
    ...networkSuggestions,
  ].slice(0, shownMax)
}
