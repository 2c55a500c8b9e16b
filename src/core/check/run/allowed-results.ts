/** Restates a violation of linearizability that fits no pattern as the result that was returned, and those that were allowed. */
import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import { findingOf } from '../../model/results/finding.ts'
import { operationText } from '../../model/display/operation-text.ts'
import type { Verdict } from '../../model/verdict.ts'
import { literal } from '../../text/catalogue-text.ts'
import type { HistoryOperation } from '../../trace/history.ts'
import type { CheckBudget } from '../check-budget.ts'
import type { Decision } from '../linearizable/decide/decision.ts'
import { decide, type SequentialObject } from '../linearizable/sequential-object.ts'
import { operationsByKey } from '../linearizable/timed-operation.ts'
import { timeText } from '../time-text.ts'

type History = readonly HistoryOperation[]

export interface ResultSpace {
  readonly objectOf: (history: History) => SequentialObject
  /** Every result that some order of `prefix` could give to `blocked`, and possibly others. Null if they are not known. */
  readonly candidates: (prefix: History, blocked: HistoryOperation) => readonly Json[] | null
}

const candidatesMax = 50
const listedMax = 6
const stepsPerCandidate = 20_000
const valueLengthMax = 200

/**
 * A result is allowed if the history, as it was known at the first impossible return, is linearizable with it. The verdict
 * is unchanged if that cannot be decided for every candidate.
 */
export function withAllowedResults(
  verdict: Verdict,
  history: History,
  space: ResultSpace,
  budget: CheckBudget,
): Verdict {
  const blocked = history.find(({ index }) => index === verdict.witness.blocked)
  if (verdict.kind !== 'contradiction' || blocked === undefined || blocked.returnUs === null) return verdict
  const prefix = prefixUntil(history, blocked, blocked.returnUs)
  const candidates = space.candidates(prefix, blocked)
  if (candidates === null || candidates.length > candidatesMax) return verdict
  const allowed: string[] = []
  for (const value of candidates) {
    const changed = prefix.map((item) => (item === blocked ? { ...item, value } : item))
    const answer = decideHistory(space.objectOf(changed), changed, budget)
    if (answer === 'unknown') return verdict
    if (answer === 'ok') allowed.push(canonicalJson(value))
  }
  const returned = canonicalJson(blocked.value)
  if (allowed.length === 0 || allowed.includes(returned)) return verdict
  allowed.sort((a, b) => Number(a) - Number(b) || (a < b ? -1 : 1))
  return {
    ...verdict,
    ...findingOf('contradiction', 'linearizable.not-allowed', {
      who: blocked.client,
      operation: literal(abridged(operationText(blocked.operation))),
      value: literal(abridged(returned)),
      time: timeText(blocked.returnUs),
      count: allowed.length,
      allowed: literal(
        [...allowed.slice(0, listedMax).map(abridged), ...(allowed.length > listedMax ? ['…'] : [])].join(
          ', ',
        ),
      ),
    }),
  }
}

/** For the history of one object. */
export function decideHistory(
  object: SequentialObject,
  history: History,
  budget: CheckBudget,
): Decision['answer'] {
  const [operations = []] = operationsByKey(history).values()
  return decide(object, operations, budget.child(stepsPerCandidate)).answer
}

export const registerResults: ResultSpace = {
  objectOf: () => ({ kind: 'register', initial: null }),
  candidates(prefix, { operation: { f } }) {
    if (f !== 'read') return f === 'cas' ? [true, false] : null
    const written = prefix.flatMap(({ operation }): Json[] => {
      if (operation.f === 'cas') return [operation.to]
      return operation.f === 'write' ? [operation.value] : []
    })
    return [...new Set([null, ...written])]
  },
}

/** The operations on the same object, of which those that succeeded later are still pending. */
function prefixUntil(history: History, blocked: HistoryOperation, untilUs: number): HistoryOperation[] {
  const keyOf = ({ operation }: HistoryOperation): unknown => ('key' in operation ? operation.key : null)
  return history
    .filter((item) => item.callUs <= untilUs && keyOf(item) === keyOf(blocked))
    .map((item) =>
      item.outcome === 'ok' && item.returnUs! > untilUs
        ? { ...item, outcome: 'info', returnUs: null, value: null }
        : item,
    )
}

function abridged(text: string): string {
  return text.length > valueLengthMax ? `${text.slice(0, valueLengthMax)}…` : text
}
