import { countWhile } from '../../base/count-while.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { textFor } from '../../text/catalogue-text.ts'
import { FindingCollector, type CheckFinding } from '../finding-collector.ts'
import { Topics, type TopicEntry, type Topic, type TopicStep } from './topic.ts'
import { workloadCheck } from './workload-check.ts'
import { findingOf, undecided } from '../../model/results/finding.ts'

const kinds = [
  'lost',
  'inconsistent',
  'duplicate',
  'unexpected',
  'poll-back',
  'poll-skip',
  'poll-back-inside',
  'poll-skip-inside',
  'send-back',
  'send-back-inside',
] as const
type Kind = (typeof kinds)[number]

/** A process's position in each topic: the last entry that it sent or polled there. */
type Positions = Map<string, TopicEntry>

/** A process's positions so far. One that has ever subscribed may be assigned other topics at any time. */
interface ProcessPositions {
  polled: Positions
  readonly sent: Positions
  subscribes: boolean
}

/**
 * Jepsen's `kafka` (jepsen.tests.kafka): a log of topics with offsets. Each offset holds one message and each
 * message has one offset. An acknowledged message is lost if it was never polled although a later one of its topic
 * was. A process reads a topic in order without gaps until it is reassigned; a subscriber may be reassigned at any
 * time, so only each of its operations is checked. Unpolled messages at the end of a topic are _unobserved_: they
 * may be lost or merely unread, so the verdict is unknown.
 */
export const offsetLog = workloadCheck('log', false, ({ operations, budget }) => {
  const findings = new FindingCollector<Kind>(kinds)
  const topics = new Topics()
  const steps: { readonly operation: RecordedOperation; readonly steps: readonly TopicStep[] }[] = []
  for (const operation of operations) {
    if (!budget.spend()) return null
    if (isReassignment(operation)) steps.push({ operation, steps: [] })
    if (!isMessaging(operation)) continue
    topics.recordAttempt(operation)
    if (operation.outcome === 'ok' && operation.outputKnown)
      steps.push({ operation, steps: topics.recordResult(operation) })
  }
  const unobserved: { readonly topic: Topic; readonly entry: TopicEntry }[] = []
  const offsets = new Map<Topic, Float64Array>()
  for (const topic of topics.all.values()) {
    if (!budget.spend(1 + Math.ceil((topic.sent.length + topic.polled.length) / 10))) return null
    offsets.set(topic, checkOffsets(topic, findings))
    checkOrigins(topic, findings)
    for (const entry of checkLoss(topic, findings)) unobserved.push({ topic, entry })
  }
  const readers = new Map<string, ProcessPositions>()
  for (const { operation, steps: operationSteps } of steps) {
    const reader = readers.getOrInsertComputed(operation.process, () => ({
      polled: new Map(),
      sent: new Map(),
      subscribes: false,
    }))
    if (isReassignment(operation)) {
      reader.polled = new Map()
      reader.subscribes ||= operation.f === 'subscribe'
    } else for (const step of operationSteps) checkStep(step, operation, reader, offsets, findings)
  }
  const counts = Object.fromEntries(kinds.map((kind) => [kind, findings.count(kind)]))
  const allTopics = [...topics.all.values()]
  const values = {
    topics: allTopics.length,
    acknowledged: allTopics.reduce((sum, { sent }) => sum + sent.length, 0),
    polled: allTopics.reduce((sum, { polled }) => sum + polled.length, 0),
    unobserved: unobserved.length,
  }
  const [first] = unobserved
  const example = first && { key: first.topic.name, value: first.topic.textOf(first.entry.value) }
  return findings.toResult(
    example === undefined
      ? { answer: 'ok', sentence: textFor('offset-log.complete', values) }
      : undecided('incomplete-history', 'offset-log.unobserved', { ...values, ...example }),
    { ...values, ...counts },
  )
})

function isMessaging({ f }: RecordedOperation): boolean {
  return f === 'send' || f === 'poll' || f === 'txn'
}

/** Whether the operation resets the process's poll position in every topic. */
function isReassignment({ f, outcome }: RecordedOperation): boolean {
  return (f === 'assign' || f === 'subscribe') && outcome !== 'fail'
}

/** Checks that each offset holds one value and each value has one offset. Returns all offsets in ascending order. */
function checkOffsets(topic: Topic, findings: FindingCollector<Kind>): Float64Array {
  const byOffset = new Map<number, TopicEntry>()
  const byValue: TopicEntry[] = []
  for (const entry of entriesWithOffset(topic)) {
    const existing = byOffset.get(entry.offset)
    if (existing === undefined) byOffset.set(entry.offset, entry)
    else if (existing.value !== entry.value)
      findings.add('inconsistent', () => pairFinding('inconsistent', topic, existing, entry))
    const before = (byValue[entry.value] ??= entry)
    if (before.offset !== entry.offset)
      findings.add('duplicate', () => pairFinding('duplicate', topic, before, entry))
  }
  return Float64Array.from(byOffset.keys()).sort()
}

