import { watch } from 'vue'
import { durationSecondsMax } from '../../core/model/settings/run-length.ts'
import { isOpenEnded } from '../../core/experiment/sandbox.ts'
import { t } from '../kit/text.ts'
import { useNotices } from '../stores/ui/notices.ts'
import { useSession } from '../stores/run/session.ts'

/** Notifies the user, on whatever screen, when a run has ended because it reached the limit on run length. */
export function useLimitNotice(): void {
  const session = useSession()
  const notices = useNotices()
  watch(
    () => session.state?.phase === 'done' && isOpenEnded(session.state.experiment),
    (reached) => {
      if (reached) notices.notify(t('bench.limitReached', { minutes: durationSecondsMax / 60 }))
    },
  )
}
