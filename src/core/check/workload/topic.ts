import { canonicalJson } from '../../base/canonical-json.ts'
import type { Json } from '../../base/json.ts'
import type { RecordedOperation } from '../../history/recorded-history.ts'
import { ValueIds } from '../linearizable/value-ids.ts'
import { textOf } from './workload-object.ts'

/** A message in a topic: its offset, and the operation that sent or first polled it. */
export interface TopicEntry {
  readonly offset: number
  /** The interned id of the value. */
  readonly value: number
  readonly source: RecordedOperation
}

/** One topic (or partition) as its senders and readers saw it. */
export class Topic {
  readonly name: string
  readonly #ids = new ValueIds()
  /** Per value id, the send that may have taken effect, else the one that failed. */
  readonly attemptedSends: RecordedOperation[] = []
  /** Acknowledged sends. The offset is NaN if it was not recorded. */
  readonly sent: TopicEntry[] = []
  readonly polled: TopicEntry[] = []

  constructor(name: string) {
    this.name = name
  }

  recordAttempt(value: Json, source: RecordedOperation): void {
    const id = this.#ids.id(value)
    const existing = this.attemptedSends[id]
    if (existing === undefined || existing.outcome === 'fail') this.attemptedSends[id] = source
  }

  entry(offset: number, value: Json, source: RecordedOperation): TopicEntry {
    return { offset, value: this.#ids.id(value), source }
  }

  textOf(value: number): string {
    return canonicalJson(this.#ids.value(value))
  }
}

/** One step of an operation: messages sent (one) or polled (any number), in the order of their arrival. */
export interface TopicStep {
  readonly kind: 'send' | 'poll'
  readonly topic: Topic
  readonly entries: readonly TopicEntry[]
}

/**
 * All topics of a history, and the steps of each acknowledged operation. An operation is a list of `["send", topic,
 * value]`, which becomes `["send", topic, [offset, value]]`, and `["poll"]`, which becomes `["poll", {topic:
 * [[offset, value] …]}]` (jepsen.tests.kafka).
 */
export class Topics {
  readonly all = new Map<string, Topic>()

  /** Records an operation's attempted sends. */
  recordAttempt(operation: RecordedOperation): void {
    for (const [kind, topic, value] of stepsOf(operation.input))
      if (kind === 'send') this.#topic(textOf(topic ?? null)).recordAttempt(valueOf(value ?? null), operation)
  }

  /** Records and returns the entries that an acknowledged operation sent and polled. */
  recordResult(operation: RecordedOperation): TopicStep[] {
    return stepsOf(operation.output).flatMap(([kind, target, value]): TopicStep[] => {
      if (kind === 'send') {
        const topic = this.#topic(textOf(target ?? null))
        const entry = topic.entry(offsetOf(value ?? null), valueOf(value ?? null), operation)
        topic.sent.push(entry)
        return [{ kind, topic, entries: [entry] }]
      }
      return Object.entries((target ?? {}) as { readonly [topic: string]: Json }).map(([name, messages]) => {
        const topic = this.#topic(name)
        const entries = (messages as readonly (readonly Json[])[]).map(([offset, message]) =>
          topic.entry(offset as number, message ?? null, operation),
        )
        for (const entry of entries) topic.polled.push(entry)
        return { kind: 'poll', topic, entries }
      })
    })
  }

  #topic(name: string): Topic {
    return this.all.getOrInsertComputed(name, () => new Topic(name))
  }
}

type MicroOperation = readonly [kind: string, what?: Json, value?: Json]

function stepsOf(value: Json): readonly MicroOperation[] {
  return Array.isArray(value) ? (value as readonly Json[] as readonly MicroOperation[]) : []
}

/** Whether a sent value has the form `[offset, value]`. */
function hasOffset(value: Json): value is readonly [number | null, Json] {
  return Array.isArray(value) && value.length === 2 && (value[0] === null || Number.isFinite(value[0]))
}

function offsetOf(value: Json): number {
  return hasOffset(value) ? (value[0] ?? NaN) : NaN
}

function valueOf(value: Json): Json {
  return hasOffset(value) ? value[1] : value
}

const isStep = (step: Json, hasResult: boolean): boolean => {
  if (!Array.isArray(step)) return false
  const [kind, target, value] = step as readonly Json[]
  if (kind === 'send') return step.length === 3 && target !== null && value !== null
  if (kind !== 'poll') return false
  if (!hasResult) return true
  if (target === null || target === undefined) return true
  return typeof target === 'object' && !Array.isArray(target) && Object.values(target).every(isMessageList)
}

function isMessageList(messages: Json | undefined): boolean {
  return (
    Array.isArray(messages) &&
    messages.every(
      (message: Json) =>
        Array.isArray(message) && message.length === 2 && Number.isFinite((message as readonly Json[])[0]),
    )
  )
}

/** Whether a value is a list of sends and polls, as invoked or with their results. */
export function isStepList(value: Json, hasResult: boolean): boolean {
  return Array.isArray(value) && value.every((step: Json) => isStep(step, hasResult))
}
