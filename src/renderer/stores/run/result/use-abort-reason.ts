/** Why the shown run of real processes was aborted. */
import { computed, type ComputedRef } from 'vue'
import { isAbortNote } from '../../../../core/model/external/process-note.ts'
import { localize } from '../../../kit/text/text.ts'
import { useWorkbench } from '../workbench.ts'

/** The message, which ends with the process's last lines; null if the run was not aborted. */
export function useAbortReason(): ComputedRef<string | null> {
  const workbench = useWorkbench()
  return computed(() => {
    if (workbench.protocol?.external === undefined) return null
    const [reason] = workbench.feedEvents.flatMap((event) =>
      event.kind === 'noted' && isAbortNote(event.note) ? event.note.reason : [],
    )
    return reason === undefined ? null : localize(reason)
  })
}
