/**
 * The checks of the broadcast workload, as defined by Hadzilacos and Toueg, "A Modular Approach to Fault-Tolerant
 * Broadcasts and Related Problems" (1994). Nodes recover, so every node counts as correct and each property is uniform.
 * The exception is agreement while nodes stay down: it then concerns only the others.
 */
import { toleratedFailures, type BroadcastCheck, type Manifest } from '../../code/manifest.ts'
import type { NodeId } from '../../model/identity.ts'
import type { Violation } from '../../model/verdict.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { ClusterContext, InvariantFold } from '../../trace/invariant.ts'
import { BroadcastRecorder, type BroadcastEvent, type BroadcastHistory } from './code-broadcast-history.ts'
import { undecided } from '../../model/results/finding.ts'

/** A violation, or else the number of cases that could have been one. Without such a case the answer is unknown. */
export type BroadcastResult = Violation | number

/** Whether the protocol claims to serve while these nodes are crashed. */
type MayStayDown = (nodes: readonly NodeId[]) => boolean

export const broadcastCheckers: {
  readonly [check in BroadcastCheck]: (
    history: BroadcastHistory,
    recoveryUs: number,
    mayStayDown?: MayStayDown,
  ) => BroadcastResult
} = {
  'broadcast-integrity': checkIntegrity,
  'fifo-order': (history) => checkPrecedence(history, []),
  'causal-order': (history) => checkPrecedence(history, history.deliveries),
  'total-order': checkTotalOrder,
  'broadcast-validity': (history, recoveryUs) =>
    checkDeliveredEverywhere(history, history.acknowledgements, recoveryUs, 'broadcast.acknowledgedOnly'),
  'broadcast-agreement': (history, recoveryUs, mayStayDown = () => false) =>
    survivorsDisagreement(history, recoveryUs, mayStayDown) ??
    checkDeliveredEverywhere(history, history.deliveries, recoveryUs, 'broadcast.deliveredOnly'),
}

const recorders = new WeakMap<ClusterContext, BroadcastRecorder>()

export function broadcastFold(
  check: BroadcastCheck,
  manifest: Manifest,
  context: ClusterContext,
): InvariantFold {
  const recorder = recorders.getOrInsertComputed(context, () => new BroadcastRecorder(context.nodes))
  const { recoveryMs, neverFail = [] } = manifest
  const mayStayDown: MayStayDown = (down) =>
    down.length <= toleratedFailures(manifest, context.nodes.length) &&
    !down.some((node) => neverFail.includes(node))
  let count = 0
  return {
    observe(event) {
      recorder.observe(event)
      return null
    },
    end() {
      const result = broadcastCheckers[check](recorder.history, 1_000 * (recoveryMs ?? Infinity), mayStayDown)
      if (typeof result !== 'number') return result
      count = result
      return null
    },
    conclusion: () =>
      count === 0
        ? undecided('incomplete-history', `broadcast.unknown.${check}`)
        : { answer: 'ok', sentence: textFor(`broadcast.ok.${check}`, { count }) },
  }
}

/** A node delivers a message at most once, and only if it was broadcast. */
function checkIntegrity({ deliveries, invoked, reinvoked }: BroadcastHistory): BroadcastResult {
  const seen = new Map<string, BroadcastEvent>()
  for (const delivery of deliveries) {
    const { node, value, seq } = delivery
    if ((invoked.get(value) ?? Infinity) > seq)
      return violation('broadcast.created', { node, value }, [delivery])
    const first = seen.get(`${node} ${value}`)
    if (first !== undefined && !reinvoked.has(value))
      return violation('broadcast.duplicated', { node, value }, [first, delivery])
    seen.set(`${node} ${value}`, delivery)
  }
  return deliveries.length
}

/**
 * No node delivers a message before those that its sender had broadcast earlier, or had among `alsoPreceding`. These
 * direct predecessors suffice for causal order, by induction over a chain of them. A request that was neither
 * acknowledged nor delivered precedes nothing, since a crash may have erased it.
 */
function checkPrecedence(
  history: BroadcastHistory,
  alsoPreceding: readonly BroadcastEvent[],
): BroadcastResult {
  const effective = new Set([...history.acknowledgements, ...history.deliveries].map(({ value }) => value))
  const broadcasts = new Set(history.broadcasts.filter(({ value }) => effective.has(value)))
  const events = [...broadcasts, ...alsoPreceding].sort((a, b) => a.seq - b.seq)
  let count = 0
  let earliest: Violation | null = null
  let earliestSeq = Infinity
  for (const [node, delivered] of firstDeliveries(history)) {
    const position = ({ value }: BroadcastEvent): number => delivered.get(value)?.seq ?? Infinity
    /** For each sender, the predecessor of its next message that `node` delivers last. */
    const latest = new Map<NodeId, BroadcastEvent>()
    for (const event of events) {
      const before = latest.get(event.node)
      if (before === undefined || position(event) > position(before)) latest.set(event.node, event)
      const delivery = delivered.get(event.value)
      if (before === undefined || delivery === undefined || !broadcasts.has(event)) continue
      count++
      if (position(before) <= delivery.seq || delivery.seq >= earliestSeq) continue
      const key = broadcasts.has(before) ? 'broadcast.beforeBroadcast' : 'broadcast.beforeDelivered'
      const values = { node, value: event.value, sender: event.node, earlier: before.value }
      earliest = violation(key, values, [before, event, delivery])
      earliestSeq = delivery.seq
    }
  }
  return earliest ?? count
}

