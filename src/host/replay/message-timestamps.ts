/** Adds logical timestamps to the messages of a recorded run. */
import type { MessageMark } from '../../contract/session.ts'
import { nodeIdsOf } from '../../core/model/identity.ts'
import { LogicalClocks, type LogicalTimestamp } from '../../core/trace/logical-clocks.ts'
import type { WrittenRun } from './replayed-run.ts'

/** Every query folds the trace from its start, so later events of a long run get no timestamps. */
const eventsMax = 500_000

/** A message that was delivered twice gets the timestamp of its first delivery. */
export function withTimestamps(file: WrittenRun, marks: readonly MessageMark[]): MessageMark[] {
  const reachable = marks.filter(({ seq }) => seq <= eventsMax)
  const ids = new Set(reachable.map(({ id }) => id))
  const untilUs = reachable.reduce((last, { sentUs, endUs }) => Math.max(last, endUs ?? sentUs), -1)
  const clocks = new LogicalClocks(nodeIdsOf(file.record.experiment))
  const byId = new Map<number, { sent: LogicalTimestamp; received: LogicalTimestamp | null }>()
  for (const event of file.after(0)) {
    if (event.timeUs > untilUs || event.seq > eventsMax) break
    const timestamp = clocks.observe(event)
    if (timestamp === null || !('id' in event) || !ids.has(event.id)) continue
    const existing = byId.get(event.id)
    if (existing === undefined) byId.set(event.id, { sent: timestamp, received: null })
    else existing.received ??= timestamp
  }
  return marks.map((mark) => {
    const timestamps = byId.get(mark.id)
    return timestamps === undefined ? mark : { ...mark, timestamps }
  })
}
