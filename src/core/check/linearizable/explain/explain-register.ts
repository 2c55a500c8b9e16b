import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'
import { textFor, type CatalogueText } from '../../../text/catalogue-text.ts'
import { precedes } from '../precedence.ts'
import {
  isAcknowledgedWrite,
  valueAfter,
  valueReadBy,
  valueWrittenBy,
  writersByValue,
} from '../register/register-values.ts'
import { isLastValue, originsOf, proveStale, type RegisterFacts } from '../register/stale-reads.ts'
import type { TimedOperation } from '../timed-operation.ts'
import type { ExplainContext } from './explain-context.ts'
import { lastReturned, type KeyCounterexample } from './key-counterexample.ts'

export interface RegisterExplanation {
  /** Null if the violation matches no known pattern. */
  readonly headline: Finding | null
  /** The operations that contradict each other. */
  readonly proof: readonly TimedOperation[]
  /** The other writes of the values that they read. */
  readonly sources: readonly TimedOperation[]
  /** Set if the argument is complete with this sentence, and does not rest on the shrunk set of operations. */
  readonly conclusion?: CatalogueText
}

type Argument = Omit<RegisterExplanation, 'sources'>

/**
 * Explains a register's violation. It blames the first operation whose result is impossible, because a shrunk set may
 * end with a correct read that only contradicts a wrong one.
 */
export function explainRegister(
  context: ExplainContext,
  initial: Json,
  { operations: core, blocked, isMinimal }: KeyCounterexample,
): RegisterExplanation {
  const { operations } = context
  const facts = { operations, writers: writersByValue(operations), initial: canonicalJson(initial) }
  const culprit = blocked ?? lastReturned(core)
  const takenTwice = explainTakenTwice(context, facts, core)
  const argument = (takenTwice === null ? explainRead(context, facts, culprit, core) : null) ?? {
    proof: core,
    headline:
      takenTwice ??
      (isMinimal
        ? (explainWrongCasFailure(context, core) ?? explainOverwritten(context, core, culprit))
        : null),
  }
  return { ...argument, sources: sourcesOf(argument.proof, facts) }
}

/** Of several writes of a value that was read, the last that began in time is cited, and the last acknowledged one. */
function sourcesOf(proof: readonly TimedOperation[], { writers }: RegisterFacts): TimedOperation[] {
  const cited = new Set(proof.map(({ index }) => index))
  const sources = proof.flatMap((op) => {
    const value = valueReadBy(op)
    const all = (value === null ? [] : (writers.get(value) ?? [])).filter(({ index }) => index !== op.index)
    const begun = all.filter(({ call }) => call <= op.return)
    return [begun.findLast(isAcknowledgedWrite) ?? [], begun.at(-1) ?? []].flat()
  })
  return [...new Set(sources)].filter(({ index }) => !cited.has(index))
}

/** Explains a read, or a compare-and-set that succeeded, of a value that was stored once or never. */
function explainRead(
  context: ExplainContext,
  facts: RegisterFacts,
  reader: TimedOperation,
  core: readonly TimedOperation[],
): Argument | null {
  const { key, formatTime } = context
  const value = valueReadBy(reader)
  if (value === null) return null
  const [first] = originsOf(value, facts)
  const values = { reader: reader.processName, value, key, time: formatTime(reader.return) }
  if (first === undefined)
    return {
      headline: findingOf('unwritten-value', 'linearizable.never-written', values),
      proof: [reader],
      conclusion: textFor('linearizable.because.alone'),
    }
  if (first === null || !precedes(reader, first)) return explainStaleRead(context, facts, reader, core)
  const writing = { writer: first.processName, time2: formatTime(first.call) }
  return {
    headline: findingOf('future-read', 'linearizable.read-before-write', { ...values, ...writing }),
    proof: [reader, first],
    conclusion: textFor('linearizable.because.no-earlier-write', { value, key }),
  }
}

