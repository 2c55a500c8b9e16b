import { whenever } from '@vueuse/core'
import { driverCapabilities } from '../../../core/experiment/experiment.ts'
import { isOpenEnded } from '../../../core/experiment/sandbox.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'

/** A sandbox waits while the user looks back, so that nothing happens unseen. After Undo, a run with an end does too. */
export function usePauseInPast(): void {
  const workbench = useWorkbench()
  const session = useSession()
  const notices = useNotices()
  whenever(
    () => {
      const { isPast, phase, experiment, split } = workbench
      if (!isPast || phase !== 'running' || driverCapabilities[experiment.driver].needsLaunch) return false
      return isOpenEnded(experiment) || split !== null
    },
    () => notices.attempt(session.pause),
  )
}
