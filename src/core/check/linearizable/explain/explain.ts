import type { Json } from '../../../base/json.ts'
import { callUserFunction, CustomModelError } from '../custom-model.ts'
import { textFor, type CatalogueText } from '../../../text/catalogue-text.ts'
import type { KeyCounterexample } from './key-counterexample.ts'
import { explainBlocked } from './explain-blocked.ts'
import { explainList, listSources } from './explain-list.ts'
import { explainMutex } from './explain-mutex.ts'
import { explainQueue, queueSources } from './explain-queue.ts'
import { explainRegister, type RegisterExplanation } from './explain-register.ts'
import { explainSet } from './explain-set.ts'
import type { ExplainContext } from './explain-context.ts'
import type { SequentialObject } from '../sequential-object.ts'
import type { ConflictCore } from './shrink.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'

export interface Explanation {
  readonly headline: Finding
  /** A sentence for each operation of the counterexample, followed by the contradiction. */
  readonly reasons: readonly CatalogueText[]
  /** The operations of the counterexample, in call order. */
  readonly operations: readonly TimedOperation[]
  /** Those among them that are there only because they wrote a value that another one read. */
  readonly sources: readonly TimedOperation[]
}

/** Explains a counterexample in text. */
export function explain(
  object: SequentialObject,
  context: ExplainContext,
  counterexample: KeyCounterexample,
): Explanation {
  const { operations: core, order, blocked } = counterexample
  const found: RegisterExplanation =
    object.kind === 'register'
      ? explainRegister(context, object.initial, counterexample)
      : {
          headline: patternHeadline(object, context, core),
          proof: core,
          sources: sourcesOf(object, context, core),
        }
  const { proof, sources, conclusion } = found
  const operations = [...proof, ...sources].sort((a, b) => a.call - b.call || a.index - b.index)
  const headline = found.headline ?? genericHeadline(context, operations)
  const steps = operations
    .slice(0, stepsReportedMax)
    .map((op) => describeStep(op, context, customDescription(object, op)))
  if (conclusion !== undefined) return { headline, reasons: [...steps, conclusion], operations, sources }
  // An operation that is impossible by itself needs no order to show it.
  const showsOrder = object.kind === 'register' && core.length > 1 && order !== null && blocked !== null
  const reasons = [
    ...steps,
    explainConclusion(headline, context, counterexample, operations.length),
    ...(showsOrder ? explainBlocked(context, object.initial, order, blocked) : []),
  ]
  return { headline, reasons, operations, sources }
}

function genericHeadline(
  { key, formatTime }: ExplainContext,
  operations: readonly TimedOperation[],
): Finding {
  const [op, ...others] = operations
  return op !== undefined && others.length === 0
    ? findingOf('contradiction', 'linearizable.no-order.alone', {
        who: op.processName,
        key,
        time: formatTime(op.return),
      })
    : findingOf('contradiction', 'linearizable.no-order', { count: operations.length, key })
}

/** The maximum number of operations that are listed individually. */
const stepsReportedMax = 30

function sourcesOf(
  { kind }: SequentialObject,
  context: ExplainContext,
  core: readonly TimedOperation[],
): TimedOperation[] {
  if (kind === 'list' || kind === 'append') return listSources(context, core)
  return kind === 'queue' || kind === 'stack' ? queueSources(context, core) : []
}

function patternHeadline(
  object: SequentialObject,
  context: ExplainContext,
  operations: readonly TimedOperation[],
): Finding | null {
  if (object.kind === 'set') return explainSet(context, operations)
  if (object.kind === 'mutex')
    return operations.some(({ f }) => f === 'try-acquire') ? null : explainMutex(context, operations)
  if (object.kind === 'list' || object.kind === 'append') return explainList(context, operations)
  return object.kind === 'queue' ? explainQueue(context, operations) : null
}

/** Returns the message that says why no order of the `count` listed operations is valid. */
function explainConclusion(
  { kind }: Finding,
  context: ExplainContext,
  { operations, isMinimal, since }: ConflictCore,
  count: number,
): CatalogueText {
  if (kind === 'mutual-exclusion') return textFor('objects.mutex.because')
  if (isMinimal && count > operations.length) return textFor('linearizable.because.listed', { count })
  if (since !== undefined && isMinimal) {
    const messageKey = since === -Infinity ? 'linearizable.because.from-start' : 'linearizable.because.since'
    return textFor(messageKey, { count, key: context.key, since: context.formatTime(since) })
  }
  if (!isMinimal) return textFor('linearizable.because.large', { count })
  if (count === 1) return textFor('linearizable.because.alone')
  return textFor('linearizable.because.none', { count })
}

/** Returns one line with the process, the operation and its interval. */
function describeStep(
  op: TimedOperation,
  { formatTime }: ExplainContext,
  text: string | null,
): CatalogueText {
  const times = { who: op.processName, call: formatTime(op.call), return: formatTime(op.return) }
  const values = text === null ? { ...times, ...detailsOf(op) } : { ...times, text }
  const messageKey = `linearizable.step.${text === null ? verbOf(op) : 'described'}`
  return textFor(op.certain ? messageKey : `${messageKey}.open`, values)
}

/** Returns the description of the operation by a user's model, or null if there is none. */
function customDescription(object: SequentialObject, { index }: TimedOperation): string | null {
  if (object.kind !== 'custom' || object.model.describe === undefined) return null
  const text: unknown = callUserFunction('describe', index, () =>
    object.model.describe?.(object.operation(index), null),
  )
  if (typeof text !== 'string') throw new CustomModelError('describe', index, 'it did not return a string')
  return text
}

function verbOf(op: TimedOperation): string {
  if (op.f === 'cas') return op.certain && op.output === false ? 'cas-failed' : 'cas'
  if (isRead(op)) return isLong(op.output) ? 'read-set' : 'read'
  if (op.f === 'write' || op.f === 'add') return op.f
  return isInformative(op) ? 'answered' : 'other'
}

function detailsOf(op: TimedOperation): { [messageKey: string]: string | number } {
  if (op.f === 'cas') {
    const [from, to] = op.input as readonly Json[]
    return { from: JSON.stringify(from), to: JSON.stringify(to) }
  }
  if (isRead(op) && isLong(op.output)) return { count: op.output.length }
  if (isRead(op)) return { value: JSON.stringify(op.output) }
  const value = JSON.stringify(op.input)
  const f = op.input === null ? op.f : `${op.f} ${value}`
  return { f, value, answer: JSON.stringify(op.output) }
}

function isRead({ f }: TimedOperation): boolean {
  return f === 'read' || f === 'read-set'
}

/** A longer list is described only by its number of elements. */
const listLengthMax = 60

function isLong(result: Json): result is readonly Json[] {
  return Array.isArray(result) && JSON.stringify(result).length > listLengthMax
}

/** Whether the operation's result carries information. */
function isInformative({ f, certain, outputKnown, output }: TimedOperation): boolean {
  return certain && outputKnown && (output !== null || f === 'pop' || f === 'dequeue')
}
