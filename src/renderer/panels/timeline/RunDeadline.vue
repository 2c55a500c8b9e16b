<script setup lang="ts">
import DeadlineField from '../controls/DeadlineField.vue'
import { useDeadlines } from '../../stores/library/deadlines.ts'
import { useNotices } from '../../stores/ui/notices.ts'
import { t } from '../../kit/text/text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'

/** Measures the finished run on the workbench again, with another deadline. */
const { runId } = defineProps<{ runId: string }>()
const workbench = useWorkbench()
const deadlines = useDeadlines()
const notices = useNotices()

const set = (deadlineMs: number | null): Promise<void> =>
  deadlines.set(runId, deadlineMs).catch(notices.showError)
</script>

<template>
  <div class="deadline">
    <DeadlineField
      :value="workbench.measures?.deadlineMs ?? null"
      :disabled="workbench.phase !== 'done'"
      :title="workbench.phase === 'done' ? undefined : t('metrics.afterRun')"
      @change="set"
    />
    <button v-if="deadlines.measuresOf(runId)" class="button quiet" type="button" @click="set(null)">
      {{ t('metrics.reset') }}
    </button>
  </div>
</template>

<style scoped>
.deadline,
.field {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 0 8px;
  padding: 0;
}

.deadline :deep(input) {
  width: 84px;
}
</style>
