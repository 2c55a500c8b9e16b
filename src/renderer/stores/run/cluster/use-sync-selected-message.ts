import { shallowRef, watch } from 'vue'
import type { MessageMark } from '../../../../contract/session.ts'
import { useQuery } from '../../host/use-query.ts'
import { useSelection } from '../selection.ts'
import { useWorkbench } from '../workbench.ts'

const identity = ['seq', 'from', 'to', 'type', 'sentUs'] as const

/**
 * Reselects the same message when the shown run changes. A branch and its parent share the message, each with its own
 * outcome.
 */
export function useSyncSelectedMessage(): void {
  const workbench = useWorkbench()
  const selection = useSelection()
  /** The message that was selected in the previous run. */
  const carried = shallowRef<MessageMark | null>(null)
  watch(
    () => workbench.runId,
    () => {
      // A saved run was closed or a new run has started: the message belongs to neither.
      if (!workbench.isSaved && workbench.parent === undefined) selection.message = null
      carried.value = selection.message
    },
  )
  useQuery(
    'runs.messages',
    () => {
      if (carried.value === null || carried.value !== selection.message || workbench.runId === null)
        return null
      const { sentUs } = carried.value
      return [workbench.runId, { fromUs: sentUs, untilUs: sentUs, node: null, countMax: 1_000 }]
    },
    {
      onData({ sample }) {
        selection.message =
          sample.find((other) => identity.every((key) => other[key] === carried.value![key])) ?? null
      },
    },
  )
}
