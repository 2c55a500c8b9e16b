/** Has each run of a lab's experiments checked when it ends. */
import { watch } from 'vue'
import type { Lab } from '../../../core/lab/lab.ts'
import { useLabs } from '../../stores/library/labs.ts'
import { useSession } from '../../stores/run/session/session.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'

/** `index` is the position of the open step. A run that was made ahead of its step is checked when that step opens. */
export function useRunChecks(lab: () => Lab | null, index: () => number): void {
  const labs = useLabs()
  const session = useSession()
  const workbench = useWorkbench()
  const notices = useNotices()
  const known = new Set<string>()

  function check(runId: string, name: string): void {
    const reached = lab()?.steps.slice(0, index() + 1) ?? []
    const step = reached.findLast((one) => one.kind === 'experiment' && one.experiment.name === name)
    if (step?.kind !== 'experiment' || step.incident !== undefined || known.has(runId)) return
    // A later step may be asking about the run that has passed.
    if (step !== reached.at(-1) && labs.progress.passed.includes(step.id)) return
    known.add(runId)
    if (labs.progress.runs[step.id] === runId && labs.progress.passed.includes(step.id)) return
    labs.checkingCount++
    labs
      .check(lab()!.id, step.id, runId)
      .catch((error: unknown) => {
        known.delete(runId)
        notices.showError(error)
      })
      .finally(() => labs.checkingCount--)
  }

  // A session that ends behind another step is dismissed at once.
  watch(
    () => lab() !== null && session.state?.phase === 'done' && session.state.runId,
    (runId) => runId && check(runId, session.state!.experiment.name),
    { immediate: true, flush: 'sync' },
  )
  watch(
    [() => lab() !== null && workbench.phase === 'done' && workbench.runId, index],
    ([runId]) => runId && check(runId, workbench.experiment.name),
    { immediate: true },
  )
}
