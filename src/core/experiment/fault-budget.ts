import { beyondOf } from '../fault/beyond.ts'
import { kindOfFault } from '../fault/kinds/index.ts'
import { isSelector } from '../fault/selector.ts'
import type { Fault, FaultAction, Selector } from '../model/fault.ts'
import { nodeIds, type NodeId } from '../model/identity.ts'
import { sentence, type Sentence } from '../model/sentence.ts'
import { completeConfig, type Card } from '../protocol/contract.ts'
import type { Experiment } from './experiment.ts'

/** What a schedule may cost, known before it runs. */
export interface FaultBudget {
  /** `served`: clients are served all the time, but for a change of the lead; `waits`: service may stop, promises hold; `beyond`: nothing is promised. */
  readonly kind: 'served' | 'waits' | 'beyond'
  readonly reason: Sentence
}

/** Nodes that are gone at one moment: by name as far as the schedule says it. */
interface Gone {
  readonly named: ReadonlySet<NodeId>
  readonly others: number
}

type Planned = Pick<Experiment, 'nodes' | 'config' | 'faults'>

/** Holds a schedule against the protocol's quorum rule. */
export function faultBudget(planned: Planned, card: Card): FaultBudget {
  const { faults, nodes: count } = planned
  const beyond = faults.find(({ kind }) => beyondOf(card).includes(kind))
  if (beyond !== undefined) {
    const values = { kind: `fault.kind.${beyond.kind}`, protocol: card.title }
    return { kind: 'beyond', reason: sentence('label.beyondDetail', values) }
  }
  const worst = faults
    .map(({ atMs }) => ({ atMs, gone: goneAt(faults, atMs, nodeIds(count)) }))
    .find(({ gone }) => !isServedWithout(gone, planned, card))
  const tolerated = Math.max(0, card.faultModel.toleratedFailures(count))
  const values = { nodes: count, tolerated, protocol: card.title }
  if (worst === undefined) return { kind: 'served', reason: sentence('budget.served', values) }
  const gone = worst.gone.named.size + worst.gone.others
  const seconds = (worst.atMs / 1000).toFixed(1)
  return {
    kind: 'waits',
    reason: sentence('budget.waits', { ...values, gone: Math.min(gone, count), seconds }),
  }
}

function isServedWithout({ named, others }: Gone, { nodes, config }: Planned, card: Card): boolean {
  const { faultModel, configFields } = card
  const cluster = { nodes: nodeIds(nodes), config: completeConfig(configFields, config) }
  const isServed = others > 0 ? undefined : faultModel.servesWithout?.([...named], cluster)
  return isServed ?? named.size + others <= faultModel.toleratedFailures(nodes)
}

function goneAt(faults: readonly Fault[], atMs: number, nodes: readonly NodeId[]): Gone {
  const named = new Set<NodeId>()
  let others = 0
  for (const fault of faults) {
    const { absence } = kindOfFault(fault.kind)
    const untilMs = absence === 'for good' ? Infinity : (fault.untilMs ?? Infinity)
    if (fault.atMs > atMs || untilMs <= atMs) continue
    if (absence !== undefined && 'target' in fault && fault.target !== undefined)
      for (const node of struck(fault.target, nodes))
        if (node !== null) named.add(node)
        else others++
    if (fault.kind === 'partition') others += cutOffBy(fault, nodes)
  }
  return { named, others }
}

/** Whom a selector means, as far as that is known: null stands for somebody. */
function struck(target: string, nodes: readonly NodeId[]): readonly (NodeId | null)[] {
  if (!isSelector(target)) return [target]
  const some = (count: number): null[] => Array.from({ length: count }, () => null)
  const counts: { readonly [selector in Selector]?: number } = {
    minority: Math.floor((nodes.length - 1) / 2),
    majority: Math.floor(nodes.length / 2) + 1,
  }
  return target === 'all' ? nodes : some(counts[target] ?? 1)
}

/** Those outside of the largest side. In a bridge and a ring everybody hears a majority. */
function cutOffBy(fault: FaultAction & { kind: 'partition' }, nodes: readonly NodeId[]): number {
  const { shape, groups = [] } = fault
  if (shape === 'bridge' || shape === 'ring') return 0
  if (shape === 'halves') return Math.floor((nodes.length - 1) / 2)
  return shape === 'groups' ? nodes.length - Math.max(1, ...groups.map((group) => group.length)) : 1
}
