import { canonicalJson } from '../../base/canonical-json.ts'
import { homeOf } from '../../model/identity.ts'
import { operationText } from '../../model/display/operation-text.ts'
import { literal, textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import { noWitness, type Verdict } from '../../model/verdict.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import { withEvents } from '../workload/workload-check.ts'
import {
  overloadedVerdict,
  isDelayedByOverload,
  unknownVerdict,
  type MaelstromInput,
} from './maelstrom-input.ts'
import { undecided } from '../../model/results/finding.ts'

/**
 * Maelstrom's availability check, plus Jepsen's rule that every kind of operation must succeed at least once: a program
 * that rejects every update would satisfy any consistency model. Likewise, every node must serve at least one request.
 */
export function checkOkFraction(input: MaelstromInput): Verdict {
  const { workload, okFractionMin } = input
  // A rewind is local to the client and sends no request.
  const history = input.history.filter(({ operation }) => !('rewind' in operation))
  // Maelstrom counts the errors "key does not exist" and "precondition failed" as failures; here they are results.
  const isOk = ({ outcome, operation: { f }, value }: HistoryOperation): boolean =>
    outcome === 'ok' &&
    !(workload === 'kv' && (f === 'cas' ? value === false : f === 'read' && value === null))
  const failed = history.filter((op) => !isOk(op))
  const count = history.length
  const ok = count - failed.length
  const okFraction = count === 0 ? 1 : ok / count
  const data = { ok, count, okFraction }
  const check = 'ok-fraction'
  if (okFraction < okFractionMin) {
    const definite = failed.filter((op) => !isDelayedByOverload(op, input))
    const first = definite[0] ?? failed[0]!
    const values = { ok, count, percent: Number((100 * okFractionMin).toFixed(4)) }
    const reasons = [describeFailure(first), ...(workload === 'kv' ? [textFor('ok-fraction.results')] : [])]
    const witness = { events: [], operations: [first.index], reasons, data }
    const lowVerdict: Verdict = {
      check,
      answer: 'illegal',
      kind: 'unavailability',
      sentence: textFor('ok-fraction.low', values),
      witness,
    }
    return (count - definite.length) / count < okFractionMin
      ? withEvents(lowVerdict, history)
      : overloadedVerdict(lowVerdict)
  }
  const answered = new Set(history.flatMap(({ outcome, operation }) => (outcome === 'ok' ? operation.f : [])))
  const neverSucceeded = history.find(({ operation }) => !answered.has(operation.f))
  if (neverSucceeded !== undefined)
    return unknownVerdict(
      check,
      undecided('incomplete-history', 'ok-fraction.never', { f: neverSucceeded.operation.f }),
      [describeFailure(neverSucceeded)],
      data,
    )
  const dead = findDeadNodes(history, input)
  if (dead.size > 0) {
    const reason = undecided('incomplete-history', 'ok-fraction.deadNodes', {
      nodes: [...dead.keys()].join(', '),
    })
    return unknownVerdict(check, reason, [describeFailure([...dead.values()][0]!)], data)
  }
  const message = textFor(workload === 'kv' ? 'ok-fraction.okResults' : 'ok-fraction.ok', { ok, count })
  return { check, answer: 'ok', sentence: message, witness: { ...noWitness, data } }
}

/**
 * The nodes that served no request although they were asked while no fault was active, each with the first such request.
 * In lin-kv, a follower may refuse all requests as temporarily unavailable.
 */
function findDeadNodes(
  history: readonly HistoryOperation[],
  input: MaelstromInput,
): Map<string, HistoryOperation> {
  const { nodes, monitor, workload, timeoutUs } = input
  const showsNodeAlive = ({ outcome, reason }: HistoryOperation): boolean =>
    outcome === 'ok' || (workload === 'kv' && reason?.startsWith('error 11 ') === true)
  const alive = new Set(history.filter(showsNodeAlive).map(({ client }) => homeOf(client, nodes)))
  const dead = new Map<string, HistoryOperation>()
  for (const op of history) {
    const node = homeOf(op.client, nodes)
    if (alive.has(node) || dead.has(node)) continue
    if (!monitor.isFaulty(op.callUs, op.returnUs ?? op.callUs + timeoutUs)) dead.set(node, op)
  }
  return dead
}

function describeFailure({ client, operation, outcome, reason, value }: HistoryOperation): CatalogueText {
  const result = literal(outcome === 'ok' ? canonicalJson(value) : (reason ?? outcome))
  return textFor('ok-fraction.first', { client, operation: operationText(operation), result })
}