/** Two nodes that both deliver two messages deliver them in the same order. */
function checkTotalOrder(history: BroadcastHistory): BroadcastResult {
  const orders = [...firstDeliveries(history).values()]
  // A single node cannot disagree with itself.
  if (orders.length === 1) return Math.max(0, orders[0]!.size - 1)
  let count = 0
  let earliest: Violation | null = null
  for (const [index, one] of orders.entries())
    for (const other of orders.slice(index + 1)) {
      const common = [...one.values()].filter(({ value }) => other.has(value))
      for (const [i, second] of common.slice(1).entries()) {
        const first = common[i]!
        const [otherFirst, otherSecond] = [other.get(first.value)!, other.get(second.value)!]
        count++
        if (otherFirst.seq < otherSecond.seq) continue
        if (earliest !== null && Math.max(...earliest.events) <= Math.max(second.seq, otherFirst.seq))
          continue
        const values = { node: first.node, other: otherFirst.node, first: first.value, second: second.value }
        earliest = violation('broadcast.disordered', values, [first, second, otherSecond, otherFirst])
      }
    }
  return earliest ?? count
}

/** Every node delivers the message of each of `causes`, if `recoveryUs` without faults have passed since. */
function checkDeliveredEverywhere(
  history: BroadcastHistory,
  causes: readonly BroadcastEvent[],
  recoveryUs: number,
  key: string,
): BroadcastResult {
  const { quietSinceUs, endUs } = history
  const deadlineOf = ({ timeUs }: BroadcastEvent): number =>
    Math.max(timeUs, quietSinceUs ?? Infinity) + recoveryUs
  const due = causes.filter((cause) => deadlineOf(cause) <= endUs)
  const orders = firstDeliveries(history)
  for (const cause of due)
    for (const [other, delivered] of orders)
      if (!delivered.has(cause.value))
        return {
          sentence: textFor(key, { node: cause.node, value: cause.value, other, ms: recoveryUs / 1_000 }),
          events: [cause.seq],
          omission: { node: other, deadlineUs: deadlineOf(cause) },
        }
  return new Set(due.map(({ value }) => value)).size
}

/**
 * Agreement among correct nodes. The others cannot tell whether a crashed node will return, so they must not wait for it.
 * A message that only a crashed node delivered obliges nobody: that would be uniform agreement.
 */
function survivorsDisagreement(
  history: BroadcastHistory,
  recoveryUs: number,
  mayStayDown: MayStayDown,
): Violation | null {
  const orders = firstDeliveries(history)
  for (const { crashes, fromUs, untilUs } of history.outages) {
    const down = [...crashes.keys()]
    if (fromUs + recoveryUs > untilUs || !mayStayDown(down)) continue
    const survivors = history.nodes.filter((node) => !crashes.has(node))
    for (const { node, value, seq, timeUs } of history.deliveries) {
      if (crashes.has(node) || timeUs + recoveryUs > untilUs) continue
      const other = survivors.find((id) => (orders.get(id)!.get(value)?.timeUs ?? Infinity) > untilUs)
      if (other === undefined) continue
      const values = { node, value, other, down: down.join(', '), ms: recoveryUs / 1_000 }
      return {
        sentence: textFor('broadcast.notRelayed', values),
        events: [seq, ...crashes.values()],
        omission: { node: other, deadlineUs: Math.max(fromUs, timeUs) + recoveryUs },
      }
    }
  }
  return null
}

/** Each node's first delivery of each message, in order. A second delivery violates integrity, not an order. */
function firstDeliveries({ nodes, deliveries }: BroadcastHistory): Map<NodeId, Map<number, BroadcastEvent>> {
  const orders = new Map(nodes.map((node) => [node, new Map<number, BroadcastEvent>()]))
  for (const delivery of deliveries) {
    const order = orders.get(delivery.node)
    if (order?.has(delivery.value) === false) order.set(delivery.value, delivery)
  }
  return orders
}

/** A violation of safety, which happens with the last of its events. */
function violation(
  key: string,
  values: CatalogueText['values'],
  events: readonly BroadcastEvent[],
): Violation {
  return {
    sentence: textFor(key, values),
    events: events.map(({ seq }) => seq),
    atUs: Math.max(...events.map(({ timeUs }) => timeUs)),
  }
}
