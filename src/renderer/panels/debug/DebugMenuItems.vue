<script setup lang="ts">
import { DropdownMenuItem, DropdownMenuLabel, DropdownMenuSeparator } from 'reka-ui'
import { computed } from 'vue'
import { injectedBugOf } from '../../../core/model/intervention.ts'
import { t } from '../../kit/text/text.ts'
import { useDebugActions } from '../../stores/actions/use-debug-actions.ts'
import { useCanBranch, useWhatIf } from '../../stores/actions/use-what-if.ts'
import { useRunSummary } from '../../stores/run/result/run-summary.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { suggestWhatIfs } from './what-ifs.ts'

/** The debugging actions, each with what it does or why it is unavailable, and re-runs with other faults. */
const workbench = useWorkbench()
const summary = useRunSummary()
const notices = useNotices()
const allActions = useDebugActions()
const actions = computed(() => allActions.value.filter(({ isIrrelevant }) => isIrrelevant !== true))
const canBranch = useCanBranch()
const createBranch = useWhatIf()

/** Other faults say little about a run in which an injected bug has shown itself. */
const suggestions = computed(() => {
  if (!canBranch.value || workbench.protocol === null || summary.summary === null) return []
  if (injectedBugOf(workbench.experiment) !== null && summary.summary.violations.length > 0) return []
  return suggestWhatIfs(workbench.experiment, workbench.protocol, summary.summary.mainIncident)
})
</script>

<template>
  <DropdownMenuItem
    v-for="{ id, label, description, disabledReason, run } in actions"
    :key="id"
    class="menu-item"
    :disabled="disabledReason !== null"
    :text-value="label"
    :data-action="id"
    @select="run().catch(notices.showError)"
  >
    <span class="action" :class="{ unavailable: disabledReason !== null }">
      <span>{{ label }}</span>
      <span class="small soft">{{ disabledReason ?? description }}</span>
    </span>
  </DropdownMenuItem>
  <template v-if="suggestions.length > 0">
    <DropdownMenuSeparator class="menu-line" />
    <DropdownMenuLabel class="menu-label">{{ t('story.andIf') }}</DropdownMenuLabel>
    <DropdownMenuItem
      v-for="{ question, nodes, atUs, change } in suggestions"
      :key="question"
      class="menu-item"
      @select="createBranch(atUs, change)"
    >
      {{ t(`story.if-${question}`, { nodes: nodes === 'leader' ? t('story.leader') : nodes }) }}
    </DropdownMenuItem>
  </template>
</template>

<style scoped>
.action {
  display: flex;
  flex-direction: column;
  padding-block: 3px;
}

.unavailable {
  flex-flow: row wrap;
  align-items: baseline;
  gap: 0 8px;
}
</style>
