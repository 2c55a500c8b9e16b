import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import { textFor, type CatalogueText } from '../../../text/catalogue-text.ts'
import { registerModel } from '../models/register.ts'
import type { ExplainContext } from './explain-context.ts'
import type { TimedOperation } from '../timed-operation.ts'

/**
 * For a register, explains where the longest order ends and why no pending operation can extend it. `order` covers
 * everything that returned before the blocked operation.
 */
export function explainBlocked(
  { key, operations, formatTime }: ExplainContext,
  initial: Json,
  order: readonly TimedOperation[],
  blocked: TimedOperation,
): CatalogueText[] {
  const wanted = canonicalJson(blocked.f === 'cas' ? (blocked.input as readonly Json[])[0]! : blocked.output)
  const held = lastValue(initial, order)
  const values = { who: blocked.processName, key, wanted, held }
  const isFailedCas = blocked.f === 'cas' && blocked.output === false
  const messageKey = isFailedCas ? 'linearizable.blocked.refused' : 'linearizable.blocked.saw'
  const summary = textFor(messageKey, { ...values, count: order.length, time: formatTime(blocked.return) })
  const placed = new Set(order.map((op) => op.index))
  const pending = operations.filter(
    (op) => op !== blocked && op.call <= blocked.return && op.f !== 'read' && !placed.has(op.index),
  )
  return [
    summary,
    ...pending.flatMap((op) => explainCandidate(op, values, isFailedCas)).slice(-candidatesReportedMax),
  ]
}

/** Only the last few candidates are reported, because earlier indeterminate ones are rarely relevant. */
const candidatesReportedMax = 6

function lastValue(initial: Json, order: readonly TimedOperation[]): string {
  const model = registerModel(initial)
  let state = model.initial
  let value = initial
  for (const op of order) {
    const next = model.move(op).apply(state)
    if (next === undefined || next === state) continue
    state = next
    value = op.f === 'cas' ? (op.input as readonly Json[])[1]! : op.input
  }
  return canonicalJson(value)
}

/**
 * Explains a pending compare-and-set that would have produced a suitable value but did not find its expected value.
 * Other pending operations need no explanation, because they write an unsuitable value.
 */
function explainCandidate(
  op: TimedOperation,
  {
    held,
    wanted,
    ...values
  }: { readonly held: string; readonly wanted: string; readonly who: string; readonly key: string },
  isFailedCas: boolean,
): CatalogueText[] {
  if (op.f !== 'cas') return []
  const [from, to] = (op.input as readonly [Json, Json]).map((value) => canonicalJson(value))
  if (from === held || (to === wanted) === isFailedCas) return []
  const casValues = { ...values, held, other: op.processName, from: from!, to: to! }
  return [textFor('linearizable.candidate.idle-swap', casValues)]
}
