import { canonicalJson } from '../../../base/canonical-json.ts'
import { precedes } from '../precedence.ts'
import type { ExplainContext } from './explain-context.ts'
import type { TimedOperation } from '../timed-operation.ts'
import { findingOf, type Finding } from '../../../model/results/finding.ts'

/** Returns the message for a violation on a queue, or null. */
export function explainQueue(context: ExplainContext, core: readonly TimedOperation[]): Finding | null {
  const { key, formatTime } = context
  const enqueues = core.filter((op) => op.f === 'enqueue')
  const dequeues = core.filter((op) => op.f === 'dequeue')
  const [dequeue, second] = dequeues
  if (dequeue === undefined || dequeues.some((op) => !op.outputKnown)) return null
  const empty = dequeues.find((op) => op.output === null)
  if (empty !== undefined) {
    const elements = enqueues.map(({ input }) => canonicalJson(input)).join(', ')
    const values = {
      who: empty.processName,
      key,
      time: formatTime(empty.call),
      time2: formatTime(empty.return),
      elements,
    }
    return enqueues.length === 0 ? null : findingOf('missing-element', 'objects.queue.not-empty', values)
  }
  const values = {
    who: dequeue.processName,
    key,
    element: canonicalJson(dequeue.output),
    time: formatTime(dequeue.return),
  }
  if (core.length === 1) return findingOf('unwritten-value', 'objects.queue.from-nowhere', values)
  if (second !== undefined && canonicalJson(second.output) === values.element && enqueues.length < 2)
    return findingOf('duplicate-element', 'objects.queue.twice', {
      ...values,
      other: second.processName,
      time2: formatTime(second.return),
    })
  const [enqueue] = enqueues
  // Two dequeues may conflict without an enqueue, if the initial elements came out in the wrong order.
  if (core.length === 2 && enqueue !== undefined && precedes(dequeue, enqueue))
    return findingOf('future-read', 'objects.queue.early', {
      ...values,
      other: enqueue.processName,
      time2: formatTime(enqueue.call),
    })
  return explainFifoViolation(context, enqueues, dequeues)
}

/** The operations that inserted the elements which `core` removes, unless it has one for that element. */
export function queueSources(
  { operations }: ExplainContext,
  core: readonly TimedOperation[],
): TimedOperation[] {
  const inserts = ({ f, input }: TimedOperation, { output }: TimedOperation): boolean =>
    (f === 'enqueue' || f === 'push') && canonicalJson(input) === canonicalJson(output)
  const removals = core.filter(({ f, output }) => (f === 'dequeue' || f === 'pop') && output !== null)
  const sources = removals.flatMap((removal) =>
    core.some((op) => inserts(op, removal))
      ? []
      : (operations.findLast((op) => op.call <= removal.return && inserts(op, removal)) ?? []),
  )
  return [...new Set(sources)]
}

/** Explains an element that was dequeued before one that had been enqueued earlier. */
function explainFifoViolation(
  { key, formatTime }: ExplainContext,
  enqueues: readonly TimedOperation[],
  dequeues: readonly TimedOperation[],
): Finding | null {
  const dequeueOf = ({ input }: TimedOperation): TimedOperation | undefined =>
    dequeues.find((op) => canonicalJson(op.output) === canonicalJson(input))
  const [a, b] = enqueues
  if (a === undefined || b === undefined || enqueues.length > 2) return null
  const [first, later] = precedes(a, b) ? [a, b] : [b, a]
  const dequeue = dequeueOf(later)
  if (!precedes(first, later) || dequeue === undefined) return null
  const values = {
    key,
    first: canonicalJson(first.input),
    later: canonicalJson(later.input),
    time: formatTime(first.return),
    time2: formatTime(later.call),
    who: dequeue.processName,
    time3: formatTime(dequeue.return),
  }
  const firstDequeue = dequeueOf(first)
  if (firstDequeue === undefined) return findingOf('lost-message', 'objects.queue.lost', values)
  return findingOf('wrong-order', 'objects.queue.overtaken', {
    ...values,
    other: firstDequeue.processName,
    time4: formatTime(firstDequeue.call),
  })
}
