import { canonicalJson } from '../../../../../core/base/canonical-json.ts'
import type { Json } from '../../../../../core/base/json.ts'
import type { RecordedOperation } from '../../../../../core/history/recorded-history.ts'
import { textFor } from '../../../../../core/text/catalogue-text.ts'
import { ValueIds } from '../../../../../core/check/linearizable/value-ids.ts'
import { FindingCollector, type CheckResult } from '../../../../../core/check/finding-collector.ts'
import { workloadCheck, type WorkloadInput } from '../../../../../core/check/workload/workload-check.ts'
import { workloadObjects } from '../../../../../core/check/workload/workload-object.ts'

type Kind = 'lost' | 'unexpected' | 'duplicate'

/** The operations on one value. */
interface Item {
  readonly enqueued: RecordedOperation[]
  readonly failed: RecordedOperation[]
  readonly dequeued: RecordedOperation[]
}

interface Queue {
  readonly name: string
  readonly items: readonly Item[]
  readonly textOf: (item: number) => string
  /** The last-called dequeue or drain that found the queue empty. */
  readonly lastEmptyDequeue: RecordedOperation | null
  /** The call time of the last failed dequeue, which may have found the queue empty. */
  readonly lastFailedCall: number
  /** Dequeues of unknown outcome: each may have taken an item, a drain any number. */
  readonly uncertainDequeues: readonly RecordedOperation[]
}

interface QueueTotals {
  readonly findings: FindingCollector<Kind>
  acknowledged: number
  dequeued: number
  recovered: number
  left: number
  undecided: number
}

/**
 * Jepsen's `total-queue`: an acknowledged item that was never dequeued is lost once the queue is found empty after
 * it, and no item is dequeued that was never enqueued. Order is not checked, and duplicates are allowed, as in
 * at-least-once queues.
 */
export const totalQueue = workloadCheck('total-queue', true, (input) => checkQueue(input, true))

/** Like `totalQueue`, and no item may be dequeued more often than it was enqueued. */
export const exactlyOnce = workloadCheck('exactly-once', true, (input) => checkQueue(input, false))

function checkQueue(
  { operations, initial, formatTime, budget }: WorkloadInput,
  mayRepeat: boolean,
): CheckResult | null {
  const kinds: Kind[] = ['lost', 'unexpected']
  const totals: QueueTotals = {
    findings: new FindingCollector(mayRepeat ? kinds : [...kinds, 'duplicate']),
    acknowledged: 0,
    dequeued: 0,
    recovered: 0,
    left: 0,
    undecided: 0,
  }
  for (const { name, operations: queueOperations } of workloadObjects(operations, 'workload.the-queue')) {
    if (!budget.spend(queueOperations.length)) return null
    const initialItems = Array.isArray(initial) ? (initial as readonly Json[]) : []
    const queue = queueOf(name, queueOperations, initialItems)
    checkItems(queue, initialItems.length, formatTime, totals)
    checkLoss(queue, formatTime, totals)
  }
  const { findings, ...counts } = totals
  const found = {
    lost: findings.count('lost'),
    unexpected: findings.count('unexpected'),
    duplicated: findings.count('duplicate'),
  }
  const { undecided, ...reported } = counts
  const fallback =
    undecided > 0
      ? ({
          answer: 'unknown',
          kind: 'incomplete-history',
          sentence: textFor('queue.not-drained', { left: undecided }),
        } as const)
      : ({
          answer: 'ok',
          sentence: textFor('queue.ok', { ...reported, duplicated: found.duplicated }),
        } as const)
  return findings.toResult(fallback, { ...reported, ...found })
}

function queueOf(name: string, operations: readonly RecordedOperation[], initial: readonly Json[]): Queue {
  const ids = new ValueIds()
  const items: Item[] = []
  const item = (value: Json): Item => (items[ids.id(value)] ??= { enqueued: [], failed: [], dequeued: [] })
  for (const value of initial) item(value)
  let lastEmptyDequeue: RecordedOperation | null = null
  let lastFailedCall = -Infinity
  const uncertainDequeues: RecordedOperation[] = []
  for (const op of operations) {
    const { f, input, output, outcome } = op
    if (f === 'enqueue') item(input)[outcome === 'fail' ? 'failed' : 'enqueued'].push(op)
    else if (outcome === 'fail') lastFailedCall = Math.max(lastFailedCall, op.call)
    else if (outcome === 'info' || !op.outputKnown) uncertainDequeues.push(op)
    else {
      const taken = f === 'drain' ? (Array.isArray(output) ? (output as readonly Json[]) : []) : [output]
      for (const value of taken) if (f === 'drain' || value !== null) item(value).dequeued.push(op)
      if (f === 'drain' || output === null) lastEmptyDequeue = op
    }
  }
  return {
    name,
    items,
    textOf: (id) => canonicalJson(ids.value(id)),
    lastEmptyDequeue,
    lastFailedCall,
    uncertainDequeues,
  }
}

