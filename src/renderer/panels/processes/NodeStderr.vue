<script setup lang="ts">
/** The last lines that a node's process wrote to its standard error, up to the playhead. */
import { computed, ref, shallowRef, watch } from 'vue'
import type { NodeId } from '../../../core/model/identity.ts'
import { isStderrNote } from '../../../core/model/external/process-note.ts'
import { apiClient } from '../../api/api-client.ts'
import { latestOnly } from '../../kit/latest-only.ts'
import { t } from '../../kit/text.ts'
import { secondsText } from '../../kit/time-text.ts'
import { useWorkbench } from '../../stores/run/workbench.ts'
import { throttled } from '../../kit/scoped-timing.ts'

const { node } = defineProps<{ node: NodeId }>()
const workbench = useWorkbench()

const shownMax = 200
const refreshMs = 300
const fetchedLines = shallowRef<readonly { seq: number; timeUs: number; line: string }[]>([])
const problem = ref('')
const lines = computed(() => fetchedLines.value.filter(({ timeUs }) => timeUs <= workbench.nowUs))
/** A failed run has no recording. */
const runId = computed(() =>
  workbench.isLightRecording || workbench.phase === 'failed' ? null : workbench.runId,
)

const fetchLines = latestOnly(async ({ id, untilUs }: { readonly id: string; readonly untilUs: number }) => {
  try {
    const query = { fromUs: 0, untilUs, nearUs: untilUs, countMax: shownMax, node }
    const { events } = await apiClient().request('runs.window', id, {
      ...query,
      lanes: ['details'],
      kinds: ['noted'],
    })
    if (runId.value !== id) return
    problem.value = ''
    fetchedLines.value = events.flatMap((event) =>
      event.kind === 'noted' && isStderrNote(event.note)
        ? { seq: event.seq, timeUs: event.timeUs, line: event.note.line }
        : [],
    )
  } catch (error) {
    if (runId.value === id) problem.value = error instanceof Error ? error.message : String(error)
  }
})
watch(runId, () => ([fetchedLines.value, problem.value] = [[], '']))
watch(
  [runId, () => workbench.nowUs, () => workbench.phase],
  throttled(refreshMs, () => {
    const [id, { nowUs, phase }] = [runId.value, workbench]
    if (id !== null && phase !== 'starting') void fetchLines({ id, untilUs: Math.ceil(nowUs) })
  }),
  { immediate: true },
)
</script>

<template>
  <p v-if="workbench.isLightRecording" class="empty">{{ t('processes.stderrLight') }}</p>
  <p v-else-if="problem !== ''" class="empty" role="status">{{ problem }}</p>
  <p v-else-if="lines.length === 0" class="empty">{{ t('processes.stderrNone') }}</p>
  <div v-else class="stderr">
    <p class="section small soft">{{ t('processes.stderrAbout', { count: shownMax }) }}</p>
    <div class="scroll" tabindex="0">
      <ol class="mono small" data-testid="stderr">
        <li v-for="{ seq, timeUs, line } in lines" :key="seq">
          <span class="soft">{{ secondsText(timeUs) }}</span>
          <span class="line">{{ line }}</span>
        </li>
      </ol>
    </div>
  </div>
</template>

<style scoped>
.stderr {
  display: flex;
  flex-direction: column;
  max-height: 100%;
}

/* A reversed column stays scrolled to its end as lines arrive. */
.scroll {
  display: flex;
  flex-direction: column-reverse;
  min-height: 0;
  overflow: auto;
}

li {
  display: grid;
  grid-template-columns: 60px minmax(0, 1fr);
  gap: 8px;
  padding: 1px 12px;
}

.line {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