function explainStaleRead(
  { key, operations, formatTime, isFinalRead }: ExplainContext,
  facts: RegisterFacts,
  reader: TimedOperation,
  core: readonly TimedOperation[],
): Argument | null {
  const stale = proveStale(reader, facts, core)
  if (stale === null) return null
  const { newer, older } = stale
  const value = valueReadBy(reader)!
  const versions = { key, value, newer: valueAfter(newer)! }
  const values = {
    ...versions,
    f: reader.f,
    reader: reader.processName,
    time: formatTime(reader.call),
    time2: formatTime(newer.return),
  }
  const headline = (): Finding => {
    if (newer.f === 'read')
      return findingOf('non-monotonic-read', 'linearizable.went-back', {
        ...values,
        other: newer.processName,
      })
    const missed = { ...values, writer: newer.processName }
    const later = operations.filter((op) => valueReadBy(op) !== null && !precedes(op, reader))
    const isLast = isLastValue(operations, reader)
    if (isLast && later.some(({ index }) => isFinalRead?.(index) ?? true))
      return findingOf('lost-write', 'linearizable.lost-write', missed)
    // Only a later read of the missed value shows that its write was kept.
    return isFinalRead === null || later.some((op) => valueReadBy(op) === versions.newer)
      ? findingOf('stale-read', 'linearizable.stale-read', missed)
      : findingOf('overwritten-value', 'linearizable.stale-or-lost', missed)
  }
  return {
    headline: headline(),
    proof: [...(older === null ? [] : [older]), newer, reader],
    conclusion: textFor(
      value === facts.initial ? 'linearizable.because.initial' : 'linearizable.because.went-back',
      versions,
    ),
  }
}

/**
 * Explains a read after an operation that showed another value, without saying which value is the newer: values may
 * repeat, and their writes may overlap.
 */
function explainOverwritten(
  { key, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
  culprit: TimedOperation,
): Finding | null {
  const reader = core.find(({ index }) => index === culprit.index)
  const value = reader === undefined ? null : valueReadBy(reader)
  if (reader === undefined || value === null) return null
  const other = core.findLast((op) => precedes(op, reader) && ![null, value].includes(valueAfter(op)))
  if (other === undefined || (other.f === 'cas' && !other.outputKnown)) return null
  if (!core.every((op) => op === reader || op === other || (valueAfter(op) === value && precedes(op, other))))
    return null
  return findingOf('overwritten-value', 'linearizable.not-since', {
    reader: reader.processName,
    value,
    key,
    time: formatTime(reader.call),
    newer: valueAfter(other)!,
    other: other.processName,
    shown: valueWrittenBy(other) === null ? 'read' : 'written',
    time2: formatTime(other.return),
  })
}

/** Explains two compare-and-sets that succeeded from a value that was stored once. */
function explainTakenTwice(
  { key }: ExplainContext,
  facts: RegisterFacts,
  [a, b, ...rest]: readonly TimedOperation[],
): Finding | null {
  const value = a?.f === 'cas' && b?.f === 'cas' && rest.length === 0 ? valueReadBy(a) : null
  if (value === null || value !== valueReadBy(b!)) return null
  if (originsOf(value, facts).length !== 1) return null
  const values = { first: a!.processName, second: b!.processName, value, key }
  return findingOf('lost-update', 'linearizable.taken-twice', values)
}

/**
 * Explains a compare-and-set that failed although the rest of the counterexample shows that its expected value was
 * current.
 */
function explainWrongCasFailure(
  { key, formatTime }: ExplainContext,
  core: readonly TimedOperation[],
): Finding | null {
  const [failedCas, ...rest] = core.filter((op) => op.f === 'cas' && op.certain && op.output === false)
  if (failedCas === undefined || rest.length > 0) return null
  const value = canonicalJson((failedCas.input as readonly Json[])[0]!)
  const involvesValue = (op: TimedOperation): boolean =>
    op === failedCas || [valueAfter(op), valueReadBy(op)].includes(value)
  if (!core.every(involvesValue)) return null
  const values = {
    who: failedCas.processName,
    value,
    key,
    time: formatTime(failedCas.call),
    time2: formatTime(failedCas.return),
  }
  return findingOf('contradiction', 'linearizable.refused-wrongly', values)
}
