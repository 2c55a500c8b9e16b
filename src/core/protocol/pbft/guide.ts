/** PBFT on the board: what the honest replicas hold, which none of them can see. */
import type { Fact } from '../../model/display/guide.ts'
import type { NodeId } from '../../model/identity.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { type FaultyNodes, type Guide, type Observer } from '../_parts/guide.ts'
import { lies } from './lies.ts'
import type { PrePrepare, RequestOrNull } from './messages.ts'
import { rulesOf } from './mutants.ts'
import { ordersText, requestText } from './paraphrase.ts'
import { questions, reasons, rewordedBy, type PbftReason } from './reasons.ts'
import type { PbftState } from './state.ts'

export const guide: Guide<PbftState, PbftReason> = {
  area: 'pbft',
  reasons,
  rewordedBy,
  questions,
  operandText(name, operand) {
    if (name === 'request') return requestText(operand as RequestOrNull)
    return name === 'orders' ? ordersText(operand as readonly PrePrepare[]) : undefined
  },
  createObserver,
  phases: ['PrePrepare', 'Prepare', 'Commit', 'Response', 'ViewChange', 'NewView', 'Checkpoint', 'Status'],
  lies,
}

/** The request that a replica holds at a sequence number. */
interface Held {
  readonly node: NodeId
  readonly order: PrePrepare
}

function createObserver(): Observer<PbftState> {
  /** These outlast a restart and a checkpoint, and a later view that replaces the request. */
  const executed = new Map<string, Held>()
  const prepared = new Map<string, Held>()
  return {
    observe({ self: node, durable, volatile }) {
      for (const [seq, entry] of durable.log) {
        const order = entry.prepared?.prePrepare
        if (order === undefined) continue
        prepared.set(`${node} ${seq} ${order.view}`, { node, order })
        if (seq <= volatile.executed && !executed.has(`${node} ${seq}`))
          executed.set(`${node} ${seq}`, { node, order })
      }
    },
    facts(nodes, _, faulty) {
      const ofHonest = (all: Iterable<Held>): Held[] =>
        [...all].filter(({ node }) => !faulty.liars.includes(node))
      const diverged = disagreement('diverged', 'bad', ofHonest(executed.values()))
      return [
        ...faultFacts(nodes, faulty),
        ...(diverged.length > 0
          ? diverged
          : disagreement('twoStories', 'warning', ofHonest(acceptedBy(nodes)))),
        ...fixedFacts(nodes[0]!, ofHonest(prepared.values()), faulty),
      ]
    },
  }
}

function faultFacts(nodes: readonly PbftState[], { liars, down }: FaultyNodes): Fact[] {
  const { faults, quorum } = nodes[0]!
  const values = {
    faults,
    quorum,
    total: nodes.length,
    liars: liars.length,
    running: nodes.length - down.length,
  }
  const fact = (id: string): Fact => {
    return { id, nodes: [], tone: 'warning', text: textFor(`fact.pbft.${id}`, values), rules: [] }
  }
  return [
    ...(liars.length > faults ? [fact('tooManyLiars')] : []),
    ...(values.running < quorum ? [fact('noQuorum')] : []),
  ]
}

/** The pre-prepares that the replicas have accepted in the latest view. */
function acceptedBy(nodes: readonly PbftState[]): Held[] {
  const view = Math.max(...nodes.map(({ durable }) => durable.view))
  return nodes.flatMap(({ self: node, durable }) =>
    [...durable.log.values()].flatMap(({ accepted }) =>
      accepted?.view === view ? { node, order: accepted } : [],
    ),
  )
}

/** The first two replicas that hold different requests at one sequence number. */
function disagreement(id: string, tone: Fact['tone'], all: readonly Held[]): Fact[] {
  for (const { node, order } of all) {
    const other = all.find((held) => held.order.seq === order.seq && held.order.digest !== order.digest)
    if (other === undefined) continue
    const text = textFor(`fact.pbft.${id}`, {
      seq: order.seq,
      node,
      request: requestText(order.request),
      other: other.node,
      otherRequest: requestText(other.order.request),
    })
    return [{ id, nodes: [node, other.node], tone, text, rules: [] }]
  }
  return []
}

/**
 * The paper's predicate `committed` (section 4.2): so many honest replicas are prepared that every quorum has one of
 * them. Those that the learner could still turn into liars are not counted.
 */
function fixedFacts(state: PbftState, prepared: readonly Held[], { liars }: FaultyNodes): Fact[] {
  const { nodes, faults, quorum } = state
  if (liars.length > faults || state.rules !== rulesOf(null)) return []
  const needed = nodes.length - quorum + 1 + (faults - liars.length)
  for (const { order } of prepared.toSorted((a, b) => b.order.seq - a.order.seq)) {
    const holders = prepared
      .filter((held) => held.order.seq === order.seq && held.order.view === order.view)
      .map(({ node }) => node)
      .sort()
    if (holders.length < needed) continue
    const values = { seq: order.seq, request: requestText(order.request) }
    return [
      { id: 'fixed', nodes: holders, tone: 'good', text: textFor('fact.pbft.fixed', values), rules: [] },
    ]
  }
  return []
}
