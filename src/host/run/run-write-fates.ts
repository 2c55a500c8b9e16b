/** After a run, finds what became of the user's writes that had no answer, or were lost. The result is stored with the measures. */
import { segmentsOf } from '../../core/branch/branch.ts'
import { runSetup } from '../../core/experiment/run-setup.ts'
import { isReadOnly } from '../../core/model/operation.ts'
import type { WriteFate } from '../../core/model/results/write-fate.ts'
import { Replayer } from '../../core/replay/replayer.ts'
import { WriteFates } from '../../core/replay/write-fates.ts'
import type { TraceEvent } from '../../core/trace/event.ts'
import { signaturesOf } from './driver-of.ts'
import { profiledEventsMax, type ProfiledRun } from './run-waits.ts'

/** A client of the workload first ends the request that it has in flight. */
const sendingUsMax = 10_000_000

/** The trace is not read unless the user has written, and some request was without an answer at the end, or lost. */
export function writeFatesOf(
  { experiment, measures, parent }: ProfiledRun,
  trace: Iterable<TraceEvent>,
): WriteFate[] {
  const writes = (experiment.deeds ?? []).flatMap((action) =>
    action.kind === 'ask' && !isReadOnly(action.operation) ? action : [],
  )
  const hasLostWrites = Boolean(measures.consistency.lostWrites)
  const { onTime, slow } = measures.requests
  const { ok, fail, info } = measures.operations
  // The operations also count the requests that were in flight at the end.
  const mayLackAnswer = ok + fail + info > onTime + slow
  if (
    writes.length === 0 ||
    !(mayLackAnswer || hasLostWrites) ||
    experiment.recording !== 'full' ||
    experiment.code !== undefined
  )
    return []
  const setup = runSetup(experiment)
  if (setup.protocol.disk === undefined) return []
  // A continued run keeps the signatures of the driver on which it began.
  const segments = segmentsOf(parent)
  const authenticator = signaturesOf({ ...experiment, driver: segments[0]?.driver ?? experiment.driver })
  const replayer = new Replayer({ ...setup, driver: experiment.driver, segments, authenticator })
  const fates = new WriteFates(replayer, {
    workUntilUs: 1_000_000 * experiment.durationSeconds,
    hasLostWrites,
    writes,
  })
  const lastSentUs = 1000 * writes.reduce((ms, { atMs }) => Math.max(ms, atMs), 0) + sendingUsMax
  for (const event of trace) {
    if (!fates.isFollowing && event.timeUs > lastSentUs) return []
    if (event.seq > profiledEventsMax) return fates.fates(false)
    fates.observe(event)
  }
  return fates.fates(true)
}
