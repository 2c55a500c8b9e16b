/** Opens the Compare tab on the comparison of the step that is shown. */
import { onBeforeUnmount, watch } from 'vue'
import { illustrationOf, type LabComparison } from '../../../core/lab/illustration.ts'
import type { LabStep } from '../../../core/lab/lab.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useCampaigns } from '../../stores/library/campaigns.ts'
import { planOf, useComparison } from '../../stores/run/comparison.ts'
import { useEditor } from '../../stores/run/editor.ts'
import { useStageView } from '../../stores/run/stage-views.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { usePlace } from '../../stores/ui/place.ts'

export function useLabComparison(step: () => LabStep | null): void {
  const current = (): LabComparison | undefined => illustrationOf(step()).comparison
  const campaigns = useCampaigns()
  const comparison = useComparison()
  const draft = useDraft()
  const editor = useEditor()
  const notices = useNotices()
  const place = usePlace()
  const stage = useStageView()

  /** Steps that share a comparison do not repeat its runs. */
  async function open({ experiment, vary, values, seeds }: LabComparison): Promise<void> {
    editor.closeRun()
    draft.load(experiment)
    place.adjust({ tab: 'compare' })
    await campaigns.load()
    const plan = planOf(experiment, [{ path: vary, values }], seeds)
    const isShown = comparison.shown !== null && runsKey(comparison.shown.plan) === runsKey(plan)
    if (!isShown && current()?.experiment.name === experiment.name) await comparison.start(plan)
  }

  // Every answer loads the lab anew, so the step is recognized by its id.
  watch(
    () => step()?.id,
    () => {
      const next = current()
      stage.comparesInLab = next !== undefined
      if (next !== undefined) void notices.attempt(() => comparison.whileBusy(() => open(next)))
    },
    // The lab may have arrived before the code of its screen.
    { flush: 'post', immediate: true },
  )
  onBeforeUnmount(() => (stage.comparesInLab = false))
}

/** Equal for plans with the same rows and seeds. */
function runsKey({ grid, seeds }: ReturnType<typeof planOf>): string {
  return JSON.stringify([grid.map(({ path, values }) => [path, values]), seeds.from, seeds.upTo])
}
