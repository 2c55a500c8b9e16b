/** The store for Undo. It only moves the playhead: the move is dropped when the run is continued from there. */
import { defineStore } from 'pinia'
import { shallowRef, watch } from 'vue'
import { isBefore } from '../../../../core/replay/segment.ts'
import { t } from '../../../kit/text/text.ts'
import { useQuery } from '../../host/use-query.ts'
import { useNotices } from '../../ui/notices.ts'
import { useReplay } from '../replay.ts'
import { useSession } from '../session/session.ts'
import { useTimeView } from '../time-view.ts'
import { useWorkbench } from '../workbench.ts'
import { useClicks } from './clicks.ts'

export const useUndo = defineStore('undo', () => {
  const workbench = useWorkbench()
  const session = useSession()
  const replay = useReplay()
  const view = useTimeView()
  const notices = useNotices()
  const clicks = useClicks()
  const askedId = shallowRef<string | null>(null)
  const moves = useQuery('runs.moves', () =>
    workbench.hasRun && askedId.value === workbench.runId ? [askedId.value!] : null,
  )
  /** The playhead is where Undo has put it. */
  const isUndone = shallowRef(false)
  watch([() => workbench.pastRunId, () => workbench.nowUs], () => (isUndone.value = false), { flush: 'sync' })

  /** Goes to just before the last move that precedes the playhead, with the others of its click. Quick calls take one each. */
  async function undo(): Promise<void> {
    if (session.isContinuing) return notices.notify(t('bench.continuing'))
    askedId.value = workbench.runId
    await moves.retry()
    if (moves.data.value === undefined || moves.error.value !== null) return
    const playhead = workbench.isPast ? workbench.moment : { atUs: Infinity }
    const last = moves.data.value.findLast(({ event }) => isBefore(event, playhead))
    if (last === undefined) return notices.notify(t('bench.noMove'))
    replay.isPlaying = false
    const click = clicks.clickOf(workbench.runId, last.event)
    const { before } =
      moves.data.value.find(
        ({ event }) => click !== undefined && clicks.clickOf(workbench.runId, event) === click,
      ) ?? last
    workbench.seek(before.atUs, before.seq)
    isUndone.value = workbench.isPast
    view.revealPlayhead()
  }

  return { undo, isUndone }
})
