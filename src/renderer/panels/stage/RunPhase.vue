<script setup lang="ts">
import { computed } from 'vue'
import { isOpenEnded } from '../../../core/experiment/sandbox.ts'
import { t } from '../../kit/text/text.ts'
import { useDraft } from '../../stores/experiment/draft.ts'
import { useConnection } from '../../stores/host/connection.ts'
import { useReplay } from '../../stores/run/replay.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** The phase of the workbench's run. */
const workbench = useWorkbench()
const replay = useReplay()
const draft = useDraft()
const connection = useConnection()

const text = computed(() => {
  if (connection.isLost) return t('phase.disconnected')
  if (replay.isPreview) return t('bench.preview')
  // Shown here permanently, because a notice would vanish before anyone looked at a long sandbox run.
  const isAtLimit = isOpenEnded(workbench.experiment) && workbench.stop === null
  if (replay.isOpen) return t(isAtLimit ? 'phase.limit' : 'bench.recorded')
  if (workbench.pastUs !== null) return t('bench.lookingBack')
  if (workbench.phase !== null) return t(`phase.${workbench.phase}`)
  return t(draft.isLab || draft.isViewing ? 'bench.notStarted' : 'bench.draft')
})
</script>

<template>
  <span data-testid="phase" :data-phase="workbench.phase ?? 'none'" :data-bench-run="workbench.runId">{{
    text
  }}</span>
</template>

<style scoped>
span {
  flex: none;
  white-space: nowrap;
}
</style>
