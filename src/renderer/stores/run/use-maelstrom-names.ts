/** The names that a Maelstrom test adds to the diagrams: its services, and the program's name for the last node. */
import { computed, type ComputedRef } from 'vue'
import type { NodeId } from '../../../core/model/identity.ts'
import type { MaelstromService } from '../../../core/model/external/maelstrom-settings.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from './workbench.ts'

/** The services that the shown run uses. The list keeps its identity from frame to frame. */
export function useServices(): ComputedRef<readonly MaelstromService[]> {
  const workbench = useWorkbench()
  return computed((before) => {
    const services = workbench.measures?.maelstrom?.services ?? []
    return before?.join() === services.join() ? before : services
  })
}

/** In a run that was saved without `nodeNames`, the program's n0 is the last node. Null for every other node. */
export function useNodeAlias(): (node: NodeId) => { readonly label: string; readonly hint: string } | null {
  const workbench = useWorkbench()
  return (node) =>
    workbench.experiment.protocol === 'maelstrom' &&
    workbench.experiment.nodeNames === undefined &&
    node === workbench.ids.at(-1)
      ? { label: t('processes.alias'), hint: t('processes.aliasHint', { node }) }
      : null
}
