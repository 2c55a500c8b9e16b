<script setup lang="ts">
import { t } from '../../kit/text/text.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { useRuns } from '../../stores/library/runs.ts'
import { useRunTitle } from '../../stores/library/use-run-title.ts'
import ProgressBar from '../../kit/ProgressBar.vue'

/** The progress of a long-running library task, such as an import. */
const runs = useRuns()
const titleOf = useRunTitle()
const notices = useNotices()
</script>

<template>
  <ProgressBar
    v-if="runs.task"
    data-testid="library-work"
    :text="
      t(`runs.${runs.task.kind}`, {
        name: titleOf(runs.task.name),
        states: runs.task.states ?? 0,
        depth: runs.task.depth ?? 0,
      })
    "
    :part="runs.task.part"
    :can-cancel="runs.task.kind !== 'recovering'"
    @cancel="runs.cancel().catch(notices.showError)"
  />
</template>