function* entriesWithOffset(topic: Topic): Generator<TopicEntry> {
  for (const entry of topic.sent) if (!Number.isNaN(entry.offset)) yield entry
  yield* topic.polled
}

/** Every polled entry must come from a send that may have taken effect. */
function checkOrigins(topic: Topic, findings: FindingCollector<Kind>): void {
  const reported = new Set<number>()
  for (const entry of topic.polled) {
    const send = topic.attemptedSends[entry.value]
    if ((send !== undefined && send.outcome !== 'fail') || reported.has(entry.value)) continue
    reported.add(entry.value)
    findings.add('unexpected', () => {
      const { source } = entry
      const values = { key: topic.name, value: topic.textOf(entry.value), reader: source.process }
      return {
        kind: 'unwritten-value',
        sentence: textFor('offset-log.unexpected', values),
        operations: send === undefined ? [source] : [send, source],
      }
    })
  }
}

/**
 * Checks acknowledged messages that were never polled. Those below the highest polled offset are reported as lost; the
 * others are returned as unobserved.
 */
function checkLoss(topic: Topic, findings: FindingCollector<Kind>): TopicEntry[] {
  const polled = new Set(topic.polled.map((entry) => entry.value))
  const highest = topic.polled.reduce<TopicEntry | null>(
    (max, entry) => (max === null || entry.offset > max.offset ? entry : max),
    null,
  )
  const unobserved: TopicEntry[] = []
  for (const entry of topic.sent) {
    if (polled.has(entry.value)) continue
    if (highest !== null && entry.offset < highest.offset)
      findings.add('lost', () => pairFinding('lost', topic, entry, highest))
    else unobserved.push(entry)
  }
  return unobserved
}

/** Checks one step of a process against its previous position. */
function checkStep(
  { kind, topic, entries }: TopicStep,
  operation: RecordedOperation,
  reader: ProcessPositions,
  offsets: ReadonlyMap<Topic, Float64Array>,
  findings: FindingCollector<Kind>,
): void {
  const positions = kind === 'send' ? reader.sent : reader.polled
  for (const entry of entries) {
    if (Number.isNaN(entry.offset)) continue
    const before = positions.get(topic.name)
    positions.set(topic.name, entry)
    if (before === undefined) continue
    const isInside = before.source === operation
    if (!isInside && kind === 'poll' && reader.subscribes) continue
    const suffix = isInside ? '-inside' : ''
    if (entry.offset <= before.offset)
      findings.add(`${kind}-back${suffix}`, () => pairFinding(`${kind}-back`, topic, before, entry))
    else if (kind === 'poll' && countBetween(offsets.get(topic)!, before.offset, entry.offset) > 0)
      findings.add(`poll-skip${suffix}`, () => skipFinding(topic, before, entry))
  }
}

function countBetween(offsets: Float64Array, low: number, high: number): number {
  return countWhile(offsets, (offset) => offset < high) - countWhile(offsets, (offset) => offset <= low)
}

function skipFinding(topic: Topic, before: TopicEntry, entry: TopicEntry): CheckFinding {
  let skippedEntry: TopicEntry | undefined
  for (const candidate of entriesWithOffset(topic))
    if (candidate.offset > before.offset && candidate.offset < entry.offset && skippedEntry === undefined)
      skippedEntry = candidate
  const found = pairFinding('poll-skip', topic, before, entry)
  const values = { value3: topic.textOf(skippedEntry!.value), offset3: skippedEntry!.offset }
  return {
    kind: found.kind,
    sentence: { ...found.sentence, values: { ...found.sentence.values, ...values } },
    operations: [...found.operations, skippedEntry!.source],
  }
}

const violationKinds = {
  lost: 'lost-message',
  'poll-back': 'non-monotonic-read',
  duplicate: 'duplicate-element',
  'send-back': 'wrong-order',
  'poll-skip': 'skipped-message',
  inconsistent: 'contradiction',
} as const

function pairFinding(
  name: keyof typeof violationKinds,
  topic: Topic,
  first: TopicEntry,
  other: TopicEntry,
): CheckFinding {
  const values = {
    key: topic.name,
    who: first.source.process,
    value: topic.textOf(first.value),
    offset: Number.isNaN(first.offset) ? '?' : first.offset,
    other: other.source.process,
    value2: topic.textOf(other.value),
    offset2: other.offset,
  }
  return {
    ...findingOf(violationKinds[name], `offset-log.${name}`, values),
    operations: [first.source, other.source],
  }
}
