/** The store for the student's attempt at an incident. */
import { defineStore } from 'pinia'
import { computed, shallowRef } from 'vue'
import type { AttemptView } from '../../../contract/lab.ts'
import type { IncidentStep } from '../../../core/lab/incident/incident.ts'
import type { OperatorAction } from '../../../core/model/operator-action.ts'
import { apiClient } from '../../api/api-client.ts'
import { useQuery } from '../host/use-query.ts'
import { useLabs } from '../library/labs.ts'
import { useNotices } from '../ui/notices.ts'
import { useReplay } from './replay.ts'
import { useSelection } from './selection.ts'
import { useSession } from './session/session.ts'
import { useWorkbench } from './workbench.ts'

export const useOnCall = defineStore('on-call', () => {
  const labs = useLabs()
  const session = useSession()
  const replay = useReplay()
  const workbench = useWorkbench()
  const selection = useSelection()
  const notices = useNotices()

  /** The open step of a lab, if it is an incident. */
  const step = shallowRef<IncidentStep | null>(null)
  const isOfStep = (view: AttemptView | null | undefined): view is AttemptView =>
    step.value !== null && view?.lab === labs.opened?.id && view?.step === step.value.id
  const ofSession = computed(() => session.state?.attempt ?? null)
  const isRunning = computed(() => session.isActive && isOfStep(ofSession.value))
  // The host answers once an attempt that has ended is in the progress.
  const saved = useQuery(
    'labs.attempt',
    () => (step.value && labs.opened && !isRunning.value ? [labs.opened.id, step.value.id] : null),
    { revision: () => labs.progress, onData: () => void labs.refresh() },
  )
  /** The latest attempt at that step. Its last frame stands in until the saved attempt is read. */
  const attempt = computed((before?: AttemptView | null): AttemptView | null => {
    if (saved.data.value !== undefined) return saved.data.value
    return [ofSession.value, before].find(isOfStep) ?? null
  })
  /** The attempt whose run is shown, in the lab or on the workbench. */
  const shown = computed(
    () => [attempt.value, ofSession.value].find((view) => view?.runId === workbench.runId) ?? null,
  )
  /** The shown run may lack its faults, so it has no summary and takes no moves. */
  const isShown = computed(() => shown.value !== null || replay.detail?.hidesCauses === true)
  /** The lab shows the run of its latest attempt. */
  const isOnStage = computed(() => isOfStep(shown.value))
  const canAct = computed(() => isOnStage.value && shown.value!.endUs === null && session.acceptsFaults)
  /** The clients' view at the playhead, which is known only for the attempt's latest moment. */
  const symptom = computed(() => {
    const { status, endUs = null } = shown.value ?? {}
    if (status === undefined || (workbench.isPast && workbench.nowUs !== endUs)) return null
    return status.outcome?.kind === 'harmed' ? status.outcome.sentence : status.symptom
  })

  /** Starts an attempt. The host first saves any run in progress. */
  async function start(id = step.value!.id): Promise<void> {
    const lab = labs.opened!.id
    labs.noteWork(lab)
    replay.close()
    selection.clear()
    await notices.attempt(() =>
      session.continueRun(attempt.value?.runId, () => apiClient().request('labs.startAttempt', lab, id)),
    )
  }

  /** An action takes effect in the present, whichever time is shown. */
  async function act(action: OperatorAction): Promise<void> {
    selection.pinnedUs = null
    await notices.attempt(() => apiClient().request('labs.takeAction', shown.value!.runId, action))
  }

  return { step, attempt, shown, isShown, isOnStage, canAct, symptom, start, act }
})
