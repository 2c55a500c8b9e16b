import { watch } from 'vue'
import { useSimulation } from '../../stores/run/simulation.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useComparison } from '../../stores/run/comparison.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { usePlace } from '../../stores/ui/place.ts'

/** A tab that needs a run and has none gets the experiment's simulation, which Cluster plays from its start. */
export function usePreviewOnDemand(): void {
  const workbench = useWorkbench()
  const simulation = useSimulation()
  const stage = useStageView()
  const comparison = useComparison()
  const editor = useEditor()
  const place = usePlace()
  const lacksRun = (): boolean =>
    place.source.kind === 'current' && !workbench.hasRun && !editor.isBusy && !comparison.isBusy
  watch(
    () => stage.showsRun && lacksRun() && simulation.skipReason === null,
    (isNeeded) => isNeeded && simulation.preview(stage.view === 'cluster' ? { atUs: 0, plays: true } : {}),
    // After the editor has gone back to the draft from the experiment of a closed run.
    { immediate: true, flush: 'post' },
  )
}
