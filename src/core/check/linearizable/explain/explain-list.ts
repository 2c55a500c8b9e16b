import { canonicalJson } from '../../../base/canonical-json.ts'
import type { Json } from '../../../base/json.ts'
import { asText } from '../models/list.ts'
import { precedes } from '../precedence.ts'
import type { ExplainContext } from './explain-context.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'

/** Returns the message for a violation on an append-only list or string, or null. */
export function explainList(context: ExplainContext, core: readonly TimedOperation[]): Finding | null {
  const reads = core.filter((op) => op.f === 'read')
  const updates = core.filter((op) => op.f !== 'read')
  const [read, other] = reads
  if (read === undefined || updates.some((op) => op.f !== 'append')) return null
  if (core.length === 1)
    return findingOf('contradiction', 'objects.list.impossible', { ...readValues(context, read) })
  if (core.length === 2 && other !== undefined) return explainTwoReads(context, read, other)
  if (core.length === 2) return explainReadAndAppend(context, read, updates[0]!)
  return core.length === 3 && updates.length === 2 ? explainWrongOrder(context, read, updates) : null
}

/** For each read in `core`, the last update that began in time and wrote the end of its result, unless `core` has it. */
export function listSources(
  { operations }: ExplainContext,
  core: readonly TimedOperation[],
): TimedOperation[] {
  const wroteEnd = ({ f, input, call }: TimedOperation, { output, return: end }: TimedOperation): boolean =>
    (f === 'append' || f === 'write') &&
    call <= end &&
    (typeof output === 'string' && typeof input === 'string'
      ? input !== '' && output.endsWith(input)
      : canonicalJson(
          f === 'append' && Array.isArray(output) ? ((output as readonly Json[]).at(-1) ?? null) : output,
        ) === canonicalJson(input))
  const sources = core.flatMap((read) => {
    const all = read.f === 'read' && read.outputKnown ? operations.filter((op) => wroteEnd(op, read)) : []
    // Of "1" and "21", the longer wrote the end of "21".
    const length = ({ input }: TimedOperation): number => canonicalJson(input).length
    return all.toSorted((a, b) => length(a) - length(b)).slice(-1)
  })
  return [...new Set(sources)].filter(({ index }) => !core.some((op) => op.index === index))
}

function readValues({ key, formatTime }: ExplainContext, read: TimedOperation): { [name: string]: string } {
  return { reader: read.processName, key, time: formatTime(read.return) }
}

function explainTwoReads(context: ExplainContext, a: TimedOperation, b: TimedOperation): Finding {
  const [short, long] = lengthOf(a) < lengthOf(b) ? [a, b] : [b, a]
  const { key, formatTime } = context
  if (textOf(long).startsWith(textOf(short)) && precedes(long, short)) {
    return findingOf('non-monotonic-read', 'objects.list.shrunk', {
      reader: short.processName,
      other: long.processName,
      key,
      time: formatTime(short.call),
      time2: formatTime(long.return),
    })
  }
  return findingOf('contradiction', 'objects.list.forked', {
    ...readValues(context, a),
    other: b.processName,
    time2: formatTime(b.return),
  })
}

function explainReadAndAppend(
  context: ExplainContext,
  read: TimedOperation,
  append: TimedOperation,
): Finding | null {
  const { key, formatTime } = context
  const values = {
    reader: read.processName,
    writer: append.processName,
    key,
    element: canonicalJson(append.input),
  }
  if (precedes(append, read))
    return findingOf('missing-element', 'objects.list.missing', {
      ...values,
      time: formatTime(read.call),
      time2: formatTime(append.return),
    })
  if (!precedes(read, append)) return null
  return findingOf('future-read', 'objects.list.early', {
    ...values,
    time: formatTime(read.return),
    time2: formatTime(append.call),
  })
}

/** Explains a read that shows two elements in a different order than they were appended. */
function explainWrongOrder(
  context: ExplainContext,
  read: TimedOperation,
  appends: readonly TimedOperation[],
): Finding | null {
  const [a, b] = appends as [TimedOperation, TimedOperation]
  const [first, second] = precedes(a, b) ? [a, b] : [b, a]
  if (!precedes(first, second)) return null
  return findingOf('wrong-order', 'objects.list.order', {
    ...readValues(context, read),
    first: canonicalJson(first.input),
    second: canonicalJson(second.input),
    time2: context.formatTime(first.return),
    time3: context.formatTime(second.call),
  })
}

/** Returns a read's result as text: a list with one line per element, a number or a record as its JSON. */
function textOf(read: TimedOperation): string {
  const { output } = read
  if (typeof output === 'string') return output
  return output === null || Array.isArray(output) ? (asText(read).output as string) : canonicalJson(output)
}

function lengthOf(read: TimedOperation): number {
  return Array.isArray(read.output) ? read.output.length : textOf(read).length
}
