/** Describes when lost writes were acknowledged or stale reads returned, and the cluster's state at that time. */
import { isRoleNote } from '../../model/note.ts'
import { textFor, type CatalogueText } from '../../text/catalogue-text.ts'
import type { Span } from '../../measure/availability/spans.ts'
import { hasStableLeader } from '../incidents.ts'
import { sum } from '../../protocol/key-figure.ts'
import type { MeasuredRun } from './figure-source.ts'

/** A circumstance is named if at least this fraction of the anomalies occurred under it. */
const fractionMin = 0.75

/**
 * Describes the period of the anomalies, and the circumstance that most of them have in common, if any. Returns null if
 * there are no anomalies.
 */
export function describeCircumstances(
  run: MeasuredRun,
  anomaly: 'lostWrites' | 'staleReads',
): CatalogueText | null {
  const { windowUs, [anomaly]: series } = run.measures.series
  const counts = series ?? []
  const [first, last] = [counts.findIndex((count) => count > 0), counts.findLastIndex((count) => count > 0)]
  if (first < 0) return null
  const seconds = (window: number): string => ((window * windowUs) / 1_000_000).toFixed(1)
  const when = textFor('figure.when', { from: seconds(first), until: seconds(last + 1) })
  const containsMost = ({ fromUs, untilUs }: Span): boolean =>
    sum(counts.slice(Math.max(0, Math.floor(fromUs / windowUs)), Math.ceil(untilUs / windowUs))) >=
    fractionMin * sum(counts)
  const takeovers = takeoversOf(run)
  const replaced = takeovers.find(
    (takeover) => takeover.untilUs - takeover.fromUs > windowUs && containsMost(takeover),
  )
  if (replaced !== undefined)
    return textFor('figure.when.replaced', { when, old: replaced.old, node: replaced.node })
  // Times are known to a window, so the whole of the last one must precede the takeover.
  const failover = takeovers.find(
    ({ sinceUs, fromUs }) =>
      (last + 1) * windowUs <= fromUs && containsMost({ fromUs: sinceUs, untilUs: fromUs }),
  )
  if (anomaly === 'lostWrites' && failover !== undefined)
    return textFor('figure.when.failover', { when, old: failover.old, node: failover.node })
  // Where a leader orders the writes, a partition alone loses none.
  if (anomaly === 'lostWrites' && hasStableLeader(run.info)) return when
  const isPartitioned = run.incidents.some(
    ({ kind, atUs, untilUs }) =>
      kind === 'partition' && containsMost({ fromUs: atUs, untilUs: untilUs ?? run.endUs }),
  )
  return isPartitioned ? textFor('figure.when.partition', { when }) : when
}

/** `old` led from `sinceUs`. `node` took over at `fromUs`, and `old` believed that it led until `untilUs`. */
interface Takeover extends Span {
  readonly old: string
  readonly node: string
  readonly sinceUs: number
}

/** Limits the work, because finding the end of a leadership scans the events once per takeover. */
const takeoversMax = 50

function takeoversOf({ info, measures: { leaders }, narratedEvents, endUs }: MeasuredRun): Takeover[] {
  if (!hasStableLeader(info)) return []
  return leaders.slice(1, takeoversMax).flatMap(({ node, timeUs: fromUs }, i) => {
    const { node: old, timeUs: sinceUs } = leaders[i]!
    const end = narratedEvents.find(
      (event) =>
        event.timeUs > sinceUs &&
        (event.kind === 'crashed' ||
          (event.kind === 'noted' && isRoleNote(event.note) && !event.note.leads)) &&
        event.node === old,
    )
    return old === node ? [] : [{ old, node, sinceUs, fromUs, untilUs: end?.timeUs ?? endUs }]
  })
}
