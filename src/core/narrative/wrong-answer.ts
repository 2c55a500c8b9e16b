/** Says whether a client's answer was found to be wrong, and what contradicts it. */
import type { WrongReadKind } from '../measure/consistency/wrong-reads.ts'
import type { ReadCurve } from '../measure/curves/steps.ts'
import { isReadOnly, type Operation } from '../model/operation.ts'
import { textFor, type CatalogueText } from '../text/catalogue-text.ts'
import type { EventOf, TraceEvent } from '../trace/event.ts'

interface Answered {
  readonly operation: Operation
  readonly sinceUs: number
  readonly completion: EventOf<'completed'>
}

/** Null unless the curve of consistency counts this answer as wrong. */
export function wrongKindOf(
  { operation, completion }: Answered,
  reads: ReadCurve | null | undefined,
): WrongReadKind | null {
  const { timeUs, client, outcome, value } = completion
  if (!reads || reads.wrongUs.length === 0 || outcome !== 'ok' || (value === null && !isReadOnly(operation)))
    return null
  const step = reads.right.findLast(({ fromUs }) => fromUs <= timeUs)
  // Two answers may share a microsecond, and of many wrong reads only a sample has its time listed.
  const isMisled = step?.value === 0 || step?.clients?.includes(client)
  const isWrong = reads.wrongUs.includes(timeUs)
    ? isMisled !== false
    : isMisled === true && isReadOnly(operation) && reads.wrong - reads.wrongFinal > reads.wrongUs.length
  return isWrong ? reads.kind : null
}

/** A clause for the heading. A stale read is set against the last write that was acknowledged before it began. */
export function objectionTo(
  { operation, sinceUs, completion }: Answered,
  kind: WrongReadKind,
  events: readonly TraceEvent[],
): CatalogueText {
  const pending = new Map<string, Operation>()
  let written: string | null = null
  for (const event of events) {
    if (event.timeUs >= sinceUs || operation.f !== 'read') break
    if (event.kind === 'invoked') pending.set(event.client, event.operation)
    const done = event.kind === 'completed' && event.outcome === 'ok' ? pending.get(event.client) : undefined
    if (done !== undefined && !isReadOnly(done) && 'key' in done && done.key === operation.key)
      written = done.f === 'write' ? JSON.stringify(done.value) : null
  }
  return written === null || written === JSON.stringify(completion.value)
    ? textFor(`heading.objection.${kind}`)
    : textFor('heading.objection.acknowledged', { value: written })
}
