/** Spreads the costly parts of the workbench over the redraws of a page that is behind its run. */
import { computed, type ComputedRef } from 'vue'
import { useSession } from './session/session.ts'
import { useWorkbench } from './workbench.ts'

const parts = ['chart', 'cards', 'clients'] as const

/** The value of `latest`. While the page is behind, each redraw updates one of the parts, and the others keep theirs. */
export function useInTurn<T>(part: (typeof parts)[number], latest: () => T): ComputedRef<T> {
  const session = useSession()
  const workbench = useWorkbench()
  return computed((before) => {
    const { lateBatchCount } = session
    const isDue = lateBatchCount === 0 || workbench.isPast || parts[lateBatchCount % parts.length] === part
    return isDue || before === undefined ? latest() : before
  })
}
