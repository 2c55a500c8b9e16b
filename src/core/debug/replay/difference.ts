import type { JsonDifference } from '../../base/json-difference.ts'
import type { NodeId } from '../../model/identity.ts'
import { sentence, type Sentence } from '../../model/sentence.ts'
import type { TraceEvent } from '../../trace/event.ts'

/**
 * How an event and the steps before it do not fit. `other`: the steps bring out something else (`left`) than was recorded
 * (`right`); `again`: a whole run does so when it is run again; `apart`: another run has `left` there. `surplus`: the steps
 * bring out nothing; `missing`: something that was not recorded. `timer`: it was not set, or not yet due. `tripped`: the
 * step fails, and the recorded node went on. `down`: the node is not there. `unsent`: nobody sent it.
 */
export type Mismatch =
  | ({ readonly reason: 'other' | 'again' | 'apart' } & JsonDifference)
  | { readonly reason: 'surplus' | 'down' | 'unsent' }
  | { readonly reason: 'missing' | 'timer' | 'tripped'; readonly what: string }

/** The first event that does not follow from what was recorded before it. */
export interface Difference {
  readonly seq: number
  readonly timeUs: number
  readonly kind: TraceEvent['kind']
  readonly node: NodeId
  /** What the steps bring out, and what was recorded: as JSON, cut where it is long; null: nothing. */
  readonly expected: string | null
  readonly recorded: string | null
  readonly sentence: Sentence
}

/** The node that an event is about: of a message its receiver, or its sender while it leaves; '' where there is none. */
export function nodeOf(event: TraceEvent): NodeId {
  if ('node' in event) return event.node
  if ('client' in event) return event.client
  return event.kind === 'sent' ? event.from : 'to' in event ? event.to : ''
}

const textMax = 200

export function differenceAt(event: TraceEvent, mismatch: Mismatch): Difference {
  const node = nodeOf(event)
  const { seq, timeUs, kind } = event
  const isOther = 'place' in mismatch
  const what = 'what' in mismatch ? mismatch.what : null
  const expected = isOther ? textOf(mismatch.left) : what
  const recorded = isOther ? textOf(mismatch.right) : mismatch.reason === 'missing' ? null : kind
  const values = {
    seq,
    kind,
    node,
    place: isOther && mismatch.place !== '' ? mismatch.place : kind,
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
    sentence: sentence(`restep.${mismatch.reason}`, values),
  }
}

function textOf(value: unknown): string | null {
  const text = value === undefined ? null : JSON.stringify(value)
  return text === null || text.length <= textMax ? text : `${text.slice(0, textMax)}…`
}