/** Finds items that were dequeued without an enqueue, or more often than they were enqueued. */
function checkItems(
  { name, items, textOf }: Queue,
  initialCount: number,
  formatTime: WorkloadInput['formatTime'],
  totals: QueueTotals,
): void {
  for (const [id, { enqueued, failed, dequeued }] of items.entries()) {
    const acknowledged = enqueued.filter((op) => op.outcome === 'ok').length
    totals.acknowledged += acknowledged
    totals.dequeued += dequeued.length
    // The queue's initial values, which have the lowest ids, may be dequeued at any time.
    if (id < initialCount) continue
    const firstCall = enqueued.reduce((min, op) => Math.min(min, op.call), Infinity)
    const early = dequeued.find((op) => op.return < firstCall || firstCall === Infinity)
    if (early !== undefined) {
      totals.findings.add('unexpected', () => {
        const values = { key: name, value: textOf(id), reader: early.process, time: formatTime(early.return) }
        return {
          kind: 'unwritten-value',
          sentence: textFor('queue.unexpected', values),
          operations: [...failed, early],
        }
      })
    } else if (dequeued.length > enqueued.length) {
      totals.findings.add('duplicate', () => {
        const values = { key: name, value: textOf(id), taken: dequeued.length, given: enqueued.length }
        const extraDequeues = dequeued.slice(0, enqueued.length + 1)
        return {
          kind: 'duplicate-element',
          sentence: textFor('queue.duplicate', values),
          operations: [...enqueued, ...extraDequeues],
        }
      })
    }
    totals.recovered += Math.max(0, Math.min(dequeued.length, enqueued.length) - acknowledged)
  }
}

/** Finds acknowledged items that were never dequeued, although the queue was found empty afterwards. */
function checkLoss(
  { name, items, textOf, lastEmptyDequeue, lastFailedCall, uncertainDequeues }: Queue,
  formatTime: WorkloadInput['formatTime'],
  totals: QueueTotals,
): void {
  const lost: { readonly id: number; readonly enqueue: RecordedOperation }[] = []
  let maybeSeenEmpty = 0
  for (const [id, { enqueued, dequeued }] of items.entries()) {
    const acknowledgedEnqueues = enqueued
      .filter((op) => op.outcome === 'ok')
      .sort((a, b) => a.return - b.return)
    const left = Math.max(0, acknowledgedEnqueues.length - dequeued.length)
    totals.left += left
    const before =
      lastEmptyDequeue === null ? [] : acknowledgedEnqueues.filter((op) => op.return < lastEmptyDequeue.call)
    const missing = before.length - dequeued.length
    for (const enqueue of before.slice(0, Math.max(0, missing))) lost.push({ id, enqueue })
    if (missing <= 0 && left > 0 && acknowledgedEnqueues.some((op) => op.return < lastFailedCall))
      maybeSeenEmpty++
  }
  const possibleConsumers = uncertainDequeues.filter(
    (op) => lastEmptyDequeue !== null && op.call <= lastEmptyDequeue.return,
  )
  const explainableCount = possibleConsumers.some((op) => op.f === 'drain')
    ? Infinity
    : possibleConsumers.length
  if (lost.length <= explainableCount) {
    totals.undecided += lost.length > 0 ? lost.length : maybeSeenEmpty
    return
  }
  for (const { id, enqueue } of lost) {
    totals.findings.add('lost', () => {
      const values = {
        key: name,
        value: textOf(id),
        writer: enqueue.process,
        time2: formatTime(enqueue.return),
        reader: lastEmptyDequeue!.process,
        time: formatTime(lastEmptyDequeue!.call),
      }
      // Each uncertain dequeue may have taken one of the items, so the counterexample needs all of them.
      const missed = possibleConsumers.length === 0 ? [enqueue] : lost.map((op) => op.enqueue)
      return {
        kind: 'lost-message',
        sentence: textFor('queue.lost', values),
        operations: [...missed, ...possibleConsumers, lastEmptyDequeue!],
      }
    })
  }
}
