/**
 * Reads the transcript (the list of messages, faults and decisions) at the playhead from the host. A click on a row
 * "visits" it: the playhead moves to the row's time, and the list is frozen until the playhead leaves that time. Otherwise
 * the later rows would vanish at the click. A mark is the summary of one of a row's messages. Its `fate` and
 * `endUs` are null while the message is in flight.
 */
import { computed, shallowRef, watch, type ComputedRef, type Ref } from 'vue'
import type { MessageMark } from '../../../contract/session.ts'
import { isClient } from '../../../core/model/identity.ts'
import type { Transcript, TranscriptQuery, TranscriptRow } from '../../../core/transcript/transcript.ts'
import type { ReadError } from '../../kit/read-error.ts'
import { stable } from '../../kit/stable.ts'
import { useRunControl } from '../../stores/actions/use-run-control.ts'
import { useQuery } from '../../stores/host/use-query.ts'
import { useOnDisk } from '../../stores/run/cluster/on-disk.ts'
import { useWaits } from '../../stores/run/cluster/waits.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useTimeView } from '../../stores/run/time-view.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

export interface ShownTranscript {
  readonly transcript: ComputedRef<Transcript | null>
  readonly error: ComputedRef<ReadError | null>
  /** The position whose transcript is shown after a click on Earlier. Null while it follows the playhead. */
  readonly earlier: Ref<TranscriptQuery | null>
  /** The row whose moment the playhead is at. */
  readonly visited: ComputedRef<TranscriptRow | null>
  /** Goes to the row's moment, and selects one of its messages. */
  readonly visit: (row: TranscriptRow, mark?: MessageMark) => void
}

const refreshMs = 300
/** A move in a pause is recorded a little after the time that the clock shows, so the query reaches this far beyond it. */
const presentMarginUs = 1_000

