/** Describes a mismatch between a recorded trace and its replay. */
import type { JsonDifference } from '../base/json-difference.ts'
import type { NodeId } from '../model/identity.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { TraceEvent } from '../trace/event.ts'

/**
 * A mismatch between a recorded event and the replay. The reasons are:
 * - `other`: the node's steps produce `left` where `right` was recorded.
 * - `again`: a rerun of the whole experiment produces `left` where `right` was recorded.
 * - `apart`: a different run has `left` at that position.
 * - `surplus`: the trace has an event that the steps do not produce.
 * - `missing`: the steps produce an event that was not recorded.
 * - `timer`: the timer was not set or not due.
 * - `tripped`: the step throws, but the recorded node continued.
 * - `down`: the node is down.
 * - `unsent`: the message was never sent.
 */
export type Mismatch =
  | ({ readonly reason: 'other' | 'again' | 'apart' } & JsonDifference)
  | { readonly reason: 'surplus' | 'down' | 'unsent' }
  | { readonly reason: 'missing' | 'timer' | 'tripped'; readonly what: string }

/** The first event that the replay does not reproduce. */
export interface ReplayDifference {
  readonly seq: number
  readonly timeUs: number
  readonly kind: TraceEvent['kind']
  readonly node: NodeId
  /** The replayed and the recorded event as JSON, truncated if long; null if there is none. */
  readonly expected: string | null
  readonly recorded: string | null
  readonly sentence: CatalogueText
}

/**
 * The node that an event concerns: a message's sender when it is sent, otherwise its receiver. Empty if there is
 * none.
 */
export function nodeOf(event: TraceEvent): NodeId {
  if ('node' in event) return event.node
  if ('client' in event) return event.client
  return event.kind === 'sent' ? event.from : 'to' in event ? event.to : ''
}

const textMax = 200

export function differenceAt(event: TraceEvent, mismatch: Mismatch): ReplayDifference {
  const node = nodeOf(event)
  const { seq, timeUs, kind } = event
  const hasJsonDifference = 'place' in mismatch
  const detail = 'what' in mismatch ? mismatch.what : null
  const expected = hasJsonDifference ? textOf(mismatch.left) : detail
  const recorded = hasJsonDifference ? textOf(mismatch.right) : mismatch.reason === 'missing' ? null : kind
  const values = {
    seq,
    kind,
    node,
    place: hasJsonDifference && mismatch.place !== '' ? mismatch.place : kind,
    expected: expected ?? '-',
    recorded: recorded ?? '-',
  }
  return {
    seq,
    timeUs,
    kind,
    node,
    expected,
    recorded,
    sentence: textFor(`restep.${mismatch.reason}`, values),
  }
}

function textOf(value: unknown): string | null {
  const text = value === undefined ? null : JSON.stringify(value)
  return text === null || text.length <= textMax ? text : `${text.slice(0, textMax)}…`
}
