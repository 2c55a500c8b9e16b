import type { Json } from '../../../base/json.ts'
import { precedes } from '../precedence.ts'
import type { ExplainContext } from './explain-context.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'

/** Returns the message for a violation that matches a known pattern, or null. */
export function explainSet(context: ExplainContext, core: readonly TimedOperation[]): Finding | null {
  const { key, formatTime } = context
  const reads = core.filter((op) => op.f !== 'add')
  const [read, other] = reads
  if (read === undefined || core.length > 2 || core.some((op) => op.f === 'remove')) return null
  if (core.length === 1) {
    return findingOf('contradiction', 'linearizable.set.impossible', {
      reader: read.processName,
      key,
      time: formatTime(read.return),
    })
  }
  if (other !== undefined) return explainMissingElement(context, read, other)
  const add = core.find((op) => op.f === 'add')!
  const values = {
    reader: read.processName,
    writer: add.processName,
    key,
    element: JSON.stringify(add.input),
  }
  if (precedes(add, read)) {
    return findingOf('missing-element', 'linearizable.set.missing', {
      ...values,
      time: formatTime(read.call),
      time2: formatTime(add.return),
    })
  }
  if (!precedes(read, add)) return null
  return findingOf('future-read', 'linearizable.set.early', {
    ...values,
    time: formatTime(read.return),
    time2: formatTime(add.call),
  })
}

function explainMissingElement(
  { key, formatTime }: ExplainContext,
  a: TimedOperation,
  b: TimedOperation,
): Finding | null {
  const [before, after] = precedes(a, b) ? [a, b] : [b, a]
  const remaining = new Set((after.output as readonly Json[]).map((element) => JSON.stringify(element)))
  const missing = (before.output as readonly Json[])
    .map((element) => JSON.stringify(element))
    .find((element) => !remaining.has(element))
  if (missing === undefined || !precedes(before, after)) return null
  return findingOf('missing-element', 'linearizable.set.gone', {
    reader: after.processName,
    other: before.processName,
    key,
    element: missing,
    time: formatTime(after.call),
    time2: formatTime(before.return),
  })
}