/** While the pointer is over the list (`isPointedAt`), the shown request is not replaced by the next one. */
export function useTranscript(isPointedAt: Readonly<Ref<boolean>>): ShownTranscript {
  const workbench = useWorkbench()
  const session = useSession()
  const onDisk = useOnDisk()
  const selection = useSelection()
  const view = useTimeView()
  const control = useRunControl()
  const waits = useWaits()
  /** The unanswered request that the heading explains. The transcript lists its messages in full. */
  const waiting = stable(() => {
    const request = waits.highlighted?.request
    return request && { client: request.client, seq: request.seq }
  })
  const shown = shallowRef<Transcript | null>(null)
  const earlier = shallowRef<TranscriptQuery | null>(null)
  const lastVisit = shallowRef<{ readonly row: TranscriptRow; readonly atUs: number } | null>(null)
  const visited = computed(() =>
    workbench.isPast && lastVisit.value?.atUs === workbench.nowUs ? lastVisit.value.row : null,
  )

  function playheadQuery(): TranscriptQuery {
    const { moment, speed, isPlaying } = workbench
    // At real speed, the workload's requests go by too fast to be read.
    const options = { onlyMoves: isPlaying && speed >= 1, ...(waiting.value && { waiting: waiting.value }) }
    // The On disk panel may lag behind the playhead. The transcript keeps to its time, so that both show the same moment.
    if (onDisk.shownUs < workbench.nowUs) return { timeUs: Math.floor(onDisk.shownUs), ...options }
    const timeUs = moment.atUs + (workbench.isAtNow ? presentMarginUs : 0)
    return { timeUs, ...(moment.seq !== undefined && { seq: moment.seq }), ...options }
  }

  /**
   * Before the first move, the transcript shows one of the workload's requests after another. The shown one stays if the
   * next has no rows yet, or if the user is pointing at it during playback.
   */
  function keepsShownRequest(next: Transcript): boolean {
    const firstRow = shown.value?.rows[0]
    const showsRequests = shown.value?.hasMoves === false && !next.hasMoves && !next.onlyMoves
    const isOtherRequest = firstRow !== undefined && firstRow.seq !== next.rows[0]?.seq
    const wouldReplaceRequest = workbench.isAtNow && showsRequests && isOtherRequest
    if (!wouldReplaceRequest) return false
    return next.rows.length === 0 || (isPointedAt.value && workbench.isPlaying)
  }

  const { error } = useQuery(
    'runs.transcript',
    () => {
      const { runId, phase } = workbench
      const hasTrace =
        runId !== null && workbench.protocol !== null && phase !== 'failed' && phase !== 'starting'
      if (!hasTrace || visited.value !== null) return null
      return [runId, earlier.value ?? playheadQuery()]
    },
    {
      subject: () => workbench.runId,
      // At the newest moment of a run in progress, the same query gets another answer whenever more has been recorded.
      revision: () =>
        workbench.isAtNow && [
          session.feedEvents.at(-1)?.seq,
          workbench.coverage,
          workbench.receivedMessages.at(-1)?.seq,
        ],
      intervalMs: refreshMs,
      onData(next) {
        if (visited.value === null && !keepsShownRequest(next)) shown.value = next
      },
    },
  )
  watch(
    () => workbench.runId,
    (_, before) => {
      lastVisit.value = null
      earlier.value = null
      // A continuation goes on showing its parent's moves until its own transcript arrives.
      const continuesShownRun = workbench.parent?.id === before
      if (!continuesShownRun || shown.value?.hasMoves === false) shown.value = null
    },
  )
  watch(earlier, () => (lastVisit.value = null))
  watch(visited, (row) => {
    if (row === null) lastVisit.value = null
  })
  // A new move or fault returns to the latest rows.
  watch([() => workbench.moveCount, () => workbench.faults.length], () => {
    if (visited.value === null) earlier.value = null
  })

  function visit(row: TranscriptRow, chosen?: MessageMark): void {
    const mark = chosen ?? defaultMessage(row)
    const wasPlaying = workbench.isPlaying
    if (wasPlaying && (workbench.isPast || control.canPause.value)) void control.runOrPause()
    if (mark === undefined) selection.message = null
    else selection.selectMessage(mark, { isInRow: true })
    const isInFlightAtPlayhead = mark?.fate === null && !wasPlaying && visited.value === null
    // The message can be seen where the playhead is, so the playhead stays.
    if (isInFlightAtPlayhead) return
    const atUs = mark === undefined ? justAfter(row.timeUs) : inFlightUs(mark, row, shown.value!)
    workbench.seek(Math.min(atUs, workbench.elapsedUs))
    lastVisit.value = { row, atUs: workbench.nowUs }
    view.revealPlayhead()
  }

  return { transcript: stable(() => shown.value), error, earlier, visited, visit }
}

function justAfter(timeUs: number): number {
  return timeUs + 1
}

/** Of the nodes' messages in the row, prefers one in flight, and then one that was delivered. */
function defaultMessage(row: TranscriptRow): MessageMark | undefined {
  const marks = row.marks.filter(({ from }) => !isClient(from))
  return marks.find(({ fate }) => fate === null) ?? marks.find(({ fate }) => fate === 'delivered') ?? marks[0]
}

/**
 * The time to which a click on a row seeks, so that its message is seen in flight. That is halfway between the last thing
 * that began during the flight (a message of the row, or a move) and the first arrival after it.
 *
 * For example, a leader sends to n2 at 10 ms and to n3 at 12 ms, and they arrive at 20 and 30 ms. The result is 16 ms,
 * when both are in flight.
 */
function inFlightUs({ sentUs, endUs }: MessageMark, { marks }: TranscriptRow, { rows }: Transcript): number {
  const moves = rows.filter(({ kind, isOwn }) => kind === 'move' || (kind === 'request' && isOwn))
  // The fate `hand` means that the user has dropped the message, which is a move too.
  const starts = [
    ...marks.map((mark) => (mark.fate === 'hand' ? mark.endUs! : mark.sentUs)),
    ...moves.map(({ timeUs }) => timeUs),
  ]
  const fromUs = Math.max(sentUs, ...starts.filter((us) => us < (endUs ?? Infinity)))
  const ends = marks.flatMap((mark) => (mark.endUs !== null && mark.endUs > fromUs ? mark.endUs : []))
  return ends.length === 0 ? justAfter(fromUs) : Math.floor((fromUs + Math.min(...ends)) / 2)
}
